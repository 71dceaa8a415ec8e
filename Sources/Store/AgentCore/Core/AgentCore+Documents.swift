import Ledger

/// Plans the commands that refer to a ledger document: pick-ups and transfers.
///
/// They are checked against the mirror. The ledger judges whatever the mirror doesn't know yet.
extension AgentCore {
    mutating func plan(_ command: Fulfill, _ request: TillRequest) throws(Rows.Failure) -> Planned {
        guard let reservation = try tillView(of: command.reservation) else {
            return .refuse(.reservationNotFound(command.reservation))
        }
        let ordered = reservation.lines.filter { $0.location == head.location }
        let open = ordered.map { ($0.sku, $0.open) }
        var merged = MergedItems(command.lines)
        if merged.lines.isEmpty { merged = MergedItems(open.filter { $0.1 > 0 }) }
        guard !merged.lines.isEmpty else {
            let missing = ordered.filter { $0.waiting > 0 }.map {
                shortage($0.sku, $0.waiting, of: 0)
            }
            guard missing.isEmpty else { return .refuse(.exceedsOpenQuantity(missing)) }
            return .refuse(.reservationClosed(reservation.id, .fulfilled))
        }
        let limits = try ordered.map { line throws(Rows.Failure) in
            (line.sku, try handOverMax(line, of: reservation))
        }
        let excesses = excesses(merged, over: limits)
        guard excesses.isEmpty else { return .refuse(.exceedsOpenQuantity(excesses)) }
        let normalized = Fulfill(
            reservation: reservation.id,
            lines: merged.stock(at: head.location),
            releasesRest: command.releasesRest
        )
        var agreed: [SKU: Money] = [:]
        for (line, price) in zip(reservation.lines, reservation.terms?.prices ?? [])
        where line.location == head.location {
            agreed[line.sku] = price
        }
        var plan = FactPlan(
            command: .fulfill(normalized),
            lines: merged.lines.map {
                FactPlan.Line(sku: $0.sku, quantity: $0.quantity, price: agreed[$0.sku])
            },
            detail: .handOver(reservation.id, number: reservation.orderReference)
        )
        for (index, line) in plan.lines.enumerated() {
            // Weight beyond the order was never reserved, so it comes out of the allotment like a sale.
            let extra = line.quantity - (open.first { $0.0 == line.sku }?.1 ?? 0)
            if extra > 0 {
                plan.lines[index].allotmentUsed = min(extra, try usableAllotment(line.sku))
            }
        }
        if command.releasesRest {
            plan.released = reservation.lines.filter { $0.outstanding > 0 }.map(\.sku)
            plan.released += reservation.wait?.lines.map(\.sku) ?? []
        }
        guard request.payment != nil else { return .accept(plan) }
        if let earlier = reservation.payment {
            return .refuse(.alreadyPaid(reservation.id, earlier.reference))
        }
        for line in plan.lines {
            let entered = request.prices.first { $0.sku == line.sku }?.price
            let onShelf = try price(line.sku)
            guard let price = line.price ?? entered ?? onShelf else {
                return .refuse(
                    .malformed("lines.price", "is required for \(line.sku), which has none")
                )
            }
            plan.prices.append(price)
        }
        return .accept(plan)
    }

    mutating func plan(_ command: ShipTransfer) throws(Rows.Failure) -> Planned {
        guard let transfer = try transfer(command.transfer), transfer.from == head.location
        else { return .refuse(.transferNotFound(command.transfer)) }
        let document = FactEffect.Document.shipped(transfer.id)
        let open = transfer.lines.map {
            ($0.sku, $0.unshipped - pending.moved(document, $0.sku))
        }
        var merged = MergedItems(command.lines)
        if merged.lines.isEmpty { merged = MergedItems(open.filter { $0.1 > 0 }) }
        let excesses = excesses(merged, over: open)
        guard excesses.isEmpty, !merged.lines.isEmpty else {
            return .refuse(.exceedsRequested(excesses))
        }
        let normalized = ShipTransfer(
            transfer: transfer.id,
            lines: merged.items,
            document: command.document
        )
        var plan = FactPlan(command: .shipTransfer(normalized), lines: [])
        for (sku, quantity) in merged.lines {
            let allotmentUsed = min(quantity, try usableAllotment(sku), LedgerLimits.quantityMax)
            plan.lines.append(
                FactPlan.Line(sku: sku, quantity: quantity, allotmentUsed: allotmentUsed)
            )
            guard allotmentUsed < quantity else { continue }
            plan.shortages.append(shortage(sku, quantity, of: allotmentUsed))
            let free = try ownFree(sku) - returns.exchanged(sku)
            if free < quantity { plan.missing.append(shortage(sku, quantity, of: free)) }
        }
        return .accept(plan)
    }

    /// Plans the arrival of a transfer, whose goods may arrive before the mirror shows them as shipped.
    mutating func plan(_ command: ReceiveTransfer) throws(Rows.Failure) -> Planned {
        guard let transfer = try transfer(command.transfer), transfer.to == head.location
        else { return .refuse(.transferNotFound(command.transfer)) }
        let document = FactEffect.Document.arrived(transfer.id)
        let expected = transfer.lines.map { line in
            let settled = line.received + line.rejected + line.lost
            return (line.sku, line.requested - settled - pending.moved(document, line.sku))
        }
        var normalized = command
        if normalized.lines.isEmpty {
            normalized.lines = transfer.lines.compactMap { line in
                let left = line.inTransit - pending.moved(document, line.sku)
                return left > 0 ? ArrivalLine(sku: line.sku, ok: left) : nil
            }
        }
        let merged = MergedItems(
            normalized.lines.map { line in
                // A sum that overflows is certainly more than the expected quantity.
                let (some, isOver) = line.ok.addingReportingOverflow(line.rejected)
                let (all, isFull) = some.addingReportingOverflow(line.lost)
                return (line.sku, isOver || isFull ? .max : all)
            }
        )
        if let sku = merged.overflow { return .refuse(.quantityOverflow(sku, head.location)) }
        let excesses = excesses(merged, over: expected)
        guard excesses.isEmpty, !normalized.lines.isEmpty else {
            return .refuse(.exceedsInTransit(excesses))
        }
        var lines: [FactPlan.Line] = []
        for line in normalized.lines {
            let gained = try coming(line.sku, line.ok).allotmentUsed
            lines.append(
                FactPlan.Line(
                    sku: line.sku,
                    quantity: line.ok + line.rejected,
                    allotmentUsed: gained
                )
            )
        }
        return .accept(FactPlan(command: .receiveTransfer(normalized), lines: lines))
    }

    func excesses(
        _ requested: MergedItems,
        over open: [(SKU, Quantity)]
    ) -> [Shortage] {
        requested.lines.compactMap { sku, quantity in
            let left = open.first { $0.0 == sku }?.1 ?? 0
            return quantity > left ? shortage(sku, quantity, of: left) : nil
        }
    }

    func shortage(_ sku: SKU, _ requested: Quantity, of left: Quantity) -> Shortage {
        Shortage(sku: sku, location: head.location, requested: requested, available: max(0, left))
    }
}
