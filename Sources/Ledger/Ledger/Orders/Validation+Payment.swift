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
        check(
            payment,
            "payment",
            prices: fact.prices,
            hasLines: kind == .sell && !fact.prices.isEmpty
        )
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
        if payment.hasLineDiscounts { checkLineDiscounts(of: payment, in: fact) }
    }

    private mutating func checkLineDiscounts(of payment: Payment, in fact: Fact) {
        var values: [SKU: Int128] = [:]
        for (index, line) in fact.command.physicalLines.enumerated() where index < fact.prices.count
        {
            values[line.sku, default: 0] +=
                index < fact.totals.count
                ? Int128(fact.totals[index])
                : -Int128(line.change) * Int128(fact.prices[index].amount)
        }
        for sku in payment.discounts.compactMap(\.sku).withoutRepeats {
            require(
                values[sku] != nil,
                "payment.discounts.sku",
                "must be an item of the sale, unlike \(sku)"
            )
            require(
                values[sku].map { payment.discount(on: sku) <= $0 } ?? true,
                "payment.discounts.amount",
                "must not exceed the total of the line of \(sku)"
            )
        }
    }

    /// Validates the currency, the tenders and the change of a payment or a refund.
    ///
    /// `hasLines` says whether the payment is for a sale with prices, whose lines can have discounts of their own.
    mutating func check(
        _ payment: Payment,
        _ field: String,
        prices: [Money] = [],
        hasLines: Bool = false
    ) {
        require(
            payment.currency.isCurrency && prices.allSatisfy { $0.currency == payment.currency },
            "\(field).currency",
            "must be three capital letters (ISO 4217), and that of all prices"
        )
        for (name, parts) in [("tenders", payment.tenders), ("discounts", payment.discounts)] {
            let ofLines = parts.count { $0.sku != nil }
            require(
                parts.count - ofLines <= Payment.partsMax,
                "\(field).\(name)",
                "must be at most \(Payment.partsMax)"
            )
            require(
                ofLines == 0 || hasLines && name == "discounts",
                "\(field).\(name).sku",
                "is only for the discounts of a sale with prices"
            )
            require(
                ofLines <= LedgerLimits.factLinesMax,
                "\(field).\(name)",
                "must be at most \(LedgerLimits.factLinesMax) with a sku"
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
