extension Validation {
    /// Validates a fact's payment; if a sale has prices, the payment must add up to their total.
    mutating func check(_ payment: Payment, of fact: Fact) {
        require(
            [.sell, .returnGoods].contains(fact.command.kind),
            "payment",
            "must belong to a sale or a return"
        )
        require(
            payment.currency.isCurrency
                && fact.prices.allSatisfy { $0.currency == payment.currency },
            "payment.currency",
            "must be three capital letters (ISO 4217), and that of all prices"
        )
        for (name, parts) in [("tenders", payment.tenders), ("discounts", payment.discounts)] {
            require(
                parts.count <= Payment.partsMax,
                "payment.\(name)",
                "must be at most \(Payment.partsMax)"
            )
            for part in parts { check(amount: part.amount, "payment.\(name).amount") }
        }
        // The sums below are safe from overflow only if all amounts are within their limits.
        guard violations.isEmpty else { return }
        func sum(_ parts: [Payment.Part]) -> Int128 { parts.reduce(0) { $0 + Int128($1.amount) } }
        let change = Int128(payment.change)
        require(
            (0...sum(payment.tenders.filter { $0.label == Payment.cash })).contains(change),
            "payment.change",
            "must be 0 to what was tendered as \(Payment.cash)"
        )
        guard case .sell(let sale) = fact.command, !fact.prices.isEmpty else { return }
        var due = -sum(payment.discounts)
        for (line, price) in zip(sale.lines, fact.prices) {
            due += Int128(line.quantity) * Int128(price.amount)
        }
        require(
            sum(payment.tenders) - change == due,
            "payment.tenders",
            "less the change must be \(due), the prices less the discounts"
        )
    }
}
