/// Checks the facts that store agents submit.
extension Validation {
    mutating func check(_ fact: Fact, at location: LocationID) {
        require(fact.command.isPhysical, "command", "must tell of goods that have moved")
        guard fact.command.isPhysical else { return }
        switch fact.command {
        case .returnAllotment(let command): check(some: command.lines)
        default: check(fact.command)
        }
        // The sums in the lines can overflow unless their quantities are valid.
        guard violations.isEmpty else { return }
        let lines = fact.command.physicalLines
        let count = lines.count
        require(
            (1...LedgerLimits.factLinesMax).contains(count),
            "lines",
            "must be 1 to \(LedgerLimits.factLinesMax)"
        )
        require(
            count == 1 || Set(lines.map(\.sku)).count == count,
            "lines",
            "must not name an item twice"
        )
        require(
            lines.allSatisfy { ($0.location ?? location) == location },
            "lines",
            "must be about the store's own goods"
        )
        if case .sell(let command) = fact.command {
            require(command.sale != nil, "sale_id", "must be given")
        }
        if case .returnGoods(let command) = fact.command {
            require(
                command.refund == nil,
                "refund",
                "must not be given: a fact has its own payment"
            )
            require(
                !command.voids || fact.payment == nil && fact.rights.allSatisfy { $0 == 0 },
                "voids",
                "must not be set with a payment or a change of the allotment"
            )
        }
        if case .count(let command) = fact.command {
            require(
                command.lines.allSatisfy { $0.bookVersion == nil },
                "book_version",
                "must not be given: the agent counts against its own book"
            )
        }
        require(
            fact.rights.isEmpty || fact.rights.count == count,
            "rights",
            "must be given for each line, or for none"
        )
        for units in fact.rights where units.magnitude > LedgerLimits.quantityMax.magnitude {
            require(false, "rights", "must be at most \(LedgerLimits.quantityMax) up or down")
        }
        require(
            fact.prices.isEmpty || fact.prices.count == count,
            "prices",
            "must be given for each line, or for none"
        )
        for price in fact.prices {
            check(amount: price.amount, "prices")
            require(
                price.currency.isCurrency,
                "prices",
                "must have a currency of three capital letters (ISO 4217)"
            )
        }
        require(
            fact.totals.count == (fact.handlesMeasured ? fact.prices.count : 0),
            "totals",
            "must be given for each price of a fact with measured items, and only then"
        )
        require(
            fact.decimals.isEmpty
                || fact.handlesMeasured && fact.decimals.count == count
                    && fact.decimals.allSatisfy { (0...Measure.decimalsMax).contains(Int($0)) },
            "decimals",
            "must be 0 to \(Measure.decimalsMax) for each line of a fact with measured items, or be left out"
        )
        for total in fact.totals { check(amount: total, "totals") }
        if let payment = fact.payment { check(payment, of: fact) }
    }
}

extension Fact {
    /// Returns the violations that prevent booking the fact at a store; a fact with any is quarantined.
    public func violations(at location: LocationID) -> [FieldViolation] {
        var validation = Validation(limit: LedgerLimits.violationsMax)
        validation.check(self, at: location)
        return validation.violations
    }
}
