import Ledger
import LedgerDatabase
import NIOCore
import Node
import NodeInterface

@testable import LedgerQueries

extension FakeNode {
    /// A change that a test applies to the fake node, as one journal row.
    enum Change: Sendable {
        /// Sets an item's units on hand at a location.
        case stock(SKU, LocationID, onHand: Int64)
        /// Sets the units on hand of several items, in one row.
        case delivery([SKU], LocationID, onHand: Int64)
        case price(SKU, Int64)
        case location(LocationID, sellsOnline: Bool)
    }

    /// Applies the changes as one log entry, wakes the feed, and returns the entry's position.
    @discardableResult
    func apply(_ changes: Change...) -> Position {
        let position = with { state in
            let position = Position(state.stamp.position.rawValue + 1)
            state.stamp.position = position
            for change in changes {
                let entry = state.apply(change, at: position)
                state.books.feed.entries.append(entry)
            }
            return position
        }
        wakeFollowers(now: .uptimeNanoseconds(0))
        return position
    }

    /// Advances the position without a journal row, as an entry that changes nothing would.
    func skipPosition() {
        with { $0.stamp.position = Position($0.stamp.position.rawValue + 1) }
    }
}

extension FakeNode.State {
    fileprivate mutating func apply(
        _ change: FakeNode.Change,
        at position: Position
    )
        -> HistoryEntry
    {
        let sequence = UInt64(books.feed.entries.count) + 1
        switch change {
        case .stock(let sku, let location, let onHand):
            return move(sku, location, onHand, position, sequence)
        case .delivery(let skus, let location, let onHand):
            var entry = row(.receive, "document", position, sequence)
            entry.movements = skus.flatMap {
                move($0, location, onHand, position, sequence).movements
            }
            entry.row.movements = entry.movements.map(\.movement)
            return entry
        case .price(let sku, let price):
            items[sku]?.item.price = price
            items[sku]?.item.version += 1
            return row(.upsertItem, sku.text, position, sequence)
        case .location(let id, let sellsOnline):
            locations.insert(id)
            for sku in items.keys {
                guard var located = items[sku]?.level(at: id) else { continue }
                var edited = place(id.text, online: sellsOnline)
                edited.version = located.place.version + 1
                located.place = LocationInfo(edited)
                items[sku]?.set(located)
            }
            return row(.upsertLocation, id.text, position, sequence)
        }
    }

    private mutating func move(
        _ sku: SKU,
        _ location: LocationID,
        _ onHand: Int64,
        _ position: Position,
        _ sequence: UInt64
    ) -> HistoryEntry {
        let key = LevelKey(location: LocationKey(1), item: ItemKey(1))
        var located = items[sku]?.level(at: location) ?? level(location.text, onHand: 0)
        let change = onHand - located.level.onHand
        located.level.onHand = onHand
        located.level.version += 1
        items[sku]?.set(located)
        let movement = Movement(key: key, onHand: change, after: located.level)
        var entry = row(.receive, "document", position, sequence)
        entry.row.movements = [movement]
        entry.movements = [NamedMovement(sku: sku, location: location, movement: movement)]
        return entry
    }

    private func row(
        _ kind: JournalRow.Kind,
        _ document: String,
        _ position: Position,
        _ sequence: UInt64
    ) -> HistoryEntry {
        let row = JournalRow(
            sequence: sequence,
            position: position,
            logTime: LogTime(microseconds: position.rawValue),
            kind: kind,
            cause: .request("request", digest: 0, actor: "till", outcome: .version(2)),
            movements: [],
            document: Reference(unchecked: document)
        )
        return HistoryEntry(row: row, movements: [])
    }
}
