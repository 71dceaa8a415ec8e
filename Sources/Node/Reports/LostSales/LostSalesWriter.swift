import Ledger
import LedgerDatabase
import SQLiteSupport

/// Finds the demand that a journal row lost or moved, and its cause.
///
/// ```
/// lost     the sums by day, location, item, cause and outcome; the currency is empty where no price was agreed
/// trouble  a level's units that were reported missing, and why it last had more promised than it has
/// ```
struct LostSalesWriter {
    static let tables = """
        CREATE TABLE lost (day INTEGER, location INTEGER, item INTEGER, cause TEXT, outcome TEXT,
            currency TEXT, count INTEGER, units INTEGER, quantity INTEGER, amount INTEGER,
            PRIMARY KEY (day, location, item, cause, outcome, currency)) WITHOUT ROWID;
        CREATE TABLE trouble (key INTEGER PRIMARY KEY, missing INTEGER DEFAULT 0, cause TEXT);
        """

    /// A part of one order or request.
    struct Loss {
        var key: LevelKey
        var cause: LostSales.Cause
        var outcome: LostSales.Outcome
        var quantity: Quantity
        /// The agreed price of the whole quantity.
        var amount: Money?
    }

    /// The stock that a refused request could have come from.
    private struct Shelves {
        var usable: Quantity = 0
        var unreserved: Quantity = 0
        var missing: Quantity = 0
    }

    let ledger: DatabaseReader
    private let stores: StoreDirectory
    private let addLoss: Statement
    private let addMissing: Statement
    private let removeMissing: Statement
    private let setCause: Statement
    private let getCause: Statement
    private let getShelf: Statement
    /// The stock of all locations together, for the items that haven't moved since a request for them was refused.
    private var chainStock: [ItemKey: Shelves] = [:]

    init(
        _ connection: Connection,
        _ ledger: DatabaseReader,
        _ stores: StoreDirectory
    ) throws(DatabaseError) {
        (self.ledger, self.stores) = (ledger, stores)
        addLoss = try connection.prepare(
            """
            INSERT INTO lost VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10) ON CONFLICT DO UPDATE SET
            count = count + ?7, units = units + ?8, quantity = quantity + ?9, amount = amount + ?10
            """
        )
        addMissing = try connection.prepare(
            "INSERT INTO trouble VALUES (?1, ?2, NULL) ON CONFLICT DO UPDATE SET missing = missing + ?2"
        )
        removeMissing = try connection.prepare(
            "UPDATE trouble SET missing = max(0, missing - ?2) WHERE key = ?1"
        )
        setCause = try connection.prepare(
            "INSERT INTO trouble VALUES (?1, 0, ?2) ON CONFLICT DO UPDATE SET cause = ?2"
        )
        getCause = try connection.prepare("SELECT cause FROM trouble WHERE key = ?1")
        getShelf = try connection.prepare(
            """
            SELECT max(0, usable), max(0, usable - reserved), coalesce(missing, 0)
            FROM level LEFT JOIN trouble USING (key) WHERE key = ?1
            """
        )
    }

    /// Returns what a row lost, and notes the trouble that it caused; the table `level` must be up to date.
    mutating func losses(in row: JournalRow, isSale: Bool) throws(DatabaseError) -> [Loss] {
        var losses = try orderLosses(in: row)
        for shortage in row.refusedDemand { losses += try refusal(shortage, in: row) }
        for movement in row.movements {
            if !chainStock.isEmpty { chainStock[movement.key.item] = nil }
            if case .cure = row.cause, movement.reserved < 0 {
                let cause = try shortageCause(at: movement.key) ?? .beyondAllotment
                losses.append(
                    Loss(
                        key: movement.key,
                        cause: cause,
                        outcome: .refused,
                        quantity: -movement.reserved
                    )
                )
            }
            try noteTrouble(movement, in: row, isSale: isSale)
        }
        return losses
    }

    /// Books the losses of one row, which is one order or request for each location, cause and outcome that it has.
    func add(_ losses: [Loss], on days: [Day], _ measures: [ItemKey: Measure]) throws(DatabaseError)
    {
        var counted: Set<String> = []
        for (loss, day) in zip(losses, days) {
            let (cause, outcome) = (loss.cause.rawValue, loss.outcome.rawValue)
            let isFirst = counted.insert("\(loss.key.location.rawValue) \(cause) \(outcome)")
                .inserted
            addLoss.bind(
                values: day,
                loss.key.location.rawValue,
                loss.key.item.rawValue,
                cause,
                outcome
            )
            addLoss.bind(6, loss.amount?.currency ?? "")
            addLoss.bind(7, flag: isFirst)
            addLoss.bind(8, (measures[loss.key.item] ?? .piece).units(in: loss.quantity))
            addLoss.bind(9, loss.quantity)
            addLoss.bind(10, loss.amount?.amount ?? 0)
            try addLoss.run()
        }
    }

    /// Returns why a level last came to have more promised than it has.
    func shortageCause(at key: LevelKey) throws(DatabaseError) -> LostSales.Cause? {
        try getCause.bind(values: key.rawValue).first { $0.text(0) }.flatMap(LostSales.Cause.init)
    }

    private func noteTrouble(
        _ movement: Movement,
        in row: JournalRow,
        isSale: Bool
    ) throws(DatabaseError) {
        let key = movement.key.rawValue
        if row.kind == .reportMissing, movement.unavailable > 0 {
            try addMissing.bind(values: key, movement.unavailable).run()
        } else if movement.unavailable < 0 || row.kind == .count {
            // A count ends the doubt even about the units that it finds damaged.
            let found = row.kind == .count ? Quantity.max : -movement.unavailable
            try removeMissing.bind(values: key, found).run()
        }
        guard movement.after.unfilled > movement.before.unfilled else { return }
        let cause: LostSales.Cause =
            switch row.kind {
            case .bookPaidOrder, .reviseOrder: .anotherChannel
            // Only a backorder is promised without stock.
            case _ where movement.reserved > 0: .soldOut
            case .shipTransfer: .beyondAllotment
            default: isSale ? .beyondAllotment : .missingUnit
            }
        try setCause.bind(values: key, cause.rawValue).run()
    }

    /// Divides the units that a request lacked among the causes for which the ledger's other units weren't offered.
    private mutating func refusal(
        _ shortage: Shortage,
        in row: JournalRow
    ) throws(DatabaseError) -> [Loss] {
        guard let key = try ledger.levelKey(of: shortage) else { return [] }
        let offered = max(0, shortage.available)
        let shelves = try shelves(for: key)
        // A till's customer competes with online orders for reserved units, and a cart only with its own kind.
        let there = row.kind == .reserve ? shelves.unreserved : shelves.usable
        let parts: [(LostSales.Cause, Quantity)] =
            shortage.requested <= offered
            ? [(.soldOut, shortage.lacking)]
            : [
                (.outage, shortage.unreachable),
                (.anotherChannel, there - offered - shortage.unreachable),
                (.missingUnit, shelves.missing), (.soldOut, shortage.lacking),
            ]
        var rest = shortage.lacking
        return parts.compactMap { cause, units in
            let part = min(rest, units)
            guard part > 0 else { return nil }
            rest -= part
            return Loss(key: key, cause: cause, outcome: .refused, quantity: part)
        }
    }

    private mutating func shelves(for key: LevelKey) throws(DatabaseError) -> Shelves {
        let isChain = key.location == .unnamed
        if isChain, let known = chainStock[key.item] { return known }
        var sum = Shelves()
        for location in isChain ? stores.stores.map(\.key) : [key.location] {
            let level = LevelKey(location: location, item: key.item)
            _ = try getShelf.bind(values: level.rawValue).first { row in
                sum.usable.add(row.integer(0))
                sum.unreserved.add(row.integer(1))
                sum.missing.add(row.integer(2))
            }
        }
        if isChain { chainStock[key.item] = sum }
        return sum
    }
}

extension StockLevel {
    /// The promised units that the level doesn't have.
    var unfilled: Quantity { max(0, reserved - max(0, onHand - unavailable)) }
}

extension Shortage {
    /// The quantity that was missing; if the ledger was to choose one location, several together may have had enough.
    var lacking: Quantity {
        let lacking = requested - max(0, available)
        return lacking > 0 ? lacking : requested
    }
}
