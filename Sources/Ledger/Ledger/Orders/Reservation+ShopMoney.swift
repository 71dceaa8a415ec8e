/// Follows the money of an order as its shop states it. The order must already have its new version.
///
/// The shop is right about its own payment and refunds, so an amount that it corrects is replaced. An entry that staff
/// have taken back stays so until the shop states another amount.
extension Reservation {
    mutating func recordMoney(
        of command: BookPaidOrder,
        total: [Money],
        at now: LogTime
    ) -> Refusal? {
        let before = accounts
        if let refusal = recordPayment(of: command, total: total, at: now) { return refusal }
        // What the shop has lowered makes room for what it has raised.
        for refund in command.refunds { lower(refund) }
        for refund in command.refunds {
            if let refusal = record(refund) { return refusal }
        }
        for account in accounts
        where account.refunded > account.paid && account.paid < before[account.currency].paid {
            let paid = Money(amount: Int64(clamping: account.paid), currency: account.currency)
            return .exceedsPayment(remaining: paid)
        }
        lapseExcess()
        return nil
    }

    private mutating func recordPayment(
        of command: BookPaidOrder,
        total: [Money],
        at now: LogTime
    ) -> Refusal? {
        guard let reference = command.payment else { return nil }
        let own = payments.filter { $0.reference == reference }
        guard own.isEmpty || command.paid != nil && knowsAmounts else { return nil }
        if let refusal = command.paid.flatMap({ refusal(of: $0, "paid") }) { return refusal }
        let recorded = own.compactMap(\.amount).reduce(into: MoneySums()) { $0.add($1) }
        if let paid = command.paid, recorded[paid.currency] > paid.amount {
            payments.removeAll { $0.reference == reference && $0.amount?.currency == paid.currency }
            payment = nil
        }
        guard payments.count < LedgerLimits.linesMax else {
            return .malformed("payment", "is one too many for the order")
        }
        // A shop also calls an order paid when a till has taken the money at pick-up.
        let accounts = accounts
        let isFree = payments.isEmpty && tillPayments.isEmpty && accounts.allSatisfy { $0.due == 0 }
        let amounts = (command.paid.map { [$0] } ?? total).map {
            let rest = Int128($0.amount) - accounts[$0.currency].paid
            return Money(amount: Int64(clamping: rest), currency: $0.currency)
        }.filter { $0.amount > 0 || isFree }
        guard !own.isEmpty || !isStillTakenBack(.payment, reference, amounts) else { return nil }
        pay(amounts, as: reference, at: now)
        markPaidIfSettled(at: now)
        return nil
    }

    private mutating func lower(_ refund: ShopRefund) {
        guard let index = index(of: refund), let old = refunds[index].amount,
            old.amount > refund.amount.amount
        else { return }
        refunds[index].payment?.tenders[0].amount = refund.amount.amount
    }

    private mutating func record(_ refund: ShopRefund) -> Refusal? {
        guard let index = index(of: refund), let old = refunds[index].amount else {
            let earlier = refunds.last { $0.id == refund.id }
            let isCorrected =
                earlier?.payment == nil && hasTakenBack(.refund, refund.id)
                && !isStillTakenBack(.refund, refund.id, [refund.amount])
            guard earlier == nil || isCorrected, refund.amount.amount > 0 else { return nil }
            return payBack([refund.amount], as: refund.id)
        }
        guard refund.amount.amount > old.amount else { return nil }
        let rest = Money(amount: refund.amount.amount - old.amount, currency: old.currency)
        if let refusal = allowRefund(of: rest) { return refusal }
        refunds[index].payment?.tenders[0].amount = refund.amount.amount
        return nil
    }

    /// Returns the place of the order's own record of a refund, unless a till has paid that out.
    private func index(of refund: ShopRefund) -> Int? {
        refunds.lastIndex {
            $0.id == refund.id && $0.payment?.currency == refund.amount.currency
                && $0.payment?.change == 0
                && $0.payment?.tenders.map(\.label) == [Payment.external]
        }
    }

    private func isStillTakenBack(
        _ kind: TakenBackEntry.Kind,
        _ reference: Reference,
        _ amounts: [Money]
    ) -> Bool {
        guard let entry = takenBack.last(where: { $0.kind == kind && $0.reference == reference })
        else { return false }
        let taken = entry.amounts.reduce(into: MoneySums()) { $0.add($1) }
        return entry.amounts.isEmpty || amounts.allSatisfy { taken[$0.currency] == $0.amount }
    }

    /// Lets goodwill lapse instead of owing money, if a shop handles the order's money.
    ///
    /// A shop often refunds before it removes the units, or before they come back. Such a refund counts as goodwill
    /// only until then, or the customer would be credited twice.
    mutating func lapseShopGoodwill() {
        guard booking?.revision ?? 0 > 0 else { return }
        for account in accounts where account.owed > 0 {
            func given(_ kinds: OrderAdjustment.Kind...) -> Int128 {
                let own = adjustments.filter {
                    kinds.contains($0.kind) && $0.amount.currency == account.currency
                }
                return max(0, -own.reduce(0) { $0 + Int128($1.amount.amount) })
            }
            let isShipped = shipping(for: orderedUnits) != nil
            let shipping =
                isShipped && latestWaiver == nil ? min(account.owed, given(.shipping)) : 0
            let goods = min(account.owed - shipping, given(.goodwill, .lapsed))
            adjust(by: shipping, in: account.currency, as: .shipping)
            adjust(by: goods, in: account.currency, as: .lapsed)
        }
    }
}
