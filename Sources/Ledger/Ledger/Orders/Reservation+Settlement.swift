/// Records the money that tills take for an order, and what follows from its balance.
extension Reservation {
    /// Gives each handed line without an agreed price the till's, because refunds are calculated from it.
    package mutating func adopt(
        _ prices: [Money],
        for handed: [StockLine],
        decimals: [Int],
        _ version: FeatureVersion
    ) {
        var agreed = terms?.prices ?? lines.map { _ in nil }
        let names = lineNames
        var table = SlotTable<LineName>()
        for (line, price) in zip(handed, prices) {
            let name = LineName(sku: line.sku, location: line.location)
            guard let index = table.slot(of: name, in: names, by: \.self) else { continue }
            agreed[index] = agreed[index] ?? price
        }
        guard agreed != terms?.prices else { return }
        if terms?.hasAmounts == true {
            terms?.prices = agreed
        } else {
            agree(on: agreed, decimals: decimals, payBy: terms?.payBy, version)
        }
    }

    /// Records a till's payment, and returns whether it charged for something that was already paid elsewhere.
    ///
    /// A till may round each measured line by itself. Such a difference counts like a discount, so that no cent stays open.
    package mutating func record(_ payment: Payment, for handed: [StockLine]) -> Bool {
        let measured = Set(zip(lines, terms?.decimals ?? []).filter { $1 > 0 }.map { $0.0.sku })
        let due = accounts(for: lines.map(\.fulfilled))[payment.currency].due
        var charged = Int128(payment.amount.amount) + payment.discount
        if abs(charged - due) <= handed.count(where: { measured.contains($0.sku) }) {
            charged = due
        }
        let isPrepaid = isPaid || !payments.isEmpty
        let isRepeat = isPrepaid && (!knowsAmounts || charged > accounts[payment.currency].due)
        tillPayments.append(
            TillPayment(
                receipt: payment.receipt,
                amount: payment.amount,
                listAmount: Int64(clamping: charged)
            )
        )
        return isRepeat
    }

    /// Completes a change of the order's units: lets excess reductions lapse, and marks it as paid if nothing is due.
    mutating func settle(since previous: Reservation, at time: LogTime) {
        guard box != nil else { return }
        if tillPayments.count > previous.tillPayments.count, let last = tillPayments.last {
            // A till's discount may cover the shipping too.
            let excess = -accounts[last.amount.currency].goods
            lapseExcess()
            lowerTotal(by: excess, in: last.amount.currency, as: .shipping)
        }
        lapseExcess()
        markPaidIfSettled(at: time)
    }

    /// Marks the order as paid by its last payment, a till's if it has one, if nothing is due.
    mutating func markPaidIfSettled(at time: LogTime) {
        if let last = tillPayments.last {
            markPaidIfSettled(by: last.receipt, amount: last.amount, at: time)
        } else if let last = payments.last, let amount = last.amount {
            markPaidIfSettled(by: last.reference, amount: amount, at: time)
        }
    }

    /// Marks the order as paid if nothing is due, unless it is only a hold, was cancelled, or lacks a price.
    mutating func markPaidIfSettled(by reference: Reference, amount: Money, at time: LogTime) {
        guard !isPaid, state != .held, state != .released, unpricedItem == nil,
            accounts.allSatisfy({ $0.due == 0 })
        else { return }
        payment = OrderPayment(reference: reference, time: time, amount: amount)
    }

    /// Brings ``unsettled`` up to date.
    ///
    /// An order with neither a recipient nor a payment is left out, because its shop handles the money elsewhere.
    mutating func noteUnsettled() {
        guard box != nil else { return }
        guard terms != nil, knowsAmounts,
            recipient != nil || isPaid || !payments.isEmpty || !tillPayments.isEmpty
        else {
            unsettled = nil
            return
        }
        // A hold can end without a command, which would leave these amounts out of date.
        guard state != .held, state != .expired else {
            unsettled = []
            return
        }
        let owed = accounts.filter { $0.owed > 0 }.map {
            Money(amount: Int64(clamping: -$0.owed), currency: $0.currency)
        }
        unsettled = dueForHandedOver + owed
    }
}
