/// The rules that create, edit and end purchase orders.
///
/// Each rule edits a copy of the order, and ``save(_:replacing:_:_:_:)`` derives everything else from the difference.
extension LedgerRules {
    static func createPurchaseOrder<State: LedgerRows>(
        _ command: CreatePurchaseOrder,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let found = try state.supplier(.supplier(command.supplier)) else {
            return .refused(.supplierNotFound(command.supplier))
        }
        var order = try draft(from: found.supplier, to: command.location, &state)
        if let refusal = try setLines(command.lines, of: &order, found.number, &state) {
            return .refused(refusal)
        }
        order.expected = command.expected
        order.note = command.note
        if command.isPlaced {
            order.place(with: found.supplier, on: command.day(of: state.header.logTime))
        }
        return try save(order, replacing: nil, &state, &pending, &changes)
    }

    static func updatePurchaseOrder<State: LedgerRows>(
        _ command: UpdatePurchaseOrder,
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
        guard before.allows(command) else {
            return .refused(.purchaseOrderState(before.id, before.state))
        }
        guard let found = try state.supplier(.supplier(before.supplier)) else {
            preconditionFailure("suppliers are never deleted")
        }
        var order = before
        if let lines = command.lines,
            let refusal = try setLines(lines, of: &order, found.number, &state)
        {
            return .refused(refusal)
        }
        order.expected = command.expected ?? order.expected
        order.note = command.note ?? order.note
        switch command.action {
        case .place?: order.place(with: found.supplier, on: command.day(of: state.header.logTime))
        case .close?, .cancel?: order.end()
        case nil: break
        }
        return try save(order, replacing: before, &state, &pending, &changes)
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

    private static func setLines<State: LedgerRows>(
        _ lines: [PurchaseLine],
        of order: inout PurchaseOrder,
        _ supplier: UInt32,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        let named = lines.map { StockLine(sku: $0.sku, location: order.location, quantity: 0) }
        let merged: [MergedLine]
        switch try resolve(named, to: .bring, &state) {
        case .refused(let refusal): return refusal
        case .merged(let found): merged = found
        }
        order.lines = []
        for (line, level) in zip(lines, merged) {
            let listed = try state.supplierItems(supplier, level.key.item).first
            let cost = line.cost ?? listed?.cost(of: line.quantity)
            order.lines.append(PurchaseOrderLine(sku: line.sku, ordered: line.quantity, cost: cost))
        }
        return nil
    }

    /// Stores an order, and updates `incoming`, the expected dates and the list of open orders to match it.
    ///
    /// The order's items and location must exist. Nothing is written if the outcome is a refusal.
    static func save<State: LedgerRows>(
        _ edited: PurchaseOrder,
        replacing before: PurchaseOrder?,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        if before == nil,
            let refusal = try refusal(ofCostIn: edited.currency, field: "supplier.currency", &state)
        {
            return .refused(refusal)
        }
        var order = edited
        order.settleState()
        order.version += 1
        var dated: [(key: LevelKey, date: CalendarDate?)] = []
        for (index, line) in order.lines.enumerated() {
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

extension PurchaseOrder {
    fileprivate func allows(_ command: UpdatePurchaseOrder) -> Bool {
        guard command.lines == nil || state == .draft else { return false }
        switch command.action {
        case .place?: return state == .draft
        case .close?: return isExpected
        case .cancel?: return state == .draft || state == .ordered
        case nil: return isOpen
        }
    }

    /// Returns the incoming units of a line of a later version; once an order is placed, its lines keep their indices.
    fileprivate func incoming(ofLine index: Int) -> Quantity {
        index < lines.count ? incoming(lines[index]) : 0
    }

    mutating func place(with supplier: Supplier, on day: CalendarDate) {
        state = .ordered
        expected = expected ?? day.adding(days: supplier.leadDays)
    }

    /// Cancels all open units.
    mutating func end() {
        for index in lines.indices { lines[index].cancelled += lines[index].open }
        state = .cancelled
    }

    /// Derives the state of an order that is not a draft from its lines.
    mutating func settleState() {
        guard state != .draft else { return }
        let hasArrivals = lines.contains { $0.arrived > 0 }
        if lines.contains(where: { $0.open > 0 }) {
            state = hasArrivals ? .partlyReceived : .ordered
        } else {
            state = hasArrivals ? .closed : .cancelled
        }
    }

    /// Returns the index of each item's line, and appends a line that orders nothing for an item without one.
    mutating func lineIndices(of skus: [SKU]) -> [Int] {
        var indices = Dictionary(zip(lines.map(\.sku), 0...)) { first, _ in first }
        return skus.map { sku in
            if let index = indices[sku] { return index }
            indices[sku] = lines.count
            lines.append(PurchaseOrderLine(sku: sku, ordered: 0))
            return lines.count - 1
        }
    }
}
