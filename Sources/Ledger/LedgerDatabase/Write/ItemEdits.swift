package import Ledger
import Synchronization

/// When each item was last written by this process: the writer tells, and a ``CatalogueIndex`` asks.
///
/// The writer tells before it commits, so whoever reads a position learns of all edits up to it, and maybe of later ones.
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

    /// In their order.
    package func keys(after position: Position) -> [Int] {
        written.withLock { written in
            guard written.newest > position else { return [] }
            return written.byKey.indices.filter { written.byKey[$0] > position }
        }
    }
}

extension Array {
    /// Makes it have that index.
    package mutating func lengthen(through index: Int, with filler: Element) {
        if index >= count { append(contentsOf: repeatElement(filler, count: index + 1 - count)) }
    }
}
