/// The rule that books deliveries against purchase orders.
extension LedgerRules {
    /// Books a delivery; a fact is booked even beyond the tolerance or after the order has ended, with a conflict.
    static func receivePurchase<State: LedgerRows>(
        _ command: ReceivePurchase,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let before = try state.purchaseOrder(command.order),
            before.location == command.location
        else { return .refused(.purchaseOrderNotFound(command.order)) }
        if !before.isExpected {
            let refusal = Refusal.purchaseOrderState(before.id, before.state)
            guard pending.isFact, before.state != .draft else {
                return .refused(refusal)
            }
            pending.mismatch = refusal.reason
        }
        var order = before
        for arrival in order.receive(command) {
            let (line, units) = (arrival.line, arrival.units)
            guard try state.itemKey(line.sku) != nil else {
                return .refused(.itemNotFound(line.sku))
            }
            let key = try levelKey(line.sku, order.location, &state)
            let level = MergedLine(
                sku: line.sku,
                location: order.location,
                key: key,
                quantity: units
            )
            if let refusal = try unusable(level, to: pending.purpose(.correct), &state) {
                return .refused(refusal)
            }
            if units > arrival.allowed {
                let refusal = Refusal.exceedsOrdered(
                    line.sku,
                    allowed: arrival.allowed,
                    state.measure(of: line.sku)
                )
                guard pending.isFact, arrival.index < LedgerLimits.linesMax else {
                    return .refused(refusal)
                }
                pending.mismatch = pending.mismatch ?? refusal.reason
                pending.mismatchedItem = pending.mismatchedItem ?? line.sku
            }
            let slot = try pending.slot(of: key, &state)
            guard pending.add(units, to: .onHand, slot),
                pending.add(line.rejected, to: .unavailable, slot)
            else { return .refused(.quantityOverflow(line.sku, order.location)) }
            if let cost = arrival.cost, origin.featureVersion < .fourthRelease {
                pending.purchase(
                    units,
                    at: key,
                    costing: Money(amount: cost, currency: order.currency)
                )
            }
        }
        return try save(order, replacing: before, origin, &state, &pending, &changes)
    }
}
