/// The rule that changes the unit of an item that has only opening stock.
///
/// No document may count the item in the old unit, and no agent may have an allotment in it. A fact that still has the
/// old unit is converted when it is booked (`Fact+Renames.swift`).
extension LedgerRules {
    /// The maximum number of a level's journal rows that are checked for trade.
    private static let openingRowsMax = 1_000

    /// An item's stock at one location, and the other quantities that the ledger has about it there.
    private struct ItemLevel {
        let key: LevelKey
        let location: LocationID
        var level: StockLevel
        var limits: ReorderLimits?
    }

    static func changeUnit<State: LedgerRows>(
        _ command: ChangeUnit,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let key = try state.itemKey(command.sku), var item = try state.item(key) else {
            return .refused(.itemNotFound(command.sku))
        }
        if let refusal = staleness(command.expectedVersion, current: item.version) {
            return .refused(refusal)
        }
        guard command.measure != item.measure else {
            return .refused(.malformed("unit", "must differ from the item's unit or decimals"))
        }
        func refuse(_ obstacle: UnitObstacle, at location: LocationID?) -> Outcome {
            .refused(.unitKept(command.sku, obstacle, at: location))
        }
        var levels = try levels(of: key, &state)
        if let (obstacle, location) = try use(of: command.sku, at: levels, &state) {
            return refuse(obstacle, at: location)
        }
        let scale = Rescaling(from: item.measure, to: command.measure)
        for index in levels.indices {
            guard scale.apply(to: &levels[index].level), scale.apply(to: &levels[index].limits)
            else { return refuse(.quantityUnfit, at: levels[index].location) }
        }
        var packs: [(supplier: UInt32, items: [SupplierItem])] = []
        for supplier in try 1..<state.nextNumber(of: .supplier) {
            var items = try state.supplierItems(supplier, key)
            for index in items.indices where !scale.apply(to: &items[index].packSize) {
                return refuse(.quantityUnfit, at: nil)
            }
            if !items.isEmpty { packs.append((supplier, items)) }
        }
        for found in levels where try isOffline(found.key.location, &state) {
            return refuse(.storeOffline, at: found.location)
        }
        if let found = levels.first(where: { $0.level.allotted != 0 }) {
            return refuse(.allotted, at: found.location)
        }

        for found in levels {
            if let limits = found.limits {
                try state.setPurchasing(.reorderLimits(limits), key: .reorderLimits(found.key))
            }
            if found.level.version == 0, try state.levelValue(found.key) == nil { continue }
            pending.rescale(try pending.slot(of: found.key, &state), to: found.level)
        }
        pending.countAllAsChanged()
        for (supplier, items) in packs {
            try state.setPurchasing(.supplierItems(items), key: .supplierItems(supplier, key))
            guard case .supplier(let found)? = try state.purchasing(.supplier(supplier)) else {
                continue
            }
            try raiseVersion(of: (supplier, found), &state)
        }
        let row = state.header.journalSequence + 1
        item.unitChanges.append(UnitChange(sequence: row, formerDecimals: item.decimals))
        item.measure = command.measure
        item.version += 1
        state.setItem(item, key: key)
        changes.items.append(key)
        return .version(item.version)
    }

    /// Returns the levels whose allotments are all that keeps a change of unit from being accepted.
    static func levelsToRecall<State: LedgerRows>(
        after outcome: Outcome,
        _ state: inout State
    ) throws(State.Failure) -> [LevelView] {
        guard case .refused(.unitKept(let sku, .allotted, _)) = outcome,
            let item = try state.itemKey(sku)
        else { return [] }
        var views: [LevelView] = []
        for found in try levels(of: item, &state) where found.level.allotted > 0 {
            guard let (agent, allotment) = try state.agentAllotment(found.key),
                agent.link.isConnected, allotment.open == found.level.allotted
            else { return [] }
            views.append(LevelView(sku: sku, location: found.location, level: found.level))
        }
        return views
    }

    /// Returns the outcome that a refused change of unit would have after a recall, or nil if that wouldn't help.
    static func outcomeAfterRecall<State: LedgerRows>(
        _ outcome: Outcome,
        _ state: inout State
    ) throws(State.Failure) -> Outcome? {
        guard let sku = try levelsToRecall(after: outcome, &state).first?.sku,
            let key = try state.itemKey(sku), let item = try state.item(key)
        else { return nil }
        return .version(item.version + 1)
    }

    private static func levels<State: LedgerRows>(
        of item: ItemKey,
        _ state: inout State
    ) throws(State.Failure) -> [ItemLevel] {
        var levels: [ItemLevel] = []
        for number in stride(from: 1, through: state.header.lastLocationKey, by: 1) {
            let key = LevelKey(location: LocationKey(number), item: item)
            levels.append(
                ItemLevel(
                    key: key,
                    location: try names(of: key, &state).location,
                    level: try state.level(key),
                    limits: try state.reorderPoint(key)
                )
            )
        }
        return levels
    }

    /// Returns the first trade, document or conflict that counts the item in its present unit.
    private static func use<State: LedgerRows>(
        of sku: SKU,
        at levels: [ItemLevel],
        _ state: inout State
    ) throws(State.Failure) -> (UnitObstacle, LocationID?)? {
        let horizon = try state.retention().horizon
        var unexplained: LocationID?
        for found in levels {
            if try state.levelOrders(found.key).wasAwaited { return (.traded, found.location) }
            guard found.level.version > 0 else { continue }
            // Each movement raises a level's version by one. Not every node has the rows before the horizon.
            let limit = min(Int(clamping: found.level.version), openingRowsMax)
            let rows = try state.journalRows(moving: found.key, limit: limit)
                .filter { $0.logTime >= horizon }
            guard rows.allSatisfy(\.isOfOpeningStock) else { return (.traded, found.location) }
            if rows.count < found.level.version { unexplained = unexplained ?? found.location }
        }
        if let unexplained { return (.longHistory, unexplained) }
        if try isInOpenDocument(sku, &state) { return (.openDocument, nil) }
        for found in levels where try state.levelOrders(found.key).requested > 0 {
            return (.openDocument, found.location)
        }
        for found in levels where try state.storeRecord(.countConflict(found.key)) != nil {
            return (.openConflict, found.location)
        }
        return nil
    }
}

/// Converts quantities to the same number of whole units in other steps; each method returns false if one doesn't fit.
private struct Rescaling {
    let from: Measure
    let to: Measure

    func apply(to quantity: inout Quantity, limit: Quantity = LedgerLimits.quantityMax) -> Bool {
        guard let steps = to.steps(quantity, withDecimals: from.decimals),
            steps.magnitude <= limit.magnitude
        else { return false }
        quantity = steps
        return true
    }

    func apply(to level: inout StockLevel) -> Bool {
        apply(to: &level.onHand, limit: LedgerLimits.bucketMax)
            && apply(to: &level.unavailable, limit: LedgerLimits.bucketMax)
            && apply(to: &level.safetyStock) && apply(to: &level.backorderLimit)
    }

    func apply(to limits: inout ReorderLimits?) -> Bool {
        guard var scaled = limits else { return true }
        defer { limits = scaled }
        return apply(to: &scaled.minimum) && apply(to: &scaled.maximum)
    }
}

extension JournalRow {
    /// Whether the row's movements belong to no sale, order, transfer or purchase order.
    fileprivate var isOfOpeningStock: Bool {
        switch kind {
        case .adjust: !isTillTrade && !isSourceReturn && reason != .unmatchedFact
        case .reverseDelivery: purchaseOrder == nil
        case .receive, .count, .markUnavailable, .writeOff, .setStockPolicy, .grantAllotment,
            .returnAllotment, .revokeAllotment, .resolveConflict, .changeUnit:
            true
        default: false
        }
    }
}
