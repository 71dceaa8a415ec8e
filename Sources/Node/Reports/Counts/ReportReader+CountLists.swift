import Counting
import Ledger
package import LedgerAPI
import LedgerDatabase
package import SQLiteSupport

/// The lists of items to count.
///
/// No list is stored. A day's list is what has been counted for it, and the best candidates for its other places. So
/// it follows new evidence during the day, but never grows, and every node gives the same one.
extension ReportReader {
    /// Returns the lists of the query's first location, for today and the following days.
    package func countLists(days: Int64) throws(DatabaseError) -> [CountList] {
        guard let store = stores.first else { return [] }
        return try ledger.snapshot { (_) throws(DatabaseError) in
            let size = try ledger.settings().countListSize
            var candidates = try candidates(at: store)
            let today = store.calendar.day(of: query.now)
            return try (today..<today + days).map { (day) throws(DatabaseError) in
                let done = try listed(at: store.key, on: day)
                let seed = UInt64(store.key.rawValue) << 32 | UInt64(day)
                let open = candidates.picks(size: size, seed: seed, done: done)
                candidates = candidates.afterCounting(open)
                let finished = done.filter { pick in !open.contains { $0.item == pick.item } }
                return CountList(
                    day: CalendarDate(days: UInt32(clamping: day)),
                    entries: try entries(open, at: store.key, areCounted: false)
                        + entries(finished, at: store.key, areCounted: true),
                    ends: LogTime(seconds: store.calendar.start(of: day + 1))
                )
            }
        }
    }

    private func candidates(
        at store: StoreDirectory.Store
    ) throws(DatabaseError) -> [CountCandidate] {
        guard store.location.state != .closed else { return [] }
        let prices = try relativePrices()
        var levels: [(item: UInt32, price: Double, evidence: LevelEvidence)] = []
        let first = LevelKey(location: store.key, item: .all).rawValue
        try database.forEachRow(
            "SELECT * FROM evidence WHERE key BETWEEN \(first) AND \(first + UInt64(UInt32.max))"
        ) { row in
            let (item, evidence) = (LevelKey(rawValue: row.unsigned(0)).item, row.evidence)
            guard let price = prices[item], evidence.isCarried(at: query.now.seconds) else {
                return
            }
            levels.append((item.rawValue, price, evidence))
        }
        let sales = try database.connection.integer(
            "SELECT total(sales) FROM store_clock WHERE location = \(store.key.rawValue)"
        )
        let now = LevelEvidence.Moment(time: query.now.seconds, storeSales: sales)
        return levels.map {
            CountCandidate(
                item: $0.item,
                $0.evidence,
                price: $0.price,
                isOnline: store.location.sellsOnline,
                assortment: levels.count,
                at: now
            )
        }
    }

    /// Returns each active item's price as a multiple of the median in its currency, which is 1 if it has no price.
    private func relativePrices() throws(DatabaseError) -> [ItemKey: Double] {
        let items = try ledger.prepare(
            "SELECT key, price, currency FROM item WHERE state = \(Item.State.active.rawValue)"
        ).all {
            (
                key: UInt32(truncatingIfNeeded: $0.integer(0)), price: $0.real(1),
                currency: $0.text(2)
            )
        }
        let medians = Dictionary(grouping: items.filter { $0.price > 0 }, by: \.currency)
            .mapValues { $0.map(\.price).sorted()[$0.count / 2] }
        var prices = [ItemKey: Double](minimumCapacity: items.count)
        for item in items {
            prices[ItemKey(item.key)] =
                item.price > 0 ? item.price / (medians[item.currency] ?? 1) : 1
        }
        return prices
    }

    private func listed(at location: LocationKey, on day: Day) throws(DatabaseError) -> [CountPick]
    {
        try database.connection.prepare(
            "SELECT item, reason FROM listed WHERE day = ?1 AND location = ?2"
        ).bind(values: day, location.rawValue).all {
            CountPick(
                item: UInt32(truncatingIfNeeded: $0.integer(0)),
                reason: CountReason(rawValue: $0.text(1)) ?? .value
            )
        }
    }

    private func entries(
        _ picks: [CountPick],
        at location: LocationKey,
        areCounted: Bool
    ) throws(DatabaseError) -> [CountList.Entry] {
        let counted = try database.connection.prepare(
            "SELECT counted FROM evidence WHERE key = ?1 AND counted > 0"
        )
        var entries: [CountList.Entry] = []
        for pick in picks {
            let key = LevelKey(location: location, item: ItemKey(pick.item))
            guard let item = try ledger.item(key.item) else { continue }
            entries.append(
                CountList.Entry(
                    sku: item.sku,
                    name: item.displayName,
                    measure: item.measure,
                    reason: pick.reason,
                    lastCounted: try counted.bind(values: key.rawValue).first {
                        LogTime(seconds: $0.integer(0))
                    },
                    isCounted: areCounted
                )
            )
        }
        return entries
    }
}
