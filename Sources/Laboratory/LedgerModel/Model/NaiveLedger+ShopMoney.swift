import Ledger

/// The model's rules for the payment and the refunds that a shop states.
extension NaiveLedger {
    mutating func recordMoney(
        in command: BookPaidOrder,
        of order: inout Reservation,
        total: [Money]
    ) throws(Refused) {
        let old = order
        try recordPayment(in: command, of: &order, total: total)
        for refund in command.refunds {
            guard let index = order.place(of: refund),
                let amount = order.refunds[index].payment?.net.amount
            else { continue }
            order.refunds[index].payment?.tenders[0].amount = min(amount, refund.amount.amount)
        }
        for refund in command.refunds { try record(refund, of: &order) }
        for currency in order.currencies {
            let account = order.account(in: currency)
            try require(
                account.refunded <= account.paid || account.paid >= old.account(in: currency).paid,
                else: .exceedsPayment(remaining: Money(amount: account.paid, currency: currency))
            )
        }
        order.dropExcessReductions()
    }

    /// Records what the shop has received beyond the order's payments, after dropping an amount that it has lowered.
    private func recordPayment(
        in command: BookPaidOrder,
        of order: inout Reservation,
        total: [Money]
    ) throws(Refused) {
        guard let id = command.payment else { return }
        let own = order.payments.filter { $0.reference == id }
        guard own.isEmpty || command.paid != nil && !order.lacksAmount else { return }
        if let paid = command.paid {
            try require(order.priceCurrencies.contains(paid.currency), else: .anyMalformed)
            if own.map(\.amount).sum(in: paid.currency) > paid.amount {
                order.payments.removeAll {
                    $0.reference == id && $0.amount?.currency == paid.currency
                }
                order.payment = nil
            }
        }
        var amounts = (command.paid.map { [$0] } ?? total).map {
            Money(amount: $0.amount - order.account(in: $0.currency).paid, currency: $0.currency)
        }
        // An amount of 0 is recorded only for a free order.
        let isFree =
            order.payments.isEmpty && order.tillPayments.isEmpty
            && order.currencies.allSatisfy { order.account(in: $0).due == 0 }
        if !isFree { amounts.removeAll { $0.amount <= 0 } }
        guard !own.isEmpty || !order.repeatsTakenBack(.payment, id, amounts) else { return }
        pay(amounts, for: &order, as: id)
        let all =
            order.payments.map { ($0.reference, $0.amount) }
            + order.tillPayments.map { ($0.receipt, $0.amount) }
        guard let (reference, amount) = all.last else { return }
        order.markIfPaid(by: OrderPayment(reference: reference, time: time, amount: amount))
    }

    private mutating func record(_ refund: ShopRefund, of order: inout Reservation) throws(Refused)
    {
        var amount = refund.amount
        if let index = order.place(of: refund) {
            amount.amount -= order.refunds[index].payment?.net.amount ?? 0
            guard amount.amount > 0 else { return }
            try payBack(amount, of: &order, as: refund.id)
            order.refunds.removeLast()
            order.refunds[index].payment?.tenders[0].amount = refund.amount.amount
            return
        }
        if let earlier = order.refunds.last(where: { $0.id == refund.id }) {
            guard earlier.payment == nil, order.wasTakenBack(.refund(refund.id)),
                !order.repeatsTakenBack(.refund, refund.id, [amount])
            else { return }
        }
        if amount.amount > 0 { try payBack(amount, of: &order, as: refund.id) }
    }
}

extension Reservation {
    /// Returns the index of the refund that the shop may correct.
    fileprivate func place(of refund: ShopRefund) -> Int? {
        refunds.lastIndex {
            $0.id == refund.id && $0.payment?.currency == refund.amount.currency
                && $0.payment?.change == 0
                && $0.payment?.tenders.map(\.label.text) == ["EXTERNAL"]
        }
    }

    fileprivate func repeatsTakenBack(
        _ kind: TakenBackEntry.Kind,
        _ id: Reference,
        _ amounts: [Money]
    ) -> Bool {
        guard let taken = takenBack.last(where: { $0.kind == kind && $0.reference == id })?.amounts
        else { return false }
        return taken.isEmpty || amounts.allSatisfy { taken.sum(in: $0.currency) == $0.amount }
    }
}
