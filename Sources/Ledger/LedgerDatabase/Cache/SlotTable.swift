/// One open-addressing hash table of a ``SlotIndex``, with one word per entry.
///
/// Invariant: there is no empty bucket between an entry and the bucket that its hash selects.
struct SlotTable {
    /// Each entry holds the low 32 bits of the hash in its upper half and the slot plus one in its lower; 0 is empty.
    private var entries: [UInt64]
    private(set) var count = 0

    /// Creates an empty table; `capacity` must be a power of two.
    init(capacity: Int = 8) { entries = Array(repeating: 0, count: 2 * capacity) }

    private var mask: Int { entries.count - 1 }

    private static func entry(_ hash: UInt64, _ slot: Int) -> UInt64 {
        hash << 32 | UInt64(slot + 1)
    }

    private static func slot(_ entry: UInt64) -> Int { Int(entry & 0xFFFF_FFFF) - 1 }

    private func home(_ entry: UInt64) -> Int { Int(entry >> 32) & mask }

    /// Returns the slot with this hash for which `matches` is true.
    @inline(__always)
    func slot(_ hash: UInt64, where matches: (Int) -> Bool) -> Int? {
        let wanted = Self.entry(hash, -1)
        var index = home(wanted)
        while entries[index] != 0 {
            let entry = entries[index]
            if (entry ^ wanted) >> 32 == 0, matches(Self.slot(entry)) { return Self.slot(entry) }
            index = (index + 1) & mask
        }
        return nil
    }

    func prefetch(_ hash: UInt64) { entries.prefetch(home(Self.entry(hash, -1))) }

    /// Adds a slot, which must not be in the table yet.
    mutating func insert(_ slot: Int, hash: UInt64) {
        precondition(slot < 1 << 32 - 1, "a slot number must fit into 32 bits")
        if 2 * (count + 1) > entries.count { grow() }
        put(Self.entry(hash, slot))
        count += 1
    }

    mutating func remove(_ slot: Int, hash: UInt64) {
        let entry = Self.entry(hash, slot)
        var hole = home(entry)
        while entries[hole] != entry {
            precondition(entries[hole] != 0, "the slot to remove must be in the table")
            hole = (hole + 1) & mask
        }
        // Shift later entries back into the hole where their hashes allow it, so that no probe sequence has a gap.
        var index = (hole + 1) & mask
        while entries[index] != 0 {
            if (index - home(entries[index])) & mask >= (index - hole) & mask {
                entries[hole] = entries[index]
                hole = index
            }
            index = (index + 1) & mask
        }
        entries[hole] = 0
        count -= 1
    }

    /// Calls `body` with each slot and the low 32 bits of its hash.
    func visit(_ body: (_ slot: Int, _ hash: UInt64) -> Void) {
        for entry in entries where entry != 0 { body(Self.slot(entry), entry >> 32) }
    }

    private mutating func put(_ entry: UInt64) {
        var index = home(entry)
        while entries[index] != 0 { index = (index + 1) & mask }
        entries[index] = entry
    }

    private mutating func grow() {
        let old = entries
        entries = Array(repeating: 0, count: 2 * old.count)
        for entry in old where entry != 0 { put(entry) }
    }
}
