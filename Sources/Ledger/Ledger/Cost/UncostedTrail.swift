/// Where the units of a delivery that came without a cost have gone, as the item's journal rows show it.
///
/// The ledger stores nothing about uncosted units. As with costed ones, each movement takes the same fraction of every
/// delivery among them.
struct UncostedTrail {
    enum Place: Hashable {
        case onHand
        case inTransit(TransferID)
        /// The units travel with an order, and arrive within the same row.
        case carried
        case sold
        case lost
        /// The units went back to a supplier in a return that names no delivery.
        case returned
    }

    /// The uncosted units at one place of one level.
    struct Pool {
        let key: LevelKey
        let place: Place
        /// The units that came from the delivery.
        var own = 0.0
        var all = 0.0
        /// The first and the last row that sold such units, or took them back.
        var rows: ClosedRange<UInt64>?
    }

    private struct Name: Hashable {
        let key: LevelKey
        let place: Place
    }

    private let delivery: CostCorrection
    private let home: LevelKey
    private var indices: [Name: Int] = [:]
    private(set) var pools: [Pool] = []
    /// Whether the rows show the arrival of all units.
    private(set) var isComplete = true

    /// Follows `units` of a delivery to `home` through rows, which are sorted oldest first.
    init(of units: Quantity, from delivery: CostCorrection, to home: LevelKey, _ rows: [JournalRow])
    {
        (self.delivery, self.home) = (delivery, home)
        let seen = rows.filter(delivery.owns).reduce(0) { $0 + $1.uncosted(at: home).change }
        isComplete = seen >= units
        put(Double(max(0, units - seen)), of: 0, home, .onHand)
        for row in rows {
            let moves = row.movements.filter { $0.key.item == home.item }
            for move in moves.filter({ $0.onHand < 0 }) + moves.filter({ $0.onHand >= 0 }) {
                follow(move, in: row)
            }
        }
        // An invoice may price fewer units than came.
        let found = pools.reduce(0) { $0 + $1.own }
        guard found > 0 else {
            put(Double(units), of: 0, home, .sold)
            return
        }
        for index in pools.indices { pools[index].own *= Double(units) / found }
    }

    private mutating func follow(_ move: Movement, in row: JournalRow) {
        let (before, change) = row.uncosted(at: move.key)
        let shelf = index(move.key, .onHand)
        pools[shelf].all = Double(max(0, before))
        if change < 0 {
            leave(-change, from: shelf, in: row)
        } else if change > 0 {
            let own = arrive(change, at: move.key, in: row)
            // Units that make up for negative stock were sold before their delivery was booked.
            let gone = own * Double(min(change, max(0, -before))) / Double(change)
            put(gone, of: 0, move.key, .sold)
            pools[shelf].own += own - gone
        }
        guard row.kind == .receiveTransfer, let transfer = row.transfer else { return }
        let costed = -(row.values.first { $0.key == move.key }?.flow.units ?? 0)
        let lost = max(0, -move.incoming - move.onHand - costed)
        let own = take(lost, from: index(move.key, .inTransit(transfer.id)))
        put(own, of: lost, move.key, .lost)
    }

    private mutating func leave(_ units: Quantity, from shelf: Int, in row: JournalRow) {
        let key = pools[shelf].key
        switch row.valueFlow {
        case .purchase where key == home && delivery.owns(row):
            pools[shelf].own = max(0, pools[shelf].own - Double(units))
        case .purchase:
            guard row.reason == .supplierReturn, row.purchaseOrder == nil else { return }
            put(take(units, from: shelf), of: units, key, .returned)
        case .transfer:
            let (destination, place) = transit(of: row)
            put(take(units, from: shelf), of: units, destination, place)
        case .sale:
            let own = take(units, from: shelf)
            put(own, of: units, key, .sold)
            // A later delivery may make up for a sale beyond the stock.
            if own > 0 || units > row.uncosted(at: key).before { note(row, in: index(key, .sold)) }
        default: put(take(units, from: shelf), of: units, key, .lost)
        }
    }

    /// Returns how many of the units that arrive at a level are the delivery's.
    private mutating func arrive(_ units: Quantity, at key: LevelKey, in row: JournalRow) -> Double
    {
        switch row.valueFlow {
        case .purchase: return key == home && delivery.owns(row) ? Double(units) : 0
        case .transfer, .lossInTransit:
            let (destination, place) = transit(of: row)
            return take(units, from: index(destination, place))
        case .customerReturn:
            let sellers = pools.indices.filter { pools[$0].place == .sold && pools[$0].all > 0 }
            guard let seller = sellers.first(where: { pools[$0].key == key }) ?? sellers.first
            else { return 0 }
            if pools[seller].rows != nil { note(row, in: seller) }
            return take(units, from: seller)
        default: return take(units, from: index(key, .lost))
        }
    }

    /// Returns the pool of the goods that a row's transfer or order carries; those in transit belong to their destination.
    private func transit(of row: JournalRow) -> (LevelKey, Place) {
        guard let transfer = row.transfer,
            let arrival = row.movements.first(where: {
                $0.key.item == home.item && $0.incoming != 0
            })
        else { return (home, .carried) }
        return (arrival.key, .inTransit(transfer.id))
    }

    private mutating func index(_ key: LevelKey, _ place: Place) -> Int {
        if let index = indices[Name(key: key, place: place)] { return index }
        indices[Name(key: key, place: place)] = pools.count
        pools.append(Pool(key: key, place: place))
        return pools.count - 1
    }

    private mutating func put(_ own: Double, of all: Quantity, _ key: LevelKey, _ place: Place) {
        let index = index(key, place)
        pools[index].own += own
        pools[index].all += Double(all)
    }

    /// Removes units from a pool, and returns how many of them are the delivery's.
    private mutating func take(_ units: Quantity, from index: Int) -> Double {
        let pool = pools[index]
        let own = min(pool.own, Double(units) * (pool.own < pool.all ? pool.own / pool.all : 1))
        pools[index].own -= own
        pools[index].all = max(0, pool.all - Double(units))
        return own
    }

    private mutating func note(_ row: JournalRow, in index: Int) {
        let first = pools[index].rows?.lowerBound ?? row.sequence
        pools[index].rows = first...row.sequence
    }
}

extension JournalRow {
    /// Returns the uncosted units of a level that the row moves: those before the row, and their change.
    package func uncosted(at key: LevelKey) -> (before: Quantity, change: Quantity) {
        guard let move = movements.first(where: { $0.key == key }) else { return (0, 0) }
        guard let value = values.first(where: { $0.key == key }) else {
            return (move.onHandBefore, move.onHand)
        }
        let costed = value.after.units - value.before.units
        return (move.onHandBefore - value.before.units, move.onHand - costed)
    }
}

extension CostCorrection {
    /// Whether a row brought the delivery's units, or reversed them.
    fileprivate func owns(_ row: JournalRow) -> Bool {
        if let order = row.purchaseOrder { return origin.source == .order(order.id) }
        guard row.kind == .reverseDelivery else { return entries.contains(row.sequence) }
        return entries.contains { entry in
            [Reference.reversal, .supplierReturn].contains { $0.naming(entry) == row.reason }
        }
    }
}

extension LedgerRows {
    /// The maximum number of a level's journal rows through which uncosted units are followed.
    private static var trailRowsMax: Int { 1_024 }

    /// Follows uncosted units from their delivery to `home`, through every level that they may have reached.
    mutating func trail(
        of units: Quantity,
        from delivery: CostCorrection,
        to home: LevelKey
    ) throws(Failure) -> UncostedTrail {
        var ordered = LogTime(microseconds: 0)
        if case .order(let id) = delivery.origin.source, delivery.entries.isEmpty {
            ordered = try purchaseOrder(id)?.created ?? ordered
        }
        let first = delivery.entries.min() ?? 0
        var levels = [home]
        var known: Set = [home]
        var rows: [UInt64: JournalRow] = [:]
        while let key = levels.popLast() {
            for row in try recentRows(at: key, { $0.sequence >= first && $0.logTime >= ordered }) {
                rows[row.sequence] = row
                guard row.valueFlow == .transfer, row.uncosted(at: key).change < 0 else { continue }
                for move in row.movements where move.key.item == key.item {
                    if known.insert(move.key).inserted { levels.append(move.key) }
                }
            }
        }
        let sorted = rows.values.sorted { $0.sequence < $1.sequence }
        return UncostedTrail(of: units, from: delivery, to: home, sorted)
    }

    /// Returns a level's recent rows, and those before them that left it with negative uncosted stock.
    private mutating func recentRows(
        at key: LevelKey,
        _ isRecent: (JournalRow) -> Bool
    ) throws(Failure) -> ArraySlice<JournalRow> {
        // Nodes differ in which rows they still have from before the horizon.
        let horizon = try retention().horizon
        var limit = 4
        while true {
            let rows = try journalRows(moving: key, limit: limit).prefix { row in
                let (before, change) = row.uncosted(at: key)
                return row.logTime >= horizon && (isRecent(row) || before + change < 0)
            }
            if rows.count < limit || limit >= Self.trailRowsMax { return rows }
            limit *= 4
        }
    }
}
