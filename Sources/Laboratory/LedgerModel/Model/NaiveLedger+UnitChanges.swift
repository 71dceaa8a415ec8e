import Ledger

/// The model's rules for changing the unit of an item that has only opening stock.
extension NaiveLedger {
    /// What a change of unit needs to know of a level's past.
    struct LevelHistory {
        let start: LogTime
        /// The time and the resulting version of the last change that belongs to a sale or a document.
        var lastTrade: (time: LogTime, version: UInt64)?
    }

    mutating func changeUnit(_ command: ChangeUnit) throws(Refused) -> Outcome {
        let sku = command.sku
        var item = try require(items[sku], else: .itemNotFound(sku))
        try require(version: item.version, toBe: command.expectedVersion)
        try require(command.measure != measure(of: sku), else: .anyMalformed)
        let pairs = locations.keys.map { Pair(sku, $0) }
        func refuse(_ obstacle: UnitObstacle, where applies: (Pair) -> Bool) throws(Refused) {
            guard let pair = pairs.first(where: applies) else { return }
            throw Refused(.unitKept(sku, obstacle, at: pair.location))
        }
        let horizon = retention.horizon
        try refuse(.traded) { pair in
            if awaited.contains(pair) { return true }
            guard let trade = histories[pair]?.lastTrade else { return false }
            return trade.time >= horizon && level(pair).version - trade.version < 1_000
        }
        try refuse(.longHistory) {
            histories[$0]?.start ?? time < horizon || level($0).version > 1_000
        }
        try require(!isInOpenDocument(sku), else: .unitKept(sku, .openDocument, at: nil))
        try refuse(.openDocument) { asked(at: $0) > 0 }
        try refuse(.openConflict) { conflicts[.countConflict(key($0))] != nil }
        try rescale(sku, at: pairs, to: command.measure.decimals)
        try refuse(.storeOffline) {
            !isConnected($0.location) && locations[$0.location]?.state != .closed
        }
        try refuse(.allotted) { level($0).allotted > 0 }
        item.unitChanges.append(
            UnitChange(sequence: row?.sequence ?? 0, formerDecimals: item.decimals)
        )
        (item.unit, item.decimals) = (command.measure.unit, Int32(command.measure.decimals))
        item.version += 1
        items[sku] = item
        finishChange(
            touching: pairs.filter { booked[$0] != nil || valuation.levels[$0] != nil },
            isTrade: false
        )
        return .version(item.version)
    }

    func isInOpenDocument(_ sku: SKU) -> Bool {
        purchaseOrders.contains { $0.isOpen && $0.lines.contains { $0.sku == sku } }
            || transfers.values.contains { $0.isOpen && $0.lines.contains { $0.sku == sku } }
    }

    /// Gives all quantities of an item's levels and packs other decimal places.
    private mutating func rescale(_ sku: SKU, at pairs: [Pair], to new: Int) throws(Refused) {
        let old = decimals(of: sku)
        func fit(
            _ units: inout Quantity,
            at location: LocationID?,
            limit: Quantity = 1_000_000_000
        ) throws(Refused) {
            guard let steps = rescaled(units, from: old, to: new, limit: limit) else {
                throw Refused(.unitKept(sku, .quantityUnfit, at: location))
            }
            units = steps
        }
        for pair in pairs {
            if var shelf = shelves[pair] {
                try fit(&shelf.onHand, at: pair.location, limit: 1_000_000_000_000_000)
                try fit(&shelf.unavailable, at: pair.location, limit: 1_000_000_000_000_000)
                try fit(&shelf.safetyStock, at: pair.location)
                try fit(&shelf.backorderLimit, at: pair.location)
                shelves[pair] = shelf
            }
            if var limits = reorderLimits[pair] {
                try fit(&limits.minimum, at: pair.location)
                try fit(&limits.maximum, at: pair.location)
                reorderLimits[pair] = limits
            }
            rescaleValue(at: pair, from: powerOfTen(old), to: powerOfTen(new))
        }
        for id in suppliers.keys {
            guard var entries = supplierItems[id]?[sku] else { continue }
            for index in entries.indices { try fit(&entries[index].packSize, at: nil) }
            supplierItems[id]?[sku] = entries
            suppliers[id]?.version += 1
        }
        valuation.traces[sku]?.forget()
    }

    private mutating func rescaleValue(at pair: Pair, from old: Quantity, to new: Quantity) {
        guard var level = valuation.levels[pair] else { return }
        level.costed.units = rounded(level.costed.units, times: new, over: old)
        var (units, amount) = (level.average.units * new, level.average.amount * old)
        while units.isMultiple(of: 10), amount.isMultiple(of: 10) {
            (units, amount) = (units / 10, amount / 10)
        }
        level.average = CostedUnits(units: units, amount: amount)
        if level.costed.units == 0 {
            valuation.differences -= level.costed.amount
            level.costed.amount = 0
        }
        valuation.levels[pair] = level
    }
}

/// Returns the same number of whole units with other decimal places, or nil if it doesn't fit them or the limit.
func rescaled(
    _ quantity: Quantity,
    from old: Int,
    to new: Int,
    limit: Quantity = 1_000_000_000
) -> Quantity? {
    let (finer, coarser) = (Int128(powerOfTen(new)), Int128(powerOfTen(old)))
    let (steps, rest) = (Int128(quantity) * finer).quotientAndRemainder(dividingBy: coarser)
    return rest == 0 && abs(steps) <= limit ? Quantity(steps) : nil
}

func powerOfTen(_ exponent: Int) -> Quantity { [1, 10, 100, 1_000, 10_000][exponent] }
