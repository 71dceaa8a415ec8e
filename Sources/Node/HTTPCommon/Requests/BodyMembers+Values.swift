package import Ledger

/// Parses the values that several request bodies share.
extension BodyMembers {
    /// Parses `"price":{"amount":…,"currency":…}`, or returns nil if the member is null or absent.
    package func price(_ name: String = "price") throws(HTTPProblem) -> Money? {
        guard let price = try object(ifAny: name, allowing: ["amount", "currency"])
        else { return nil }
        let amount = try price.integer("amount")
        guard (0...LedgerLimits.priceMax).contains(amount) else {
            throw price.problem("amount", "must be 0 to \(LedgerLimits.priceMax)")
        }
        let currency = try price.text("currency")
        guard currency.utf8.count == 3,
            currency.utf8.allSatisfy({ (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) })
        else { throw price.problem("currency", "must be three capital letters") }
        return Money(amount: amount, currency: currency)
    }

    /// Parses `"recipient":{"name":…,"contact":…,"address":…}`, or returns nil if the member is absent.
    package func recipient() throws(HTTPProblem) -> Recipient? {
        guard let given = try object(ifAny: "recipient", allowing: ["name", "contact", "address"])
        else { return nil }
        return Recipient(
            name: try given.text("name"),
            contact: try given.text("contact"),
            address: try given.text(ifAny: "address") ?? ""
        )
    }

    /// Parses a payment in the form in which responses show it, or returns nil if the member is absent.
    func payment(ifAny name: String) throws(HTTPProblem) -> Payment? {
        let names: Set = ["receipt", "currency", "tenders", "change", "discounts"]
        guard let given = try object(ifAny: name, allowing: names) else { return nil }
        return try given.payment(receipt: try given.identifier("receipt"))
    }

    /// Parses this object's `currency`, `tenders`, `change` and `discounts`.
    package func payment(receipt: Reference) throws(HTTPProblem) -> Payment {
        Payment(
            receipt: receipt,
            currency: try text("currency"),
            tenders: try paymentParts("tenders"),
            change: try integer(ifAny: "change") ?? 0,
            discounts: try paymentParts("discounts")
        )
    }

    private func paymentParts(_ name: String) throws(HTTPProblem) -> [Payment.Part] {
        try (objects(ifAny: name, allowing: ["label", "amount"]) ?? []).map {
            part throws(HTTPProblem) in
            Payment.Part(label: try part.identifier("label"), amount: try part.integer("amount"))
        }
    }
}
