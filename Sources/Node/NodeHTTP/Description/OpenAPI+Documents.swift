import JSON
import Ledger
import LedgerAPI
import NodeRoutes
import Shapes

extension OpenAPI {
    /// The schemas of exact stock levels and of documents, which staff read.
    static let documents: JSONValue = [
        "Stock": LevelView.shape.schema,
        "Offer": measured(closed(locationFields.adding(members(Offer.self)) + versionField)),
        "Reservation": closed(
            [
                "reservation": ref("Identifier"),
                "owner": closed([
                    "kind": oneOf(["CUSTOMER", "STORE", "ORDER"]), "reference": ref("Identifier"),
                ]),
                "state": oneOf(["HELD", "CONFIRMED", "FULFILLED", "RELEASED", "EXPIRED"]),
                "lines": [
                    "type": "array",
                    "items": pricedLine(["requested", "fulfilled", "released", "returned"]),
                ],
                "expireTime": ref("Time"),
                "maxExpireTime": ref("Time"),
                "order": optionalText,
                "handover": oneOf(["PICKUP", "DELIVERY"]),
                "recipient": ref("Recipient"),
                "agreedTotal": totals(
                    "The total as agreed, for each currency. Absent if the order has no recorded price."
                ),
                "currentTotal": totals("The total without the cancelled units."),
                "amountDue": totals("What is still to be paid."),
                "payBy": ref("Time"),
                "expired": typed(
                    "boolean",
                    "Whether the order was cancelled because it wasn't paid by `payBy`."
                ),
                "payment": closed(["reference": ref("Identifier"), "time": ref("Time")])
                    + ["description": "Present once the whole order is paid."],
                "tillPayments": [
                    "type": "array",
                    "items": closed(["receipt": ref("Identifier"), "amount": ref("Price")]),
                    "description": "What stores' tills have taken for the order, after discounts.",
                ],
                "refunds": list(of: "Refund"),
                "version": ref("Version"),
            ],
            optional: [
                "handover", "recipient", "agreedTotal", "currentTotal", "amountDue", "payBy",
                "expired", "payment", "tillPayments", "refunds",
            ]
        ),
        "Transfer": Transfer.shape.schema,
        "Sale": closed(
            [
                "sale": ref("Identifier"),
                "lines": ["type": "array", "items": pricedLine(["sold", "returned"])],
                "payment": ref("Payment"),
                "refunds": list(of: "Refund"),
                "version": ref("Version"),
            ],
            optional: ["payment", "refunds"]
        ),
    ]

    /// The schemas of journal entries.
    static let movements: JSONValue = [
        "MovementList": page("entries", of: "JournalEntry"),
        "JournalEntry": closed(
            [
                "sequence": ["type": "integer", "format": "int64"],
                "position": ["type": "integer", "format": "int64"],
                "time": ref("Time"),
                "kind": oneOf(kinds),
                "request": optionalText,
                "batchIndex": typed(
                    "integer",
                    "The command's index, if it was part of an atomic batch."
                ),
                "actor": optionalText,
                "refused": ["type": "boolean"],
                "refusal": ref("Problem"),
                "reason": optionalText,
                "document": optionalText,
                "movements": list(of: "Movement"),
                "reservation": ref("Reservation"),
                "sale": ref("Sale"),
                "refund": ref("Refund"),
                "erasedOrders": list(of: "Identifier"),
                "transfer": ref("Transfer"),
                "offer": ref("Offer"),
                "fact": ref("Fact"),
                "curedBy": ref("FactMark"),
            ],
            optional: [
                "batchIndex", "refusal", "reservation", "sale", "transfer", "offer", "fact",
                "curedBy", "refund", "erasedOrders",
            ]
        ),
        "Movement": amounts(
            locationFields,
            buckets,
            ["after": amounts([:], buckets, versionField)]
        ),
    ]

    /// Returns an object schema with the `first` properties, then a quantity for each name, then the `last` ones.
    private static func amounts(
        _ first: JSONValue,
        _ names: [String],
        _ last: JSONValue = [:]
    ) -> JSONValue {
        closed(first.adding(names.map { .init(name: $0, value: ref("Quantity")) }) + last)
    }

    /// Returns the schema of a line with these quantities, and with its unit price if that was recorded.
    ///
    /// A measured line with a price also has its total.
    private static func pricedLine(_ names: [String]) -> JSONValue {
        let quantities = locationFields.adding(
            names.map { .init(name: $0, value: ref("Quantity")) }
        )
        return closed(
            quantities + ["price": ref("Price"), "total": ref("Price")],
            optional: ["price", "total"]
        )
    }

    private static func totals(_ description: String) -> JSONValue {
        list(of: "Price") + ["description": .text(description)]
    }

    private static let versionField: JSONValue = ["version": ref("Version")]

    private static let buckets = ["onHand", "reserved", "allotted", "unavailable", "incoming"]

    private static let locationFields: JSONValue = [
        "sku": ref("SKU"), "location": ref("Identifier"),
    ]

    private static let kinds = (UInt8.min...UInt8.max)
        .compactMap { JournalRow.Kind(rawValue: $0)?.word }
}
