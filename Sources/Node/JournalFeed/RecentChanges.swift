import Ledger
import LedgerQueries
import NodeInterface

/// A cache of recently decoded journal rows, shared by all subscribers.
struct RecentChanges: Sendable {
    /// The cached rows, each at its sequence number modulo the size of this array.
    private var slots = [SharedChange?](repeating: nil, count: 2_048)

    subscript(sequence: UInt64) -> SharedChange? {
        slots[slot(sequence)].flatMap { $0.entry.row.sequence == sequence ? $0 : nil }
    }

    /// Caches a row unless its slot holds a newer one, so that a lagging subscriber doesn't evict recent rows.
    mutating func insert(_ change: SharedChange) {
        let sequence = change.entry.row.sequence
        guard slots[slot(sequence)]?.entry.row.sequence ?? 0 < sequence else { return }
        slots[slot(sequence)] = change
    }

    private func slot(_ sequence: UInt64) -> Int { Int(sequence % UInt64(slots.count)) }
}
