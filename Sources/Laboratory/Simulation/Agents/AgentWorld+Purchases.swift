import AgentCore
import Doubles
import Ledger
import LedgerModel

/// Generates purchase orders, their invoices and their deliveries; ``LedgerAudit`` checks that they add up.
extension AgentWorld {
    private static let supplier = SupplierID(unchecked: "wholesaler")

    /// Lets a buyer place an order for `line`, or act on one of its location's recent orders.
    ///
    /// The buyer doesn't know of the deliveries that a disconnected store has yet to report, so their facts may find the
    /// order closed or already received.
    func buy(_ line: StockLine) {
        guard let order = recentPurchase(at: line.location), order.isOpen, !chance.once(in: 4)
        else {
            let terms = SetSupplier(
                supplier: Self.supplier,
                name: "Wholesaler",
                currency: "EUR",
                leadDays: 2,
                tolerance: UInt32(chance.pick([0, 25]))
            )
            let create = CreatePurchaseOrder(
                supplier: Self.supplier,
                location: line.location,
                lines: [
                    PurchaseLine(
                        sku: line.sku,
                        quantity: line.quantity,
                        cost: Int64(chance.below(2_000))
                    )
                ],
                isPlaced: !chance.once(in: 5)
            )
            cluster.send(.batch(Batch(commands: [terms.command, create.command])))
            return
        }
        switch chance.below(4) {
        case 0:
            let invoice = BookInvoice(
                key: InvoiceKey(unchecked: "invoice-\(chance.below(20))"),
                supplier: Self.supplier,
                location: order.location,
                order: order.id,
                currency: "EUR",
                lines: [
                    InvoiceLine(
                        sku: line.sku,
                        quantity: line.quantity,
                        cost: Int64(chance.below(2_000))
                    )
                ],
                isFinal: chance.once(in: 2)
            )
            cluster.send(invoice.command)
        case 1: cluster.send(ReceivePurchase(order: order.id, location: order.location).command)
        default:
            let action: UpdatePurchaseOrder.Action = order.state == .draft ? .place : .close
            cluster.send(UpdatePurchaseOrder(order: order.id, action: action).command)
        }
    }

    /// Returns a delivery that a till scans for an order that its agent has, whatever has become of that order since.
    func delivery(at agent: SimulatedAgent, id: RequestID) -> TillRequest? {
        guard var core = agent.core else { return nil }
        let orders = core.purchaseOrders(limit: .max)
        guard !orders.isEmpty else { return nil }
        let order = chance.pick(Array(orders.suffix(2)))
        let line = DeliveryLine(
            sku: chance.pick(order.lines).sku,
            ok: Quantity(chance.number(in: 1...8)),
            rejected: chance.pick([0, 0, 1])
        )
        let delivery = ReceivePurchase(
            order: order.id,
            location: agent.location,
            lines: chance.once(in: 8) ? [] : [line],
            closes: chance.once(in: 5)
        )
        var request = TillRequest(id: id, command: delivery.command)
        request.isInHand = chance.once(in: 2)
        return request
    }

    /// Checks that a fully synced agent has exactly the orders that its store expects, without their costs.
    func checkPurchaseOrders(of agent: SimulatedAgent) throws(Violation) {
        guard var core = agent.core else { return }
        let expected = purchaseOrders(at: agent.location).filter(\.isExpected).map(\.withoutCosts)
        let mirrored = core.purchaseOrders(limit: .max)
        guard mirrored == expected else {
            throw Violation(
                .history,
                "\(agent.location)#\(agent.index) has the purchase orders \(mirrored), but the ledger has \(expected)"
            )
        }
    }

    private func purchaseOrders(at location: LocationID) -> [PurchaseOrder] {
        cluster.state.storeRecords(.purchaseOrder).compactMap { _, record in
            guard case .purchasing(.order(let order)) = record else { return nil }
            return order.location == location ? order : nil
        }
    }

    private func recentPurchase(at location: LocationID) -> PurchaseOrder? {
        let orders = purchaseOrders(at: location)
        return orders.isEmpty ? nil : chance.pick(Array(orders.suffix(2)))
    }

    /// Counts what happened to purchase orders.
    func countPurchases() {
        for row in cluster.state.journal where row.purchaseOrder != nil {
            if row.kind == .createPurchaseOrder { statistics.purchases += 1 }
            guard case .fact(let trace, actor: _, outcome: _) = row.cause else { continue }
            statistics.deliveries += 1
            if trace.fate.contains(.unmatched) { statistics.lateDeliveries += 1 }
        }
    }
}
