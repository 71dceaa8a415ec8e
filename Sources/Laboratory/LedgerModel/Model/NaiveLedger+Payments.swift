import Ledger

/// The model's rules for an order's payments, refunds and waivers.
extension NaiveLedger {
    mutating func markPaid(_ command: MarkPaid) throws(Refused) -> Outcome {
        let (id, reference) = (command.reservation, command.payment)
        var order = try require(reservations[id], else: .reservationNotFound(id))
        let due = order.expectedBalance.map { Money(amount: $0.due, currency: $0.currency) }
        let open = due.filter { $0.amount > 0 }
        try require(
            !order.payments.contains { $0.reference == reference },
            else: .alreadyPaid(id, reference)
        )
        if let payment = order.payment, open.isEmpty {
            throw Refused(.alreadyPaid(id, payment.reference))
        }
        let isPromised = order.state != .held && (order.state != .requested || order.hasBacking)
        try require(isPromised, else: .reservationNotConfirmed(id))
        try require(order.state != .expired, else: .reservationExpired(id))
        try require(order.state != .released, else: .reservationClosed(id, .released))
        if let sku = order.firstUnpriced {
            try require(command.amount == nil, else: .itemNotPriced(sku))
            order.payment = OrderPayment(reference: reference, time: time)
        } else if let amount = command.amount {
            try require(order.priceCurrencies.contains(amount.currency), else: .anyMalformed)
            pay([amount], for: &order, as: reference)
        } else {
            pay(open.isEmpty ? Array(due.prefix(1)) : open, for: &order, as: reference)
        }
        return change(order)
    }

    func pay(_ amounts: [Money], for order: inout Reservation, as reference: Reference) {
        order.payments += amounts.map { OrderPayment(reference: reference, time: time, amount: $0) }
        if !amounts.isEmpty, let last = order.payments.last { order.markIfPaid(by: last) }
    }

    /// Records the money that a till took for the lines that it handed over.
    mutating func takePayment(for lines: [StockLine], of order: inout Reservation) {
        guard let receipt = booking?.receipt, let payment = receipt.payment else { return }
        // A line without an agreed price takes the till's.
        var prices = order.terms?.prices ?? order.lines.map { _ in nil }
        for (line, price) in zip(lines, receipt.prices)
        where prices[order.index(of: line.pair)] == nil {
            prices[order.index(of: line.pair)] = price
        }
        if let terms = order.terms,
            !terms.lineTotals.isEmpty || terms.shipping ?? terms.discount != nil
        {
            order.terms?.prices = prices
        } else if prices != order.terms?.prices {
            agree(&order, on: prices, payBy: order.terms?.payBy)
        }
        let charged = payment.discounts.reduce(payment.net.amount) { $0 + $1.amount }
        if order.payment != nil || !order.payments.isEmpty,
            order.lacksAmount || charged > order.account(in: payment.currency).due
        {
            booking?.mismatch = (.alreadyPaid, nil)
        }
        order.tillPayments.append(
            TillPayment(receipt: payment.receipt, amount: payment.net, listAmount: charged)
        )
    }

    /// Returns an order whose units have changed, without reductions beyond its worth, and paid if nothing is due.
    func settled(_ changed: Reservation) -> Reservation {
        var order = changed.closedIfDone
        let isCharged = order.tillPayments.count > reservations[order.id]?.tillPayments.count ?? 0
        order.dropExcessReductions()
        guard let till = order.tillPayments.last else {
            guard let last = order.payments.last else { return order }
            order.markIfPaid(
                by: OrderPayment(reference: last.reference, time: time, amount: last.amount)
            )
            return order
        }
        if isCharged {
            // What a till's discount exceeds the goods by comes off the shipping.
            let currency = till.amount.currency
            order.reduce(by: -changed.account(in: currency).goods, in: currency, as: .shipping)
            order.dropExcessReductions()
        }
        order.markIfPaid(by: OrderPayment(reference: till.receipt, time: time, amount: till.amount))
        return order
    }

    /// Books returned units of an order, and as goodwill the part of their refund that is not owed.
    func credit(_ units: [StockLine], refunding refund: Money?, to order: inout Reservation) {
        let before = order
        for line in units { order[line.pair].returned += line.quantity }
        guard order.terms != nil, !order.lacksAmount else { return }
        for currency in order.tillPayments.map(\.amount.currency).distinct {
            let discounts =
                order.tillDiscounts(in: currency) - order.adjusted(by: .lapsed, in: currency)
            let earlier = before.netWorth(of: \.returned, in: currency)
            let kept = order.netWorth(of: \.fulfilled, in: currency) - earlier
            let part = order.netWorth(of: \.returned, in: currency) - earlier
            guard discounts > 0, part > 0 else { continue }
            order.add(.lapsed, of: part - max(0, kept - discounts) * part / kept, in: currency)
        }
        order.dropExcessReductions()
        guard let refund else { return }
        let old = before.account(in: refund.currency)
        let owed = old.owed + old.total - order.account(in: refund.currency).total
        order.reduce(by: refund.amount - owed, in: refund.currency, as: .goodwill)
    }

    mutating func refund(_ command: RefundOrder) throws(Refused) -> Outcome {
        let (id, reference) = (command.reservation, command.refundID)
        var order = try require(reservations[id], else: .reservationNotFound(id))
        if let earlier = order.refunds.last(where: { $0.id == reference }) {
            let isFree = earlier.payment == nil && order.wasTakenBack(.refund(reference))
            try require(isFree, else: .returnExists(reference))
        }
        try require(order.state != .held, else: .reservationNotConfirmed(id))
        let owed = order.expectedBalance.map { Money(amount: $0.owed, currency: $0.currency) }
        let amounts: [Money] = command.amount.map { [$0] } ?? owed.filter { $0.amount > 0 }
        try require(!amounts.isEmpty, else: .anyMalformed)
        for amount in amounts { try payBack(amount, of: &order, as: reference) }
        return change(order)
    }

    /// Records a refund without goods, and as goodwill the part that is neither owed nor about to be.
    mutating func payBack(
        _ amount: Money,
        of order: inout Reservation,
        as reference: Reference
    ) throws(Refused) {
        let currency = amount.currency
        let payment = Payment(
            receipt: reference,
            currency: currency,
            tenders: [Payment.Part(label: Reference(unchecked: "EXTERNAL"), amount: amount.amount)]
        )
        if order.hasKnownPayments {
            try require(payment, within: order.account(in: currency).paid, after: order.refunds)
            let owed = order.onceCancelled.account(in: currency).owed
            order.reduce(by: amount.amount - owed, in: currency, as: .goodwill)
        } else if order.payment == nil {
            try require(payment, within: 0, after: [])
        }
        order.refunds.append(Refund(id: reference, payment: payment, version: order.version + 1))
    }

    mutating func waive(_ command: WaiveBalance) throws(Refused) -> Outcome {
        let id = command.reservation
        var order = try require(reservations[id], else: .reservationNotFound(id))
        try require(order.state != .held, else: .reservationNotConfirmed(id))
        let open = order.expectedBalance.filter { $0.due + $0.owed > 0 }
        let nothing = Money(
            amount: 0,
            currency: try require(open.first, else: .anyMalformed).currency
        )
        for balance in open {
            let currency = balance.currency
            order.add(.waived, of: balance.owed, in: currency)
            order.reduce(by: balance.due, in: currency, as: .waived)
            order.add(.overpaid, of: -order.account(in: currency).due, in: currency)
        }
        if order.waivers.last != order.version + 1 {
            order.adjustments.append(
                OrderAdjustment(kind: .waived, amount: nothing, version: order.version + 1)
            )
        }
        order.markIfPaid(
            by: OrderPayment(reference: Reference(unchecked: "WAIVED"), time: time, amount: nothing)
        )
        return change(order)
    }
}
