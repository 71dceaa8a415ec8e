import Ledger
import LedgerAPI
import LedgerDatabase
package import SQLiteSupport

/// The suggestions for reordering.
///
/// An item's refills depend on all of its locations and on no other item. So a page plans a few items at a time, and
/// needs the same memory for a chain of any size.
extension ReportReader {
    /// The maximum number of levels that are in memory at once.
    private static let batchLevelsMax = 50_000
    /// The number of levels after which a page ends, so that other reports get their turn.
    private static let pageLevelsMax = 250_000

    package func suggestions(_ reorder: ReorderQuery) throws(DatabaseError) -> ReorderPage {
        // One transaction, so that a transfer which ships meanwhile counts neither twice nor not at all.
        try ledger.snapshot { (_) throws(DatabaseError) in try page(reorder) }
    }

    private func page(_ reorder: ReorderQuery) throws(DatabaseError) -> ReorderPage {
        let places = try StoreDirectory(ledger).stores.filter { $0.location.state != .closed }
            .sorted { $0.key < $1.key }.map { LevelFactsReader.Place($0, now: query.now) }
        let selected = Set(stores.map(\.key))
        let (supply, reader) = (try Supply(ledger), try LevelFactsReader(ledger, database))
        var page = ReorderPage()
        var last = ItemKey(max((item ?? reorder.first.item).rawValue, 1) - 1)
        // Batches start small and double, so that a page wastes at most half of its work.
        var (batchLevels, examined) = (4 * reorder.size, 0)
        while examined < Self.pageLevelsMax {
            let count = item == nil ? max(1, batchLevels / max(1, places.count)) : 1
            let items = try ledger.items(after: last, limit: count)
            guard let low = items.first?.key, let high = items.last?.key else { return page }
            let facts = try places.map { (place) throws(DatabaseError) in
                try reader.read(low.rawValue...high.rawValue, at: place)
            }
            for (key, item) in items where item.state == .active {
                let plan = ItemPlan(item, key: key, places, supply, reorder.goal) {
                    facts[$0][Int(key.rawValue - low.rawValue)]
                }
                for (index, location) in plan.shelves(passing: reorder.filter)
                where selected.contains(location) {
                    if key == reorder.first.item, location < reorder.first.location { continue }
                    guard page.rows.count < reorder.size else {
                        page.nextPageToken = reorder.token(at: .init(location: location, item: key))
                        return page
                    }
                    page.rows.append(plan.suggestion(for: index))
                }
            }
            guard item == nil, items.count == count else { return page }
            (last, examined) = (high, examined + count * max(1, places.count))
            batchLevels = min(2 * batchLevels, Self.batchLevelsMax)
        }
        let next = LevelKey(location: LocationKey(0), item: ItemKey(last.rawValue + 1))
        page.nextPageToken = reorder.token(at: next)
        return page
    }
}
