import Ledger
import LedgerDatabase
import Reordering
import SQLiteSupport

/// Books returned goods against the day and the location of their sale, so that they don't count as demand.
///
/// Invariant: a row of `returned_sale` never exceeds what its level sold on its day.
struct ReturnWriter {
    static let table = """
        CREATE TABLE returned_sale (day INTEGER, location INTEGER, item INTEGER, quantity INTEGER,
            PRIMARY KEY (day, location, item)) WITHOUT ROWID;
        """
    /// The SQL for the quantity that came back of one item's sales, in a query of `sale` by day ?1 and location ?2.
    static let returned = """
        coalesce((SELECT quantity FROM returned_sale AS back
            WHERE back.day = ?1 AND back.location = ?2 AND back.item = sale.item), 0)
        """

    /// One level's sales on one day.
    private typealias SalesDay = (day: Day, key: LevelKey)

    private let ledger: DatabaseReader
    private let stores: StoreDirectory
    private let unreturned: Statement
    private let addReturn: Statement

    init(
        _ connection: Connection,
        _ ledger: DatabaseReader,
        _ stores: StoreDirectory
    ) throws(DatabaseError) {
        (self.ledger, self.stores) = (ledger, stores)
        unreturned = try connection.prepare(
            """
            SELECT total(quantity) - \(Self.returned) FROM sale
            WHERE day = ?1 AND location = ?2 AND item = ?3 GROUP BY item
            """
        )
        addReturn = try connection.prepare(
            """
            INSERT INTO returned_sale VALUES (?1, ?2, ?3, ?4)
            ON CONFLICT DO UPDATE SET quantity = quantity + ?4
            """
        )
    }

    /// Books the returns among a row's trade; the sales of all earlier rows must be in the file.
    ///
    /// A return that names no sale, such as a connector's, is taken from the recent sales of its own location.
    func add(_ row: JournalRow, trade: [TradeLine]) throws(DatabaseError) {
        let returns = trade.filter { $0.takings.returnedQuantity > 0 }
        guard !returns.isEmpty else { return }
        // A damaged volume with an old sale must not stop all reports, so the sale then counts as unknown.
        let sales = try? sales(returnedBy: row)
        for line in returns {
            var days = sales?.filter { $0.key.item == line.key.item } ?? []
            if sales == nil {
                let last = try day(of: row, at: line.key.location)
                days = (0...SalesHistory.window).map { (last - $0, line.key) }
            }
            try take(line.takings.returnedQuantity, from: days)
        }
    }

    /// Returns the day from which each line of a void's trade is taken: that of its hand-over, or else the row's own.
    func days(voidedBy row: JournalRow, trade: [TradeLine]) throws(DatabaseError) -> [Day] {
        let handOvers = Dictionary(grouping: (try? sales(returnedBy: row)) ?? []) { $0.key }
        return try trade.map { line throws(DatabaseError) -> Day in
            for day in handOvers[line.key] ?? []
            where try remaining(on: day) >= -line.takings.quantity {
                return day.day
            }
            return try day(of: row, at: line.key.location)
        }
    }

    /// Returns the hand-overs of the sale or the order that a return names, newest first, or nil if it names none.
    private func sales(returnedBy row: JournalRow) throws(DatabaseError) -> [SalesDay]? {
        let (sale, order) = (row.changedSale?.id, row.reservation?.id)
        let hash = sale.map { ledger.hasher.hash($0) } ?? order.map { ledger.hasher.hash($0) }
        guard let hash else { return nil }
        var days: [SalesDay] = []
        for sequence in try ledger.sequences(ofDocument: hash, through: row.sequence) {
            let earlier = try ledger.anyRow(sequence)
            guard sale == nil ? earlier.reservation?.id == order : earlier.saleID == sale else {
                continue
            }
            for movement in earlier.movements where movement.onHand < 0 {
                days.append((try day(of: earlier, at: movement.key.location), movement.key))
            }
        }
        return days
    }

    /// Takes a quantity from the first of the days that sold as much, or else from each day in turn.
    private func take(_ quantity: Quantity, from days: [SalesDay]) throws(DatabaseError) {
        for day in days where try remaining(on: day) >= quantity {
            return try book(quantity, on: day)
        }
        var rest = quantity
        for day in days where rest > 0 {
            let part = min(rest, try remaining(on: day))
            guard part > 0 else { continue }
            try book(part, on: day)
            rest -= part
        }
    }

    private func remaining(on day: SalesDay) throws(DatabaseError) -> Quantity {
        bind(day, to: unreturned)
        defer { unreturned.reset() }
        return try unreturned.step() ? unreturned.integer(0) : 0
    }

    private func book(_ quantity: Quantity, on day: SalesDay) throws(DatabaseError) {
        bind(day, to: addReturn)
        addReturn.bind(4, quantity)
        try addReturn.run()
    }

    private func bind(_ day: SalesDay, to statement: Statement) {
        statement.bind(1, day.day)
        statement.bind(2, day.key.location.rawValue)
        statement.bind(3, day.key.item.rawValue)
    }

    /// Returns the day under which ``ReportWriter`` books a row's trade at a location.
    private func day(of row: JournalRow, at location: LocationKey) throws(DatabaseError) -> Day {
        if let printed = try ledger.locationID(location).flatMap(row.printedDay) { return printed }
        return try stores.calendar(location, ledger).day(of: row.eventTime)
    }
}
