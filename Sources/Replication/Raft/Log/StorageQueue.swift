/// Tracks the log writes in flight, and the index that each will make durable.
///
/// Invariant: tickets increase, and each write's `through` is the last index that will be durable once it completes,
/// *excluding entries that were truncated since it was issued*. That exclusion is rule 13:
///
///     ticket 1 writes 5@2       → through 5
///     5@2 is truncated          → through 4
///     ticket 2 writes 5@3       → through 5
///     ticket 1 completes        → durable up to 4: 5@3 is not on disk, though an index 5 is
struct StorageQueue: Sendable {
    private struct Write: Sendable {
        let ticket: Ticket
        var through: LogIndex
        let issuedAt: Tick
    }

    private(set) var lastIssued: Ticket = 0
    private(set) var lastDone: Ticket = 0
    private(set) var durableIndex: LogIndex
    private var writes: [Write] = []

    init(durableIndex: LogIndex) { self.durableIndex = durableIndex }

    var isIdle: Bool { writes.isEmpty }

    /// When the oldest unfinished write was issued.
    var oldestIssuedAt: Tick? { writes.first?.issuedAt }

    func isDone(_ ticket: Ticket) -> Bool { ticket <= lastDone }

    mutating func issue(through index: LogIndex, at now: Tick) -> Ticket {
        lastIssued = lastIssued.next
        writes.append(Write(ticket: lastIssued, through: index, issuedAt: now))
        return lastIssued
    }

    /// Records that the log was truncated at `index`, so that earlier writes don't make later indexes durable.
    mutating func truncate(from index: LogIndex) {
        durableIndex = min(durableIndex, index.previous)
        for slot in writes.indices {
            writes[slot].through = min(writes[slot].through, index.previous)
        }
    }

    /// Records that the whole log was discarded, so that earlier writes make no index durable.
    mutating func forgetEntries() { truncate(from: 1) }

    /// Completes the write with this ticket and all earlier writes, since writes finish in order.
    mutating func complete(_ ticket: Ticket) throws(FatalViolation) {
        guard ticket <= lastIssued else { throw .driverContract(.ticketNeverIssued(ticket)) }
        while let write = writes.first, write.ticket <= ticket {
            durableIndex = write.through
            lastDone = write.ticket
            writes.removeFirst()
        }
    }
}
