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
        for line in plan.lines where request.payment != nil {
            let entered = request.prices.first { $0.sku == line.sku }?.price
            let onShelf = try price(line.sku)
            guard let price = line.price ?? entered ?? onShelf else {
                return .refuse(
                    .malformed("lines.price", "is required for \(line.sku), which has none")
                )
            }
            plan.prices.append(price)
        }
        let after = reservation.handingOver(
            normalized.lines,
            prices: zip(plan.lines, plan.prices).map { ItemPrice(sku: $0.sku, price: $1) }
        ) { measures[$0] }
        if let earlier = after.payment, request.payment != nil, after.dueForHandedOver.isEmpty {
            return .refuse(.alreadyPaid(reservation.id, earlier.reference))
        }
        addAmounts(of: after, since: reservation, paidWith: request.payment, to: &plan)
        return .accept(plan)
    }

    /// Adds the worth of each line to the plan of a hand-over, and what is due if that isn't the unit prices.
    private func addAmounts(
        of order: Reservation,
        since before: Reservation,
        paidWith payment: Payment?,
        to plan: inout FactPlan
    ) {
        let handed = zip(order.lines, before.lines).map { $0.fulfilled - $1.fulfilled }
        let parts = order.worths(ofLast: handed, of: order.lines.map(\.fulfilled))
        let worths = plan.lines.map { line in
            order.lines.firstIndex { $0.sku == line.sku && $0.location == head.location }
                .map { parts[$0].net } ?? 0
        }
        func showWorths() {
            for (index, worth) in worths.enumerated() {
                plan.lines[index].worth = Int64(clamping: worth)
            }
        }
        if order.terms?.hasAmounts == true { showWorths() }
        guard let payment else { return }
        let due = Int128(order.dueForHandedOver.amount(in: payment.currency))
        let listed = totals(of: plan).reduce(0) { $0 + Int128($1) }
        let charged = Int128(payment.amount.amount) + payment.discount
        // A till may also charge for just these units of a plain order, and leave earlier ones due.
        guard due != listed, !(order.isPlain && charged == listed) else { return }
        showWorths()
        plan.totals = due.split(by: worths.contains { $0 > 0 } ? worths : worths.map { _ in 1 })
            .map { Int64(clamping: $0) }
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
