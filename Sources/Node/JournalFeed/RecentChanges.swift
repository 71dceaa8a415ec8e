import Ledger
import LedgerQueries
import NodeInterface

/// The newest rows that somebody has read, for the next who wants them.
struct RecentChanges: Sendable {
    /// A row's place is given by its sequence.
    private var slots = [SharedChange?](repeating: nil, count: 2_048)

    subscript(sequence: UInt64) -> SharedChange? {
        slots[slot(sequence)].flatMap { $0.entry.row.sequence == sequence ? $0 : nil }
    }

    /// Whoever reads far older ones does so alone.
    mutating func insert(_ change: SharedChange) {
        let sequence = change.entry.row.sequence
        guard slots[slot(sequence)]?.entry.row.sequence ?? 0 < sequence else { return }
        slots[slot(sequence)] = change
    }

    private func slot(_ sequence: UInt64) -> Int { Int(sequence % UInt64(slots.count)) }
}
