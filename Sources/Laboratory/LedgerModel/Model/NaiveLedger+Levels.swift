import Ledger

/// The model's stock levels, and the checks that most commands make on their lines.
extension NaiveLedger {
    /// The units of one level that a command names, however many lines name it.
    typealias Sum = (pair: Pair, units: Quantity)

    /// Computes every level, without its version.
    private func computeLevels() -> [Pair: StockLevel] {
        var levels = shelves
        for id in openReservations {
            guard let reservation = reservations[id] else { continue }
            for line in reservation.linesWithBacking {
                if reservation.owner.kind == .store {
                    levels[line.pair, default: StockLevel()].allotted += line.quantity
                } else {
                    levels[line.pair, default: StockLevel()].reserved += line.quantity
                }
            }
        }
        for (pair, allotment) in allotments {
            levels[pair, default: StockLevel()].allotted += allotment.allotted
        }
        for transfer in transfers.values where transfer.state == .inTransit {
            for line in transfer.lines {
                levels[Pair(line.sku, transfer.to), default: StockLevel()].incoming +=
                    line.inTransit
            }
        }
        for order in purchaseOrders where order.isExpected {
            for line in order.lines {
                levels[Pair(line.sku, order.location), default: StockLevel()].incoming += line.open
            }
        }
        return levels
    }

    /// The levels that differ from the booked ones, each with its next version.
    private var changedLevels: [Pair: StockLevel] {
        var changed = computeLevels()
        for pair in booked.keys where changed[pair] == nil { changed[pair] = StockLevel() }
        for (pair, var level) in changed {
            let old = booked[pair] ?? StockLevel()
            level.version = old.version
            let isSame = level == old
            level.version += 1
            changed[pair] = isSame ? nil : level
        }
        return changed
    }

    /// Returns a level in the middle of a change.
    func level(_ pair: Pair) -> StockLevel {
        changedLevels[pair] ?? booked[pair] ?? StockLevel()
    }

    func views(_ pairs: [Pair]) -> [LevelView] {
        let changed = changedLevels
        return pairs.map {
            let level = changed[$0] ?? booked[$0] ?? StockLevel()
            return LevelView(sku: $0.sku, location: $0.location, level: level)
        }
    }

    /// Ends what the journal records as one row: each changed level gets its version, and its conflicts are updated.
    ///
    /// The levels in `touched` get a new version even if their numbers are the same as before.
    @discardableResult
    mutating func finishChange(
        touching touched: [Pair] = [],
        cause: FactMark? = nil,
        isTrade: Bool = true
    ) -> [Pair] {
        let changed = changedLevels.sorted { $0.key < $1.key }
        for (pair, level) in changed {
            booked[pair] = level
            updateStockConflicts(at: pair, cause: cause)
        }
        for pair in touched where !changed.contains(where: { $0.key == pair }) {
            booked[pair, default: StockLevel()].version += 1
        }
        for pair in changed.map(\.key) + touched {
            var history = histories[pair] ?? LevelHistory(start: time)
            if isTrade { history.lastTrade = (time, booked[pair]?.version ?? 0) }
            histories[pair] = history
        }
        return changed.map(\.key)
    }

    func onHand(_ pair: Pair) -> Quantity { shelves[pair]?.onHand ?? 0 }

    func unavailable(_ pair: Pair) -> Quantity { shelves[pair]?.unavailable ?? 0 }

    /// Changes the unavailable units, of which the missing ones are the first to go.
    mutating func addUnavailable(_ units: Quantity, at pair: Pair) {
        if units < 0 { missing[pair] = max(0, missing[pair, default: 0] + units) }
        shelves[pair, default: StockLevel()].unavailable += units
    }

    /// Adds up the lines of each level, in the order of their first appearance.
    func sums(_ lines: [StockLine]) -> [Sum] {
        var table = Table<Pair, Sum>()
        for line in lines {
            table[line.pair] = (line.pair, (table[line.pair]?.units ?? 0) + line.quantity)
        }
        return table.values
    }

    /// Adds up the lines of each level, with those of a document's `pairs` first and in its order.
    func sums(_ lines: [StockLine], inOrderOf pairs: [Pair]) -> [Sum] {
        let all = sums(lines)
        return pairs.compactMap { pair in all.first { $0.pair == pair } }
            + all.filter { !pairs.contains($0.pair) }
    }

    // MARK: - Checks

    /// The states of an item and of a location that a command accepts.
    enum Use {
        /// Accepts any state.
        case record
        /// Needs an active item, and a location that isn't closed.
        case take
        /// Needs an active item and an active location.
        case add
    }

    func require(_ pairs: [Pair], to use: Use) throws(Refused) {
        for pair in pairs {
            let id = pair.location
            let location = try require(locations[id], else: .locationNotFound(id))
            let item = try require(items[pair.sku], else: .itemNotFound(pair.sku))
            guard use != .record, booking == nil else { continue }
            let isOpen = location.state == .active || location.state == .draining && use == .take
            try require(isOpen, else: .locationClosed(id))
            try require(item.state == .active, else: .itemArchived(pair.sku))
        }
    }

    /// Refuses with every sum that exceeds its level's `limit` plus its `allowance`.
    func require(
        _ sums: [Sum],
        atMost limit: (Pair) -> Quantity,
        plus allowance: (Pair) -> Quantity = { _ in 0 },
        else refusal: ([Shortage]) -> Refusal
    ) throws(Refused) {
        let shortages = sums.filter { $0.units > limit($0.pair) + allowance($0.pair) }.map {
            Shortage(
                sku: $0.pair.sku,
                location: $0.pair.location,
                requested: $0.units,
                available: limit($0.pair)
            )
        }
        try require(shortages.isEmpty, else: refusal(shortages))
    }

    /// Refuses to take more than is available, unless the goods have left already.
    func requireStock(_ sums: [Sum], allowingBackorders: Bool) throws(Refused) {
        guard booking == nil else { return }
        try require(
            sums,
            atMost: { level($0).free },
            plus: { allowingBackorders ? level($0).backorderLimit : 0 },
            else: Refusal.insufficientStock
        )
    }
}

extension StockLevel {
    /// The model's own sum of the units that are neither promised nor unavailable.
    var free: Quantity { onHand - reserved - allotted - unavailable }

    /// The units that are promised beyond the stock and the backorder limit.
    var overpromised: Quantity { max(0, -(free + backorderLimit)) }
}

extension StockLine {
    var pair: NaiveLedger.Pair { .init(sku, location) }
}

extension ReservationLine {
    var pair: NaiveLedger.Pair { .init(sku, location) }
}

extension [ItemLine] {
    func at(_ location: LocationID) -> [StockLine] {
        map { StockLine(sku: $0.sku, location: location, quantity: $0.quantity) }
    }
}
