import Ledger
import LedgerDatabase
import LedgerQueries
import Reordering
import SQLiteSupport

/// What the ledger and the reports' file know about one item at one location.
struct LevelFacts {
    /// Whether the location has ever had the item, or has a minimum for it.
    var exists = false
    var sellable: Quantity = 0
    var incoming: Quantity = 0
    var stored: StockBounds?
    var history = SalesHistory(age: 0)
}

/// Reads the facts about a range of items at one location, with one range scan of each table.
struct LevelFactsReader {
    /// A location with the days whose sales count: those before its current day.
    struct Place {
        let key: LocationKey
        let location: Location
        let days: Range<Day>
        let seconds: Range<Int64>

        var today: Day { days.upperBound }

        init(_ store: StoreDirectory.Store, now: LogTime) {
            (key, location) = (store.key, store.location)
            let today = store.calendar.day(of: now)
            days = today - SalesHistory.window..<today
            seconds = store.calendar.start(of: days.lowerBound)..<store.calendar.start(of: today)
        }
    }

    private let ledger: DatabaseReader
    private let levels: Statement
    private let points: ReorderPointScan
    private let times: Statement
    private let stockouts: Statement
    private let sales: Statement

    init(_ ledger: DatabaseReader, _ database: ReportDatabase) throws(DatabaseError) {
        self.ledger = ledger
        let range = "key BETWEEN ?1 AND ?2"
        levels = try ledger.prepare("SELECT \(LevelColumns.names), key FROM level WHERE \(range)")
        points = try ReorderPointScan(ledger)
        let reports = database.connection
        times = try reports.prepare("SELECT key, first, sold, out_since FROM level WHERE \(range)")
        stockouts = try reports.prepare(
            """
            SELECT key, since, until FROM stockout INDEXED BY stockout_level
            WHERE \(range) AND until > ?3
            """
        )
        // An item has one row for each currency in which it was sold on that day.
        sales = try reports.prepare(
            """
            SELECT item, total(quantity), \(ReturnWriter.returned), total(sales) FROM sale
            WHERE day = ?1 AND location = ?2 AND item BETWEEN ?3 AND ?4 GROUP BY item
            """
        )
    }

    /// Returns the facts about each key of the range.
    /// - Precondition: A read transaction of the ledger is open.
    func read(_ items: ClosedRange<UInt32>, at place: Place) throws(DatabaseError) -> [LevelFacts] {
        var facts = [LevelFacts](repeating: LevelFacts(), count: items.count)
        let first = LevelKey(location: place.key, item: ItemKey(items.lowerBound))
        let keys = first.rawValue...first.rawValue + UInt64(items.count - 1)
        let overlay = try ledger.overlay()
        try scan(levels, keys, keyColumn: LevelColumns.count) { index in
            let key = LevelKey(rawValue: first.rawValue + UInt64(index))
            let level = overlay.newest(key) ?? LevelColumns.level(levels)
            facts[index].exists = true
            (facts[index].sellable, facts[index].incoming) = (level.sellable, level.incoming)
        }
        try points.forEach(in: keys) { key, limits in
            let index = Int(key.rawValue - first.rawValue)
            facts[index].exists = true
            facts[index].stored = StockBounds(minimum: limits.minimum, maximum: limits.maximum)
        }
        guard try addTimeInStock(to: &facts, keys, place) else { return facts }
        sales.bind(2, place.key.rawValue)
        for day in place.days {
            sales.bind(1, day)
            let range = UInt64(items.lowerBound)...UInt64(items.upperBound)
            try scan(sales, range, boundFrom: 3) { index in
                let sold = sales.integer(1)
                let kept = sold - sales.integer(2)
                let count = sales.integer(3).share(kept, of: sold, rounding: .nearest)
                facts[index].history.add(day: kept, sales: count)
            }
        }
        return facts
    }

    /// Sets each level's age and its time without stock, and returns whether any of them has sold lately.
    private func addTimeInStock(
        to facts: inout [LevelFacts],
        _ keys: ClosedRange<UInt64>,
        _ place: Place
    ) throws(DatabaseError) -> Bool {
        let (start, end) = (place.seconds.lowerBound, place.seconds.upperBound)
        func days(from since: Int64, to until: Int64) -> Double {
            max(0, Double(min(until, end)) - Double(max(since, start))) / Double(Day.seconds)
        }
        var hasSales = false
        try scan(times, keys) { index in
            let first = times.integer(1)
            let age = Int64(days(from: first, to: end).rounded(.up))
            facts[index].history.age = min(age, SalesHistory.window)
            if !times.isNull(3) {
                facts[index].history.daysOut = days(from: times.integer(3), to: end)
            }
            hasSales = hasSales || times.integer(2) >= start
        }
        stockouts.bind(3, start)
        try scan(stockouts, keys) { index in
            facts[index].history.daysOut +=
                days(from: stockouts.integer(1), to: stockouts.integer(2))
        }
        return hasSales
    }

    /// Runs a statement for a range of keys, and calls `body` with the offset of each row's key in that range.
    private func scan(
        _ statement: Statement,
        _ keys: ClosedRange<UInt64>,
        boundFrom parameter: Int32 = 1,
        keyColumn: Int32 = 0,
        _ body: (Int) -> Void
    ) throws(DatabaseError) {
        statement.bind(parameter, keys.lowerBound)
        statement.bind(parameter + 1, keys.upperBound)
        defer { statement.reset() }
        while try statement.step() {
            let key = statement.unsigned(keyColumn)
            // A damaged file can return rows outside the range.
            if keys.contains(key) { body(Int(key - keys.lowerBound)) }
        }
    }
}
