/// The rules that create, edit and end purchase orders.
///
/// Each rule edits a copy of the order, and `save` derives everything else from the difference.
extension LedgerRules {
    static func createPurchaseOrder<State: LedgerRows>(
        _ command: CreatePurchaseOrder,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let found = try state.supplier(.supplier(command.supplier)) else {
            return .refused(.supplierNotFound(command.supplier))
        }
        var order = try draft(from: found.supplier, to: command.location, &state)
        if let refusal = try setLines(command.lines, of: &order, found.number, origin, &state) {
            return .refused(refusal)
        }
        order.expected = command.expected
        order.note = command.note
        if command.isPlaced {
            order.place(with: found.supplier, on: command.day(of: state.header.logTime))
        }
        return try save(order, replacing: nil, origin, &state, &pending, &changes)
    }

    static func updatePurchaseOrder<State: LedgerRows>(
        _ command: UpdatePurchaseOrder,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let before = try state.purchaseOrder(command.order) else {
            return .refused(.purchaseOrderNotFound(command.order))
        }
        if let expected = command.expectedVersion, expected != before.version {
            return .refused(.versionMismatch(current: before.version))
        }
        guard before.allows(command, origin) else {
            return .refused(.purchaseOrderState(before.id, before.state))
        }
        guard let found = try state.supplier(.supplier(before.supplier)) else {
            preconditionFailure("suppliers are never deleted")
        }
        var order = before
        if let lines = command.lines,
            let refusal = try setLines(
                lines,
                of: &order,
                adding: command.action == .reopen,
                found.number,
                origin,
                &state
            )
        {
            return .refused(refusal)
        }
        order.expected = command.expected ?? order.expected
        order.note = command.note ?? order.note
        switch command.action {
        case .place?: order.place(with: found.supplier, on: command.day(of: state.header.logTime))
        case .close?, .cancel?: order.end()
        case .reopen?:
            if command.lines == nil { order.expectMissingUnits() }
            guard order.lines.contains(where: { $0.open > 0 }) else {
                return .refused(
                    .malformed(
                        "lines",
                        "must say what to expect, because all of \(order.id) has arrived"
                    )
                )
            }
            if command.expected == nil, !before.isExpected { order.expected = nil }
            order.place(with: found.supplier, on: command.day(of: state.header.logTime))
        case nil: break
        }
        return try save(order, replacing: before, origin, &state, &pending, &changes)
    }

    /// Returns an empty draft with the next number, which is used up only when the draft is saved.
    static func draft<State: LedgerRows>(
        from supplier: Supplier,
        to location: LocationID,
        _ state: inout State
    ) throws(State.Failure) -> PurchaseOrder {
        var order = PurchaseOrder(
            id: PurchaseOrderID(number: try state.nextNumber(of: .purchaseOrder)),
            supplier: supplier.id,
            supplierName: supplier.name,
            location: location,
            currency: supplier.currency,
            created: state.header.logTime
        )
        order.tolerance = supplier.tolerance
        return order
    }

    /// Replaces the order's lines, or with `adding`, expects their quantities.
    private static func setLines<State: LedgerRows>(
        _ lines: [PurchaseLine],
        of order: inout PurchaseOrder,
        adding: Bool = false,
        _ supplier: UInt32,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        let named = lines.map { StockLine(sku: $0.sku, location: order.location, quantity: 0) }
        let merged: [MergedLine]
        // Of a placed order, `save` checks only the lines that bring more than before.
        switch try resolve(named, to: order.state == .draft ? .bring : .record, &state) {
        case .refused(let refusal): return refusal
        case .merged(let found): merged = found
        }
        guard merged.count == lines.count else {
            return .malformed("lines", "must not name an item twice")
        }
        if order.state == .draft {
            // A line whose cost is stated again may keep the fraction of that cost.
            let former = Dictionary(order.lines.map { ($0.sku, $0) }) { first, _ in first }
            order.lines = lines.map { line in
                let isKept = line.cost != nil && origin.featureVersion >= .fourthRelease
                return (isKept ? former[line.sku] : nil)
                    ?? PurchaseOrderLine(sku: line.sku, ordered: 0)
            }
        }
        let indices = order.lineIndices(of: lines.map(\.sku))
        for (number, (line, index)) in zip(lines, indices).enumerated() {
            let old = order.lines[index]
            if adding {
                order.lines[index].expect(line.quantity)
                guard old.ordered == 0, old.arrived == 0, old.invoiced == 0 else {
                    if order.lines[index].reprice(like: line) { continue }
                    return .malformed(
                        "lines[\(number)].cost",
                        "differs from that of the units that arrived; leave it out, correct their cost, or create another order"
                    )
                }
            }
            guard line.quantity >= min(old.arrived, old.ordered) else {
                let arrived = state.measure(of: line.sku).label(old.arrived)
                return .malformed(
                    "lines[\(number)].quantity",
                    "must not be less than the \(arrived) that arrived; reverse the delivery first"
                )
            }
            let listed = try state.supplierItems(supplier, merged[number].key.item).first
            order.lines[index].order(line.quantity)
            if line.cost != nil {
                // An editor sends the rounded total of each line that it hasn't changed.
                if line.cost != order.lines[index].cost { order.lines[index].cost = line.cost }
            } else if origin.featureVersion < .fourthRelease {
                order.lines[index].cost = listed?.wholeCost(of: line.quantity)
            } else if order.lines[index].cost == nil, let listed, let exact = listed.exactPackCost {
                order.lines[index].price(at: exact, per: listed.packSize)
            }
        }
        for index in Set(order.lines.indices).subtracting(indices).sorted() where !adding {
            order.lines[index].order(min(order.lines[index].arrived, order.lines[index].ordered))
        }
        guard order.lines.count > LedgerLimits.linesMax else { return nil }
        return .malformed(
            "lines",
            "must be at most \(LedgerLimits.linesMax) with those that the order has had"
        )
    }

    /// Stores an order, and updates `incoming`, the expected dates and the list of open orders to match it.
    ///
    /// It also books the change in the cost of the goods that have arrived; `costs` is nil if the caller has not changed
    /// them. The order's items and location must exist. Nothing is written if the outcome is a refusal.
    static func save<State: LedgerRows>(
        _ edited: PurchaseOrder,
        replacing before: PurchaseOrder?,
        costs: OrderCosts? = nil,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let isPriced = origin.featureVersion >= .fourthRelease
        if before == nil || isPriced && !pending.isFact && edited.needsCurrency(since: before),
            let refusal = try refusal(ofCostIn: edited.currency, field: "supplier.currency", &state)
        {
            return .refused(refusal)
        }
        var order = edited
        order.settleState()
        order.version += 1
        var dated: [(key: LevelKey, date: CalendarDate?)] = []
        for (index, line) in order.lines.enumerated() {
            if isPriced, before?.state != .draft, let old = before?.line(at: index),
                old.measure != state.measure(of: line.sku)
            {
                return .refused(
                    .malformed("order", "counts \(line.sku) in a unit that the item no longer has")
                )
            }
            order.lines[index].measure = state.measure(of: line.sku)
            let (old, new) = (before?.incoming(ofLine: index) ?? 0, order.incoming(line))
            guard old != new || new > 0 && order.expected != before?.expected else { continue }
            let key = try levelKey(line.sku, order.location, &state)
            let level = MergedLine(sku: line.sku, location: order.location, key: key, quantity: 0)
            if new > old, let refusal = try unusable(level, to: .bring, &state) {
                return .refused(refusal)
            }
            guard pending.add(new - old, to: .incoming, try pending.slot(of: key, &state)) else {
                return .refused(.quantityOverflow(line.sku, order.location))
            }
            dated.append((key, new > 0 ? order.expected : nil))
        }
        guard let location = try state.locationKey(order.location) else {
            preconditionFailure("locations are never deleted")
        }
        if isPriced {
            let costs = try price(&order, since: before, costs, &state, &pending)
            // An empty record still says that the order's invoices are not those of release 0.3.0.
            let isNeeded = costs != OrderCosts() || !order.invoices.isEmpty
            try state.setPurchasing(isNeeded ? .orderCosts(costs) : nil, key: .orderCosts(order.id))
            if order.lines.contains(where: { $0.cost != nil || $0.invoiced > 0 })
                || !costs.assumptions.isEmpty,
                try state.costCurrency() ?? order.currency == order.currency
            {
                try fixCostCurrency(order.currency, &state)
            }
            order.lines.removeAll { $0.ordered == 0 && $0.surplus == 0 && $0.invoiced == 0 }
        }
        if before == nil { try state.takeNumber(of: .purchaseOrder) }
        try state.setPurchasing(.order(order), key: .purchaseOrder(order.id))
        try state.setPurchasing(
            order.isOpen ? .openOrder : nil,
            key: .openPurchaseOrder(order.id, at: location)
        )
        for (key, date) in dated {
            try setDelivery(of: order.id, on: date, at: key, &state)
            // Cached availability includes the date, which can change while the level's quantities don't.
            if order.expected != before?.expected { changes.levels.append(key) }
        }
        return .purchaseOrder(order)
    }

    /// Records the day on which an order should bring units to a level, or that it brings none.
    private static func setDelivery<State: LedgerRows>(
        of order: PurchaseOrderID,
        on date: CalendarDate?,
        at level: LevelKey,
        _ state: inout State
    ) throws(State.Failure) {
        var deliveries: [ExpectedDelivery] = []
        if case .deliveries(let found)? = try state.purchasing(.expectedDeliveries(level)) {
            deliveries = found.filter { $0.order != order }
        }
        if let date {
            let index = deliveries.firstIndex { $0.order > order } ?? deliveries.count
            deliveries.insert(ExpectedDelivery(order: order, date: date), at: index)
        }
        try state.setPurchasing(
            deliveries.isEmpty ? nil : .deliveries(deliveries),
            key: .expectedDeliveries(level)
        )
    }
}
