package import Ledger
import Synchronization

/// Records the position at which this process last wrote each item, so that a search index can update itself.
///
/// The writer records an edit before committing it, so a reader learns of every edit up to its position, and possibly
/// of later ones.
package final class ItemEdits: Sendable {
    private let written = Mutex((byKey: [Position](), newest: Position(0)))

    func note(_ items: [WriteBatch.ItemRow], at position: Position) {
        guard let last = items.lazy.map(\.key.rawValue).max() else { return }
        written.withLock { written in
            written.byKey.lengthen(through: Int(last), with: Position(0))
            for row in items { written.byKey[Int(row.key.rawValue)] = position }
            written.newest = max(written.newest, position)
        }
    }

    /// Returns the keys of the items that were edited after `position`, in ascending order.
    package func keys(after position: Position) -> [Int] {
        written.withLock { written in
            guard written.newest > position else { return [] }
            return written.byKey.indices.filter { written.byKey[$0] > position }
        }
    }
}

extension Array {
    /// Appends `filler` until `index` is a valid index.
    package mutating func lengthen(through index: Int, with filler: Element) {
        if index >= count { append(contentsOf: repeatElement(filler, count: index + 1 - count)) }
    }
}
