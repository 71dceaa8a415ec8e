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
        for delivery in pending.deliveries(against: order.id) { order.add(delivery, measures) }
        return order
    }

    /// Plans a delivery, which may exceed the order's tolerance only if the goods are in hand.
    mutating func plan(
        _ command: ReceivePurchase,
        isInHand: Bool
    ) throws(Rows.Failure) -> Planned {
        guard command.location == head.location, let order = try purchaseOrder(command.order)
        else { return .refuse(.purchaseOrderNotFound(command.order)) }
        guard order.isExpected else { return .refuse(.purchaseOrderState(order.id, order.state)) }
        var normalized = command
        if normalized.lines.isEmpty {
            normalized.lines = order.lines.filter { $0.open > 0 }.map {
                DeliveryLine(sku: $0.sku, ok: $0.open)
            }
        }
        var lines: [FactPlan.Line] = []
        for line in normalized.lines {
            guard try item(line.sku) != nil else { return .refuse(.itemNotFound(line.sku)) }
            if let refusal = try unsellable(line.sku) { return .refuse(refusal) }
            let ordered = order.lines.first { $0.sku == line.sku }
            let (units, allowed) = (line.ok + line.rejected, ordered.map(order.receivable) ?? 0)
            guard units <= allowed || isInHand else {
                return .refuse(.exceedsOrdered(line.sku, allowed: allowed, measures[line.sku]))
            }
            let gained = try coming(line.sku, line.ok).allotmentUsed
            lines.append(FactPlan.Line(sku: line.sku, quantity: units, allotmentUsed: gained))
        }
        return .accept(FactPlan(command: .receivePurchase(normalized), lines: lines))
    }
}

extension PurchaseOrder {
    /// Changes the quantities and the state as the ledger will when it books the delivery.
    fileprivate mutating func add(_ delivery: ReceivePurchase, _ measures: Measures) {
        for delivered in delivery.lines {
            let index = lines.firstIndex { $0.sku == delivered.sku } ?? lines.count
            if index == lines.count {
                lines.append(PurchaseOrderLine(sku: delivered.sku, ordered: 0))
                lines[index].measure = measures[delivered.sku]
            }
            let beyondOpen = max(0, delivered.ok + delivered.rejected - lines[index].open)
            let restored = min(beyondOpen, lines[index].cancelled)
            lines[index].cancelled -= restored
            lines[index].surplus += beyondOpen - restored
            lines[index].received += delivered.ok
            lines[index].rejected += delivered.rejected
        }
        if delivery.closes {
            for index in lines.indices { lines[index].cancelled += lines[index].open }
        }
        state = lines.contains { $0.open > 0 } ? .partlyReceived : .closed
    }
}
