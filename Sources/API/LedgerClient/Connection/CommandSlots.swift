import LedgerAPI
import NIOCore

/// A session's in-flight commands, looked up by the tag that their answers will carry.
///
/// A tag combines a slot's index with its reuse count, so a late answer to a timed-out command can't be mistaken for
/// the answer to the slot's next command.
struct CommandSlots {
    /// A command whose answer is awaited.
    struct Sent {
        /// The number of the message that carried the command, counting from 1.
        var message: UInt64
        var deadline: NIODeadline
        var completion: (CommandResult) -> Void
    }

    private var slots: [Sent?] = []
    private var uses: [UInt32] = []
    private var free: [UInt32] = []

    var count: Int { slots.count - free.count }
    var isEmpty: Bool { count == 0 }

    /// Stores a command, and returns its tag.
    mutating func insert(_ sent: Sent) -> UInt64 {
        let slot: Int
        if let last = free.popLast() {
            slot = Int(last)
            slots[slot] = sent
        } else {
            slot = slots.count
            slots.append(sent)
            uses.append(0)
        }
        return UInt64(uses[slot]) << 32 | UInt64(slot)
    }

    /// Removes and returns the command with this tag, or nil if it was already removed.
    mutating func remove(_ tag: UInt64) -> Sent? {
        let slot = Int(tag & 0xFFFF_FFFF)
        guard slot < slots.count, uses[slot] == tag >> 32, let sent = slots[slot] else {
            return nil
        }
        vacate(slot)
        return sent
    }

    /// Removes and returns the commands whose deadline has passed, in slot order.
    mutating func removeExpired(at now: NIODeadline) -> [Sent] {
        var expired: [Sent] = []
        for slot in slots.indices {
            guard let sent = slots[slot], sent.deadline <= now else { continue }
            vacate(slot)
            expired.append(sent)
        }
        return expired
    }

    mutating func removeAll() -> [Sent] {
        removeExpired(at: .distantFuture)
    }

    private mutating func vacate(_ slot: Int) {
        slots[slot] = nil
        uses[slot] &+= 1
        free.append(UInt32(slot))
    }
}
