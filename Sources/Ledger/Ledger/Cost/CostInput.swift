/// A cost that a command's rule has found, which is applied when the command's journal row is appended.
struct CostInput {
    var key: LevelKey
    /// The units that arrive with their cost, or for an opening cost, any number of units with theirs.
    var lot = CostedUnits()
    /// The currency, or nil for a cost that the ledger has recorded or assumed itself.
    var currency: String?
    var revalues = false
    /// The delivery to follow in ``CostSources``, where the entry 0 is the row itself; nil in older feature versions.
    var source: CostSource?
    /// The change of an earlier delivery, which takes the place of `lot`.
    var correction: CostCorrection?
}

extension PendingLevels {
    /// Records the total cost of units that the command adds to a level's stock on hand, and that no correction follows.
    mutating func purchase(_ units: Quantity, at key: LevelKey, costing cost: Money) {
        guard units > 0 else { return }
        let lot = CostedUnits(units: units, amount: cost.amount)
        costs.append(CostInput(key: key, lot: lot, currency: cost.currency))
    }

    /// Records the costed ones among the units that a delivery brings.
    mutating func deliver(
        _ lot: CostedUnits,
        from source: CostSource,
        to key: LevelKey,
        currency: String?
    ) {
        costs.append(
            CostInput(key: key, lot: lot, currency: lot.units > 0 ? currency : nil, source: source)
        )
    }

    /// Records that the units which a delivery brought to a level have another cost now, or are fewer.
    ///
    /// `adopted` has the deliveries without an order whose units an order has just taken over.
    mutating func correct(
        _ source: CostSource,
        at key: LevelKey,
        from before: CostedUnits,
        to after: CostedUnits,
        adopted: [UInt64] = []
    ) {
        let origin = CostOrigin(source: source, location: key.location)
        var correction = CostCorrection(origin: origin, before: before, after: after)
        correction.entries = if case .entry(let entry) = source { [entry] } else { adopted }
        costs.append(CostInput(key: key, correction: correction))
    }
}
