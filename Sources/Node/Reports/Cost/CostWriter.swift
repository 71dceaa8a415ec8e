import Ledger
import LedgerDatabase
import SQLiteSupport

/// What the journal rows of one day did to one stock level or location, with one number for each ``Column``.
struct CostSums: Equatable {
    /// The columns of the tables `cost` and `store_cost`; a flow is negative if value left the stock.
    enum Column: Int, CaseIterable {
        case onHand, units, amount, inTransit
        case opening, purchases, sales, transfers, writeOffs, adjustments, lostInTransit,
            differences
        case revenue, uncostedRevenue, unpricedCost

        init(_ flow: ValueFlow) {
            self =
                switch flow {
                case .opening: .opening
                case .purchase: .purchases
                case .sale, .customerReturn: .sales
                case .transfer: .transfers
                case .writeOff: .writeOffs
                case .adjustment: .adjustments
                case .lossInTransit: .lostInTransit
                }
        }
    }

    private var numbers = SIMD16<Int64>()

    init() {}

    /// Reads the sums from a row of `cost` or `store_cost`.
    init(_ row: Statement) {
        for column in Column.allCases { self[column] = row.integer(Int32(3 + column.rawValue)) }
    }

    /// Creates the sums of one change, without its flow.
    init(_ change: ValueChange) {
        self[.units] = change.after.units - change.before.units
        self[.amount] = change.after.amount - change.before.amount
        self[.inTransit] = change.after.inTransit - change.before.inTransit
        self[.differences] = change.difference
    }

    subscript(column: Column) -> Int64 {
        get { numbers[column.rawValue] }
        set { numbers[column.rawValue] = newValue }
    }

    mutating func add(_ other: CostSums) {
        for index in numbers.indices { numbers[index].add(other.numbers[index]) }
    }

    /// Whether any sum of money is too large to be shown.
    var isTooLarge: Bool {
        (Column.amount.rawValue..<numbers.scalarCount).contains { numbers[$0].isTooLarge }
    }
}

/// Adds the journal's changes of value to a ``ReportDatabase``.
///
/// A change counts on the day on which the ledger booked it, so a past day's figures never change.
///
/// ```
/// cost         the changes and flows of value by day, location and item, from the ledger's first cost on
/// store_cost   the same for all items together, as item 0
/// level_value  each stock level's costed units and value
/// item_sales   each item's cost of sales so far, and the part of it that had no price
/// uncosted_adjustment  the goodwill, waivers and new prices of orders whose goods had no cost yet
/// ```
struct CostWriter {
    private struct Slot: Hashable {
        let day: Day
        let key: LevelKey
    }

    /// The cost of an item's sales, which says how much of a correction belongs to sales that the margin leaves out.
    private struct ItemSales {
        var cost: Int64 = 0
        var unpriced: Int64 = 0
    }

    private static let columns = CostSums.Column.allCases.map { "\($0)" }
    private static let costColumns = """
        (day INTEGER, location INTEGER, item INTEGER, \(columns.map { "\($0) INTEGER" }.joined(separator: ", ")),
        PRIMARY KEY (day, location, item)) WITHOUT ROWID
        """
    static let tables = """
        CREATE TABLE cost \(costColumns);
        CREATE TABLE store_cost \(costColumns);
        CREATE TABLE level_value (key INTEGER PRIMARY KEY, units INTEGER, amount INTEGER, in_transit INTEGER);
        CREATE TABLE item_sales (item INTEGER PRIMARY KEY, cost INTEGER, unpriced INTEGER);
        CREATE TABLE uncosted_adjustment (
            key INTEGER, reservation TEXT, sequence INTEGER, amount INTEGER, counted INTEGER,
            PRIMARY KEY (key, reservation, sequence)) WITHOUT ROWID;
        """

    private var sums: [Slot: CostSums] = [:]
    private var values: [LevelKey: StockValue] = [:]
    private var currency: String?
    /// The sales since the last flush.
    private var itemSales: [ItemKey: ItemSales] = [:]
    /// The corrections of the cost of sales since the last flush, each with the item's sales up to it.
    private var corrections: [(slot: Slot, amount: Int64, sales: ItemSales)] = []

    /// Adds a row that has changes of value; `days` has the row's day at the location of each change.
    mutating func add(
        _ row: JournalRow,
        trade: [TradeLine],
        on days: [Day],
        _ ledger: DatabaseReader,
        _ connection: Connection,
        _ measures: [ItemKey: Measure]
    ) throws(DatabaseError) {
        if currency == nil { currency = try ledger.costCurrency() }
        let moves = Dictionary(row.movements.map { ($0.key, $0.onHand) }) { first, _ in first }
        let takings = Dictionary(trade.map { ($0.key, $0.takings) }) { first, _ in first }
        let flow = CostSums.Column(row.valueFlow)
        for (change, day) in zip(row.values, days) {
            var added = CostSums(change)
            added[.onHand] = moves[change.key] ?? 0
            added[flow] = change.flow.amount
            if flow == .sales {
                let sold = takings[change.key].flatMap { $0.currency == currency ? $0.net : nil }
                if let sold, !row.returnsUnpricedSale {
                    added[.revenue] = sold.share(abs(change.flow.units), of: abs(added[.onHand]))
                } else {
                    added[.unpricedCost] = -change.flow.amount
                }
                added[.uncostedRevenue] = (sold ?? 0).minus(added[.revenue])
                itemSales[change.key.item, default: ItemSales()].cost.add(-change.flow.amount)
                itemSales[change.key.item]?.unpriced.add(added[.unpricedCost])
            }
            added[.sales] += change.sales
            added[.adjustments] += change.losses
            added[.opening] += change.opening
            let slot = Slot(day: day, key: change.key)
            let first = change.costedSales.cost + change.costedSales.untracedCost
            if change.sales + first != 0 {
                let sales = itemSales[change.key.item] ?? ItemSales()
                corrections.append((slot, change.sales + first, sales))
            }
            if first != 0 || change.costedSales.lastRow > 0 {
                let late = try change.costedSales.sums(
                    at: change.key,
                    in: currency,
                    ledger,
                    connection,
                    measures
                )
                added.add(late)
                itemSales[change.key.item, default: ItemSales()].cost.add(first)
                itemSales[change.key.item]?.unpriced.add(late[.unpricedCost])
            }
            add(added, to: slot)
            if change.after != change.before { values[change.key] = change.after }
        }
    }

    /// Adds goodwill or a waiver to the revenue, which the margin counts if the level has had a value.
    ///
    /// Otherwise it is kept by order and currency, and follows its sale into the margin when that gets a cost.
    mutating func add(
        adjustment line: TradeLine,
        of row: JournalRow,
        on day: Day,
        _ ledger: DatabaseReader,
        _ connection: Connection
    ) throws(DatabaseError) {
        if currency == nil { currency = try ledger.costCurrency() }
        guard line.takings.currency == currency ?? line.takings.currency else { return }
        func isStored(_ condition: String) throws(DatabaseError) -> Bool {
            try connection.integer("SELECT EXISTS (SELECT 1 FROM level_value \(condition))") != 0
        }
        // The sales from before the first cost are in no figure of these tables.
        let isCounted = try isStored("") || !values.isEmpty
        let isCosted = try isStored("WHERE key = \(line.key.rawValue)") || values[line.key] != nil
        if !isCosted, let order = row.reservation {
            let net = line.takings.net
            try connection.prepare("REPLACE INTO uncosted_adjustment VALUES (?, ?, ?, ?, ?)")
                .bind(
                    values: Int64(line.key.rawValue),
                    "\(order.id) \(line.takings.currency)",
                    Int64(row.sequence),
                    net,
                    isCounted ? net : 0
                ).run()
        }
        guard isCounted else { return }
        var added = CostSums()
        added[isCosted ? .revenue : .uncostedRevenue] = line.takings.net
        add(added, to: Slot(day: day, key: line.key))
    }

    private mutating func add(_ added: CostSums, to slot: Slot) {
        for item in [slot.key.item, .all] {
            let key = LevelKey(location: slot.key.location, item: item)
            sums[Slot(day: slot.day, key: key), default: CostSums()].add(added)
        }
    }

    /// Leaves the part of each correction out of the margin that belongs to sales without a price.
    private mutating func flushSales(to connection: Connection) throws(DatabaseError) {
        for (slot, amount, recent) in corrections {
            var sales = recent
            let stored = try connection.prepare(
                "SELECT cost, unpriced FROM item_sales WHERE item = \(slot.key.item.rawValue)"
            )
            if try stored.step() {
                sales.cost.add(stored.integer(0))
                sales.unpriced.add(stored.integer(1))
            }
            var added = CostSums()
            added[.unpricedCost] = -amount.share(
                max(0, min(sales.unpriced, sales.cost)),
                of: sales.cost
            )
            add(added, to: slot)
        }
        let addSales = try connection.prepare(
            "INSERT INTO item_sales VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET cost = cost + ?2, unpriced = unpriced + ?3"
        )
        for (item, sales) in itemSales {
            addSales.bind(1, item.rawValue)
            addSales.bind(2, sales.cost)
            addSales.bind(3, sales.unpriced)
            try addSales.run()
        }
        (itemSales, corrections) = ([:], [])
    }

    /// Writes what was added since the last call.
    mutating func flush(to connection: Connection) throws(DatabaseError) {
        guard !sums.isEmpty else { return }
        try flushSales(to: connection)
        // As with `plus`, a sum that is too large stays so.
        let most = LedgerLimits.totalMax
        let update = Self.columns.map {
            "\($0) = iif(max(abs(\($0)), abs(excluded.\($0))) < \(most), \($0) + excluded.\($0), \(most))"
        }.joined(separator: ", ")
        let rest =
            "VALUES (?, ?, ?\(String(repeating: ", ?", count: Self.columns.count))) ON CONFLICT DO UPDATE SET \(update)"
        let addCost = try connection.prepare("INSERT INTO cost \(rest)")
        let addStoreCost = try connection.prepare("INSERT INTO store_cost \(rest)")
        for (slot, added) in sums {
            let statement = slot.key.item == .all ? addStoreCost : addCost
            statement.bind(1, slot.day)
            statement.bind(2, slot.key.location.rawValue)
            statement.bind(3, slot.key.item.rawValue)
            for column in CostSums.Column.allCases {
                statement.bind(Int32(4 + column.rawValue), added[column])
            }
            try statement.run()
        }
        let setValue = try connection.prepare(Self.setValue)
        for (key, value) in values { try Self.set(value, key, with: setValue) }
        (sums, values) = ([:], [:])
    }

    /// Copies the ledger's values, because a level that hasn't moved appears in no row after the dropped ones.
    static func copyValues(
        from ledger: DatabaseReader,
        to connection: Connection
    ) throws(DatabaseError) {
        let setValue = try connection.prepare(setValue)
        let kind = StoreRecordKey.Kind.levelValue.rawValue
        let places = try ledger.prepare("SELECT place FROM store_record WHERE kind = \(kind)")
        while try places.step() {
            let key = LevelKey(rawValue: places.unsigned(0))
            if case .cost(.level(let level))? = try ledger.rows.storeRecord(.levelValue(key)) {
                try set(level.value, key, with: setValue)
            }
        }
    }

    private static let setValue = "INSERT OR REPLACE INTO level_value VALUES (?1, ?2, ?3, ?4)"

    private static func set(
        _ value: StockValue,
        _ key: LevelKey,
        with statement: Statement
    ) throws(DatabaseError) {
        statement.bind(1, key.rawValue)
        statement.bind(2, value.units)
        statement.bind(3, value.amount)
        statement.bind(4, value.inTransit)
        try statement.run()
    }
}

extension DatabaseReader {
    /// Returns the currency of all costs, or nil until the first cost is booked.
    func costCurrency() throws(DatabaseError) -> String? {
        guard case .cost(.totals(let totals))? = try rows.storeRecord(.costTotals) else {
            return nil
        }
        return totals.currency
    }
}

extension JournalRow {
    /// Whether the row takes back goods whose sale had no price, so that the margin never counted them.
    var returnsUnpricedSale: Bool {
        guard kind == .returnGoods, let basket = changedSale?.basket ?? reservation?.basket else {
            return false
        }
        return basket.paid == nil && basket.lines.allSatisfy { $0.price == nil }
    }
}
