/// The checks that need only a single journal row.
extension JournalRow {
    /// Returns the violations that are visible in this row alone; ``LedgerAudit`` finds those that span rows.
    public func violations() -> [LedgerViolation] {
        var found: [LedgerViolation] = []
        func report(_ invariant: Int, _ detail: String) {
            found.append(LedgerViolation(invariant: invariant, detail: detail))
        }
        if case .expiry(let reservation) = cause,
            reservation.state != .expired || reservation.expireTime > logTime
        {
            report(9, "\(reservation.id) expired before its time")
        }
        if outcome?.isRefusal == true {
            if !movements.isEmpty { report(10, "a refusal moved stock") }
            return found
        }
        let needsReason = kind == .adjust || kind == .markUnavailable || kind == .writeOff
        if needsReason, reason == nil { report(10, "no reason was given") }
        for movement in movements {
            if !movement.isAllowed(in: self) { report(6, "a \(kind) can't move \(movement)") }
            if trace == nil, movement.breaksPromises(in: kind) {
                report(4, "\(movement.key.text): available is \(movement.after.available)")
            }
        }
        return found + orderViolations()
    }

    /// Checks the row's refund and its order's money, and that an order with recorded prices has no recipient's text.
    func orderViolations() -> [LedgerViolation] {
        var found: [LedgerViolation] = []
        if let order = reservation, order.terms != nil, order.recipient?.isRedacted == false {
            found.append(
                LedgerViolation(invariant: 14, detail: "the row has the recipient of \(order.id)")
            )
        }
        if let order = reservation, kind != .reopen {
            found += OrderMoneyAudit(order).faults(in: self).map {
                LedgerViolation(invariant: 13, detail: "order \(order.id): \($0)")
            }
        }
        guard let refund, var before = changedSale?.basket ?? reservation?.basket else {
            return found
        }
        before.refunds.removeLast()
        if let id = refund.id, before.refunds.contains(where: { $0.id == id }) {
            found.append(
                LedgerViolation(invariant: 13, detail: "the return \(id) was booked twice")
            )
        }
        if trace?.fate.contains(.unmatched) == true { return found }
        guard let amount = refund.amount, var left = before.refundable(in: amount.currency) else {
            return found
        }
        if let order = reservation, !order.knowsAmounts {
            // The row may be of an older release, which allowed the worth of a heavier hand-over.
            before.paid = order.thirdReleasePaid
            left.amount = max(left.amount, before.refundable(in: amount.currency)?.amount ?? .max)
        }
        if amount.amount > left.amount {
            found.append(
                LedgerViolation(
                    invariant: 13,
                    detail:
                        "\(amount.amount) was refunded without a conflict, but only \(left.amount) remained"
                )
            )
        }
        return found
    }
}
