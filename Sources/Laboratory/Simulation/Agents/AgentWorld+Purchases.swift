import Ledger

/// Generates purchase orders, their invoices and their deliveries; ``LedgerAudit`` checks that they add up.
extension AgentWorld {
    private static let supplier = SupplierID(unchecked: "wholesaler")

    /// Lets a buyer place an order for `line`, or act on one of its location's recent orders.
    ///
    /// The buyer doesn't know of the deliveries that a disconnected store has yet to report, so their facts may find the
    /// order closed or already received.
    func buy(_ line: StockLine) {
        guard cluster.usesStoreLinks else { return }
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

    /// Lets the warehouse, which has no till, report a delivery as a fact.
    func deliverToWarehouse() {
        let warehouse = SimulatedCluster.warehouse
        guard let delivery = delivery(at: warehouse) else { return }
        if cluster.agent(at: warehouse) == nil {
            cluster.send(
                RegisterStore(location: warehouse, instance: Reference(unchecked: "dock")).command
            )
        }
        guard let chain = cluster.agent(at: warehouse) else { return }
        let fact = SubmittedFact(
            hash: FactHash(words: (chain.lastSequence + 1, 0, 0, 0)),
            claimedTime: cluster.state.header.logTime,
            content: .known(Fact(command: delivery))
        )
        let submission = SubmitFacts(
            location: warehouse,
            epoch: chain.epoch,
            firstSequence: chain.lastSequence + 1,
            previousHash: chain.lastHash,
            facts: [fact]
        )
        cluster.send(submission.command)
    }

    /// Returns a delivery that a store scans for one of its recent orders, whatever has become of that order since.
    func delivery(at location: LocationID) -> Command? {
        guard let order = recentPurchase(at: location) else { return nil }
        let line = DeliveryLine(
            sku: chance.pick(order.lines).sku,
            ok: Quantity(chance.number(in: 1...8)),
            rejected: chance.pick([0, 0, 1])
        )
        return ReceivePurchase(
            order: order.id,
            location: location,
            lines: [line],
            closes: chance.once(in: 5)
        ).command
    }

    private func recentPurchase(at location: LocationID) -> PurchaseOrder? {
        let orders = cluster.state.storeRecords(.purchaseOrder).compactMap {
            _,
            record -> PurchaseOrder? in
            if case .purchasing(.order(let order)) = record, order.location == location {
                order
            } else {
                nil
            }
        }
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
