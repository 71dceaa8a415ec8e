package import JSON
package import Ledger
import LedgerAPI
import Shapes

/// Parses the values that several request bodies share.
extension BodyMembers {
    /// The schema of a list that must not be empty, to which its items are added.
    package static let nonEmptyList: JSONValue = ["type": "array", "minItems": 1]

    /// Returns the value for which a member's word stands, or nil if the member is absent.
    package func choice<Value>(
        ifAny name: String,
        _ choices: KeyValuePairs<String, Value>
    ) -> Value? {
        let words = choices.map(\.key)
        let form = "must be \(words.dropLast().joined(separator: ", ")) or \(words.last ?? "")"
        return parsed(ifAny: name, OpenAPI.oneOf(words), form) { word in
            choices.first { $0.key == word }?.value
        }
    }

    package func date(ifAny name: String) -> CalendarDate? {
        parsed(ifAny: name, ["type": ["string", "null"], "format": "date"], CalendarDate.form) {
            CalendarDate($0)
        }
    }

    /// Returns the version that an edit expects to replace, or nil if the edit is unconditional.
    package func expectedVersion() -> UInt64? {
        let about =
            "The write is refused unless the record has this version. 0 means that it must not exist yet."
        return integer(ifAny: "expectedVersion", OpenAPI.count(about)).flatMap {
            UInt64(exactly: $0) ?? fail("expectedVersion", "must not be negative")
        }
    }

    /// Parses `{"amount":…,"currency":…}`, or returns nil if the member is null or absent.
    package func price(
        ifAny name: String,
        _ schema: @autoclosure Schema = OpenAPI.ref("Price")
    ) -> Money? {
        guard let price = object(ifAny: name, schema()) else { return nil }
        let amount = price.integer("amount")
        let isInRange = (0...LedgerLimits.priceMax).contains(amount)
        price.check(isInRange, "amount", "must be 0 to \(LedgerLimits.priceMax)")
        let currency = price.text("currency")
        let areCapitals = currency.utf8.allSatisfy { UInt8(ascii: "A")...UInt8(ascii: "Z") ~= $0 }
        price.check(
            currency.utf8.count == 3 && areCapitals,
            "currency",
            "must be three capital letters"
        )
        return Money(amount: amount, currency: currency)
    }

    /// Parses a required amount, whose schema allows no null.
    package func price(_ name: String) -> Money {
        required(name, price(ifAny: name, OpenAPI.ref("Money"))) ?? Money(amount: 0, currency: "")
    }

    /// Parses `"recipient":{"name":…,"contact":…,"address":…}`, or returns nil if the member is absent.
    package func recipient() -> Recipient? {
        object(ifAny: "recipient", OpenAPI.ref("Recipient")).map {
            Recipient(
                name: $0.text("name"),
                contact: $0.text("contact"),
                address: $0.text(ifAny: "address") ?? ""
            )
        }
    }

    /// Parses this object's `currency`, `tenders`, `change` and `discounts`.
    package func payment(receipt: Reference) -> Payment {
        func parts(_ name: String) -> [Payment.Part] {
            objects(name).map {
                var part = Payment.Part(label: $0.identifier("label"), amount: $0.integer("amount"))
                part.sku = $0.identifier(ifAny: "sku")
                return part
            }
        }
        return Payment(
            receipt: receipt,
            currency: text("currency"),
            tenders: parts("tenders"),
            change: integer(ifAny: "change") ?? 0,
            discounts: parts("discounts")
        )
    }
}

/// Parses the members with which an order is made.
extension BodyMembers {
    package func expectedPrices() -> [LinePrice] {
        let about = "The unit prices that the customer has seen."
        return (objects(ifAny: "expectedPrices", OpenAPI.typed("array", about)) ?? []).map { line in
            let (sku, location): (SKU, LocationID) = (
                line.identifier("sku"), line.identifier("location")
            )
            line.require("price", isGiven: line.has("price"))
            return LinePrice(sku: sku, location: location, price: line.price(ifAny: "price"))
        }
    }

    /// Parses the amounts that don't follow from the unit prices.
    package func orderAmounts() -> (lineTotals: [LineTotal], shipping: Money?, discount: Money?) {
        let about =
            "The totals of the lines that don't cost their price times their quantity, as in 3 for 10.00."
        let totals = objects(ifAny: "lineTotals", OpenAPI.typed("array", about))?.map { line in
            LineTotal(
                sku: line.identifier("sku"),
                location: line.identifier("location"),
                total: line.price("total")
            )
        }
        return (totals ?? [], price(ifAny: "shipping"), price(ifAny: "discount"))
    }
}
