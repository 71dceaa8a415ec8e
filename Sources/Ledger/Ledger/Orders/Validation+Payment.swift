extension Validation {
    /// Validates a fact's payment, which must add up to the total of the prices unless it is a refund.
    mutating func check(_ payment: Payment, of fact: Fact) {
        let kind = fact.command.kind
        require(
            [.sell, .fulfill, .returnGoods].contains(kind),
            "payment",
            "must belong to a sale, a hand-over or a return"
        )
        require(
            kind != .fulfill || !fact.prices.isEmpty,
            "prices",
            "must be given with the payment for an order"
        )
        check(payment, "payment", prices: fact.prices)
        guard violations.isEmpty, kind != .returnGoods, !fact.prices.isEmpty else { return }
        var due = fact.totals.reduce(-payment.discounts.sum) { $0 + Int128($1) }
        for (line, price) in zip(fact.command.physicalLines, fact.prices) where fact.totals.isEmpty
        {
            due -= Int128(line.change) * Int128(price.amount)
        }
        require(
            Int128(payment.amount.amount) == due,
            "payment.tenders",
            "less the change must be \(due), the prices less the discounts"
        )
    }

    /// Validates the currency, the tenders and the change of a payment or a refund.
    mutating func check(_ payment: Payment, _ field: String, prices: [Money] = []) {
        require(
            payment.currency.isCurrency && prices.allSatisfy { $0.currency == payment.currency },
            "\(field).currency",
            "must be three capital letters (ISO 4217), and that of all prices"
        )
        for (name, parts) in [("tenders", payment.tenders), ("discounts", payment.discounts)] {
            require(
                parts.count <= Payment.partsMax,
                "\(field).\(name)",
                "must be at most \(Payment.partsMax)"
            )
            for part in parts { check(amount: part.amount, "\(field).\(name).amount") }
        }
        // A negative tender would make the range below invalid.
        guard violations.isEmpty else { return }
        require(
            (0...payment.tenders.filter { $0.label == Payment.cash }.sum).contains(
                Int128(payment.change)
            ),
            "\(field).change",
            "must be 0 to what was tendered as \(Payment.cash)"
        )
    }

    mutating func check(price: Money, _ field: String) {
        check(amount: price.amount, "\(field).amount")
        require(
            price.currency.isCurrency,
            "\(field).currency",
            "must be three capital letters (ISO 4217)"
        )
    }
}

extension [Payment.Part] {
    fileprivate var sum: Int128 { reduce(0) { $0 + Int128($1.amount) } }
}
