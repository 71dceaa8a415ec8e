import Ledger
import LedgerDatabase
import LedgerQueries
import SQLiteSupport

/// Adds the journal's new rows to a ``ReportDatabase``.
struct ReportWriter {
    private let database: ReportDatabase
    private let ledger: DatabaseReader
    private let stores: StoreDirectory
    /// The locations that have a row in the table `zone`.
    private var zoned: Set<LocationKey> = []
    private var costs = CostWriter()
    /// The measures of the items that are not sold by the piece, as of the current batch.
    private var measures: [ItemKey: Measure] = [:]
    private let returns: ReturnWriter
    private var evidence: EvidenceWriter
    private var lostSales: LostSalesWriter
    private let addSale: Statement
    private let addStoreSale: Statement
    private let addRefusal: Statement
    private let setLevel: Statement
    private let endStockout: Statement

    init(
        _ database: ReportDatabase,
        _ ledger: DatabaseReader,
        _ stores: StoreDirectory
    ) throws(DatabaseError) {
        (self.database, self.ledger, self.stores) = (database, ledger, stores)
        let connection = database.connection
        let sums = """
            VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12) ON CONFLICT DO UPDATE SET
            sales = sales + ?5, units = units + ?6, returned = returned + ?7, gross = gross + ?8,
            discounts = discounts + ?9, refunds = refunds + ?10, quantity = quantity + ?11,
            returned_quantity = returned_quantity + ?12
            """
        returns = try ReturnWriter(connection, ledger, stores)
        evidence = try EvidenceWriter(connection, ledger)
        lostSales = try LostSalesWriter(connection, ledger, stores)
        addSale = try connection.prepare("INSERT INTO sale \(sums)")
        addStoreSale = try connection.prepare("INSERT INTO store_sale \(sums)")
        addRefusal = try connection.prepare(
            """
            INSERT INTO refusal VALUES (?1, ?2, ?3, 1, ?4, ?5)
            ON CONFLICT DO UPDATE SET requests = requests + 1, units = units + ?4, quantity = quantity + ?5
            """
        )
        // A late fact can't make a level run out before a change that is already booked, so `changed` never falls.
        setLevel = try connection.prepare(
            """
            INSERT INTO level VALUES (?1, ?2, ?3, iif(?5, ?3, 0), ?3, iif(?6, ?3, NULL), ?3, ?8, ?9)
            ON CONFLICT DO UPDATE SET on_hand = ?2, usable = ?8, reserved = ?9,
            stocked = iif(?4, max(changed, ?3), stocked),
            sold = iif(?5, max(sold, ?3), sold), changed = max(changed, ?3),
            out_since = iif(?6, max(changed, ?3), iif(?7, NULL, out_since)), first = min(first, ?3)
            """
        )
        endStockout = try connection.prepare(
            """
            INSERT INTO stockout SELECT key, out_since, max(changed, ?2) FROM level
            WHERE key = ?1 AND out_since IS NOT NULL
            """
        )
    }

    /// Reads the journal to its end, or until the deadline, but at least one batch.
    ///
    /// It throws `.corrupt` if the file doesn't continue this journal or counted a store's days in another time zone,
    /// and `.notKept` if rows that it needs were dropped. The file must then be rebuilt.
    mutating func advance(
        until deadline: ContinuousClock.Instant
    ) throws(DatabaseError) -> ReportProgress {
        var point = try resume(after: database.cursor())
        let header = try database.connection.transaction { () throws(DatabaseError) in
            while true {
                let header = try ledger.snapshot { (ledger) throws(DatabaseError) in
                    let header = try ledger.header().ledger
                    try addBatch(after: &point, through: header.journalSequence)
                    return header
                }
                if point.sequence == header.journalSequence || deadline <= .now { return header }
            }
        }
        try database.emptyLog()
        let isCurrent = point.sequence == header.journalSequence
        return ReportProgress(
            position: isCurrent ? header.position : point.position,
            percent: isCurrent ? 100 : Int(point.sequence * 100 / header.journalSequence),
            historyStart: try database.cursor().historyStart
        )
    }

    /// Returns the cursor's row in the journal, after checking that the file can be continued from it.
    private mutating func resume(
        after cursor: ReportDatabase.Cursor
    ) throws(DatabaseError) -> JournalPoint {
        let point = try ledger.snapshot { (ledger) throws(DatabaseError) in
            try ledger.point(of: min(cursor.sequence, ledger.header().ledger.journalSequence))
        }
        var isValid =
            (point.sequence, point.position, point.logTime) == (
                cursor.sequence, cursor.position, cursor.logTime
            )
        try database.forEachRow("SELECT location, name FROM zone") { row in
            let key = LocationKey(UInt32(truncatingIfNeeded: row.integer(0)))
            zoned.insert(key)
            if stores.calendar(key)?.zoneName != row.text(1) { isValid = false }
        }
        guard isValid else { throw DatabaseError(.corrupt, "the reports' file is outdated") }
        return point
    }

    private mutating func addBatch(
        after point: inout JournalPoint,
        through last: UInt64
    ) throws(DatabaseError) {
        guard point.sequence < last else { return }
        let rows = try ledger.reportRows(point.sequence + 1...last)
        measures = try ledger.measuresByKey()
        if rows.first?.sequence != point.sequence + 1 {
            guard point.sequence == 0 else { throw .dropped }
            point = try ledger.rows.cut()
            try startWithoutHistory(at: rows.first?.logTime ?? point.logTime)
        }
        for row in rows { try add(row) }
        try costs.flush(to: database.connection)
        try evidence.flush()
        if let last = rows.last { point = try ledger.point(of: last.sequence) }
        try database.connection.execute(
            """
            UPDATE cursor SET sequence = \(point.sequence), position = \(point.position),
            log_time = \(point.logTime.microseconds)
            """
        )
    }

    /// Copies the ledger's stock levels, because stock that hasn't moved appears in none of the remaining rows.
    private mutating func startWithoutHistory(at start: LogTime) throws(DatabaseError) {
        let levels = try ledger.prepare(
            "SELECT \(LevelColumns.names), key FROM level WHERE on_hand != 0"
        )
        let insert = try database.connection.prepare(
            "INSERT INTO level VALUES (?1, ?2, ?3, 0, ?3, NULL, ?3, ?4, ?5)"
        )
        while try levels.step() {
            let key = LevelKey(rawValue: levels.unsigned(LevelColumns.count))
            let level = LevelColumns.level(levels)
            let usable = level.onHand - level.unavailable
            try insert.bind(
                values: key.rawValue,
                level.onHand,
                start.seconds,
                usable,
                level.reserved
            ).run()
            try evidence.begin(key, level, measures[key.item], at: start)
        }
        try CostWriter.copyValues(from: ledger, to: database.connection)
        try database.connection.execute("UPDATE cursor SET history_start = \(start.microseconds)")
    }

    private mutating func add(_ row: JournalRow) throws(DatabaseError) {
        let time = row.eventTime
        let trade = try row.trade(ledger, measures)
        let isSale = trade.contains { $0.takings.units > 0 }
        for movement in row.movements {
            try add(movement, at: time, isSale: isSale && movement.onHand < 0)
        }
        if row.isVoid {
            try takeOut(trade, voidedBy: row)
        } else {
            try add(trade, of: row, isSale: isSale)
        }
        try returns.add(row, trade: trade)
        try add(row.refusedDemand, at: time)
        try evidence.add(row, isSale: isSale, measures)
        let losses = try lostSales.losses(in: row, isSale: isSale)
        if !losses.isEmpty {
            var days: [Day] = []
            for loss in losses { days.append(try day(of: time, at: loss.key.location)) }
            try lostSales.add(losses, on: days, measures)
        }
        if row.movements.allSatisfy({ $0.onHand == 0 }) {
            for line in trade {
                let day = try day(of: row.logTime, at: line.key.location)
                try costs.add(adjustment: line, of: row, on: day, ledger, database.connection)
            }
        }
        guard !row.values.isEmpty else { return }
        var days: [Day] = []
        for change in row.values { days.append(try day(of: row.logTime, at: change.key.location)) }
        try costs.add(row, trade: trade, on: days, ledger, database.connection, measures)
    }

    private mutating func add(
        _ trade: [TradeLine],
        of row: JournalRow,
        isSale: Bool
    ) throws(DatabaseError) {
        for (location, lines) in Dictionary(grouping: trade, by: { $0.key.location }) {
            let printed = try ledger.locationID(location).flatMap(row.printedDay)
            let day = if let printed { printed } else { try day(of: row.eventTime, at: location) }
            var total = Figures()
            for (index, line) in lines.enumerated() {
                var takings = line.takings
                takings.sales = isSale ? 1 : 0
                try add(takings, day, line.key, with: addSale)
                // A receipt counts once for its store, however many lines it has.
                if index > 0 { takings.sales = 0 }
                total.add(takings)
            }
            for takings in total.takings {
                try add(takings, day, LevelKey(location: location, item: .all), with: addStoreSale)
            }
        }
    }

    /// Takes a voided hand-over out of the day on which it was counted, so that it is no demand either.
    ///
    /// It stops counting as a sale of an item, or of a store, once the order has no such units handed over.
    private func takeOut(_ trade: [TradeLine], voidedBy row: JournalRow) throws(DatabaseError) {
        let handed = Dictionary(
            grouping: (row.reservation?.lines ?? []).filter { $0.fulfilled > 0 }
        ) { $0.sku }
        var counted: Set<LocationID?> = Set(handed.values.joined().map { $0.location })
        for (line, day) in zip(trade, try returns.days(voidedBy: row, trade: trade)) {
            let location = try ledger.locationID(line.key.location)
            let rest = try ledger.firstSKU(line.key.item).flatMap { handed[$0] } ?? []
            var takings = line.takings
            takings.sales = rest.contains { $0.location == location } ? 0 : -1
            try add(takings, day, line.key, with: addSale)
            takings.sales = counted.insert(location).inserted ? -1 : 0
            try add(
                takings,
                day,
                LevelKey(location: line.key.location, item: .all),
                with: addStoreSale
            )
        }
    }

    private func add(
        _ takings: Takings,
        _ day: Day,
        _ key: LevelKey,
        with statement: Statement
    ) throws(DatabaseError) {
        statement.bind(1, day)
        statement.bind(2, key.location.rawValue)
        statement.bind(3, key.item.rawValue)
        statement.bind(4, takings.currency)
        statement.bind(5, takings.sales)
        statement.bind(6, takings.units)
        statement.bind(7, takings.returnedUnits)
        statement.bind(8, takings.gross)
        statement.bind(9, takings.discounts)
        statement.bind(10, takings.refunds)
        statement.bind(11, takings.quantity)
        statement.bind(12, takings.returnedQuantity)
        try statement.run()
    }

    private func add(_ movement: Movement, at time: LogTime, isSale: Bool) throws(DatabaseError) {
        let level = movement.after
        // Allotted units count as sellable, because the store's till sells them.
        let sellable = level.available + level.allotted
        let change = movement.onHand - movement.reserved - movement.unavailable
        guard movement.onHand | movement.reserved | movement.unavailable != 0 else { return }
        let isBack = sellable > 0 && sellable <= change
        if isBack {
            endStockout.bind(1, movement.key.rawValue)
            endStockout.bind(2, time.seconds)
            try endStockout.run()
        }
        setLevel.bind(1, movement.key.rawValue)
        setLevel.bind(2, level.onHand)
        setLevel.bind(3, time.seconds)
        setLevel.bind(4, flag: level.onHand > 0 && level.onHand <= movement.onHand)
        setLevel.bind(5, flag: isSale)
        setLevel.bind(6, flag: sellable <= 0 && sellable > change)
        setLevel.bind(7, flag: isBack)
        setLevel.bind(8, level.onHand - level.unavailable)
        setLevel.bind(9, level.reserved)
        try setLevel.run()
    }

    private mutating func add(_ shortages: [Shortage], at time: LogTime) throws(DatabaseError) {
        var missing: [LevelKey: RefusedDemand] = [:]
        for shortage in shortages {
            guard let key = try ledger.levelKey(of: shortage) else { continue }
            let (location, item) = (key.location, key.item)
            var demand = RefusedDemand()
            demand.missingQuantity = shortage.lacking
            demand.missingUnits = (measures[item] ?? .piece).units(in: demand.missingQuantity)
            for item in [item, .all] {
                missing[LevelKey(location: location, item: item), default: RefusedDemand()].add(
                    demand
                )
            }
        }
        for (key, demand) in missing {
            let day = try day(of: time, at: key.location)
            addRefusal.bind(1, day)
            addRefusal.bind(2, key.location.rawValue)
            addRefusal.bind(3, key.item.rawValue)
            addRefusal.bind(4, demand.missingUnits)
            addRefusal.bind(5, demand.missingQuantity)
            try addRefusal.run()
        }
    }

    /// Returns a location's day, and records the time zone on which the file depends from now on.
    private mutating func day(
        of time: LogTime,
        at location: LocationKey
    ) throws(DatabaseError) -> Day {
        let calendar = try stores.calendar(location, ledger)
        if zoned.insert(location).inserted {
            let insert = try database.connection.prepare("INSERT INTO zone VALUES (?1, ?2)")
            insert.bind(1, location.rawValue)
            insert.bind(2, calendar.zoneName)
            try insert.run()
        }
        return calendar.day(of: time)
    }
}

extension Statement {
    func bind(_ index: Int32, flag: Bool) { bind(index, Int64(flag ? 1 : 0)) }
}
