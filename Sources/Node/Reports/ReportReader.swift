import Ledger
import LedgerDatabase
import LedgerQueries
import NodeInterface
import SQLiteSupport

/// Computes the reports for one ``ReportQuery``, on the reports' thread.
package struct ReportReader {
    let database: ReportDatabase
    let ledger: DatabaseReader
    let query: ReportQuery
    /// The locations that the query selects, sorted by id.
    let stores: [StoreDirectory.Store]
    let item: ItemKey?
    var period: ClosedRange<Day>
    var groups = ItemGroups()

    init(
        _ query: ReportQuery,
        item: ItemKey?,
        _ directory: StoreDirectory,
        _ database: ReportDatabase,
        _ ledger: DatabaseReader
    ) throws(QueryFailure) {
        (self.query, self.item, self.database, self.ledger) = (query, item, database, ledger)
        let wanted = query.locations.map(Set.init)
        stores = directory.stores.filter { wanted?.contains($0.location.id) ?? true }
        if stores.isEmpty, let id = query.locations?.first { throw .locationNotFound(id) }
        if let sku = query.sku, item == nil { throw .itemNotFound(sku) }
        let today = stores.map { $0.calendar.day(of: query.now) }.max()
        let last = query.to ?? today ?? query.now.seconds / Day.seconds
        let first = query.from ?? max(0, last - query.days + 1)
        guard first <= last, last - first < ReportQuery.daysMax else {
            throw .malformed(
                field: "from",
                reason:
                    "must be the period's last day, or at most \(ReportQuery.daysMax - 1) days before it"
            )
        }
        guard query.comparing.isEmpty || last - first < first else {
            throw .malformed(
                field: "compare",
                reason: "needs a previous period that begins in 1970 or later"
            )
        }
        period = first...last
    }

    /// The open stores that have been behind for longer than a store may be silent, and so may lack sales in the period.
    var lateStores: [LateStore] {
        openStores.compactMap { store in
            guard let known = query.knownThrough[store.location.id],
                known < query.now.earlier(by: StoreSummary.silence)
            else { return nil }
            let (first, last) = (store.calendar.day(of: known), store.calendar.day(of: query.now))
            guard first <= last, period.overlaps(first...last) else { return nil }
            return LateStore(
                location: store.location,
                knownThrough: known.microseconds == 0 ? nil : known,
                days: first...last
            )
        }
    }

    var openStores: [StoreDirectory.Store] { stores.filter { $0.location.state != .closed } }

    /// Returns the SQL condition for the query's locations and item, given the expressions for those two keys.
    func selection(location: String = "location", item itemColumn: String = "item") -> String {
        locationSelection(location) + (item.map { " AND \(itemColumn) = \($0.rawValue)" } ?? "")
    }

    func locationSelection(_ column: String = "location") -> String {
        guard query.locations != nil else { return "TRUE" }
        return "\(column) IN (\(stores.map { "\($0.key.rawValue)" }.joined(separator: ", ")))"
    }

    /// The SQL condition for the query's locations and item, in a table whose key is a level's.
    var levelSelection: String { selection(location: "key >> 32", item: "key & 0xFFFFFFFF") }
}

extension Statement {
    /// Reads the keys of a location and an item from this column and the next.
    func levelKey(at column: Int32) -> LevelKey {
        LevelKey(
            location: LocationKey(UInt32(truncatingIfNeeded: integer(column))),
            item: ItemKey(UInt32(truncatingIfNeeded: integer(column + 1)))
        )
    }
}
