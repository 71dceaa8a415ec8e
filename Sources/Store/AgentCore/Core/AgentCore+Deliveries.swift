package import Ledger

/// Receives suppliers' deliveries against the purchase orders that the store expects.
///
/// The mirror has only expected orders, and never their costs. A cluster that can't book a delivery has no orders, so
/// the agent records no fact that such a cluster couldn't read.
extension AgentCore {
    /// Returns a mirrored order, including the deliveries here that the mirror doesn't show yet.
    package mutating func purchaseOrder(
        _ id: PurchaseOrderID
    ) throws(Rows.Failure) -> PurchaseOrder? {
        guard case .purchaseOrder(let order)? = try staged.record(.purchaseOrder(id)) else {
            return nil
        }
        return withPendingDeliveries(order)
    }

    /// Returns a page of the mirrored orders by number, including those that a pending delivery has closed.
    package mutating func purchaseOrders(
        after id: PurchaseOrderID? = nil,
        limit: Int
    ) throws(Rows.Failure) -> [PurchaseOrder] {
        try flush()
        let name = id.map { AgentKey.purchaseOrder($0).name }
        return try staged.records(.purchaseOrder, after: name, limit: limit).compactMap { entry in
            guard case .purchaseOrder(let order) = entry.record else { return nil }
            return withPendingDeliveries(order)
        }
    }

    private func withPendingDeliveries(_ mirrored: PurchaseOrder) -> PurchaseOrder {
        var order = mirrored
        for delivery in pending.deliveries(against: order.id) { order.receive(delivery) }
        for index in order.lines.indices.dropFirst(mirrored.lines.count) {
            order.lines[index].measure = measures[order.lines[index].sku]
        }
        return order
    }

    /// Plans a delivery, which may exceed the order's tolerance only if the goods are in hand.
    mutating func plan(
        _ command: ReceivePurchase,
        isInHand: Bool
    ) throws(Rows.Failure) -> Planned {
        guard command.location == head.location, var order = try purchaseOrder(command.order)
        else { return .refuse(.purchaseOrderNotFound(command.order)) }
        guard order.isExpected else { return .refuse(.purchaseOrderState(order.id, order.state)) }
        let arrivals = order.receive(command)
        var lines: [FactPlan.Line] = []
        for arrival in arrivals {
            let sku = arrival.line.sku
            guard try item(sku) != nil else { return .refuse(.itemNotFound(sku)) }
            if let refusal = try unsellable(sku) { return .refuse(refusal) }
            guard arrival.units <= arrival.allowed || isInHand else {
                return .refuse(.exceedsOrdered(sku, allowed: arrival.allowed, measures[sku]))
            }
            let gained = try coming(sku, arrival.line.ok).allotmentUsed
            lines.append(FactPlan.Line(sku: sku, quantity: arrival.units, allotmentUsed: gained))
        }
        var normalized = command
        normalized.lines = arrivals.map(\.line)
        return .accept(FactPlan(command: .receivePurchase(normalized), lines: lines))
    }
}
