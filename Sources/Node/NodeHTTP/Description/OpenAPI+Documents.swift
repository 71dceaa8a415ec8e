import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NodeInterface
import NodeRoutes
import Shapes

extension OpenAPI {
    /// The schemas of exact stock levels and of documents, which staff read.
    static let documents: JSONValue = [
        "Stock": LevelView.shape.schema,
        "Offer": measured(
            closed(locationFields.adding(members(Offer.self)) + ["version": ref("Version")])
        ),
        "Reservation": closed(
            reservation + (Reservation.moneyShape.schema["properties"] ?? [:]),
            optional: Reservation.moneyShape.optionalNames + [
                "handover", "recipient", "agreedTotal", "currentTotal", "amountDue", "payBy",
                "expired", "payment", "tillPayments", "refunds", "booking", "atRisk", "routing",
            ]
        ),
        "OrderBalance": OrderBalance.shape.schema,
        "OrderBooking": OrderBooking.shape.schema,
        "OrderRouting": OrderRouting.shape.schema,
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

    /// The properties of a reservation that are written by hand.
    private static let reservation: JSONValue = [
        "reservation": ref("Identifier"),
        "owner": closed([
            "kind": oneOf(["CUSTOMER", "STORE", "ORDER"]), "reference": ref("Identifier"),
        ]),
        "state": oneOf([
            "HELD", "REQUESTED", "CONFIRMED", "FULFILLED", "RELEASED", "EXPIRED",
        ]),
        "lines": [
            "type": "array",
            "items": pricedLine(
                ["requested", "fulfilled", "released", "returned"],
                more: waiting
            ),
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
            + [
                "description":
                    "Present once the whole order was paid. `balance` shows what is due or owed since."
            ],
        "tillPayments": [
            "type": "array",
            "items": closed(["receipt": ref("Identifier"), "amount": ref("Price")]),
            "description": "What stores' tills have taken for the order, after discounts.",
        ],
        "refunds": list(of: "Refund"),
        "booking": ref("OrderBooking"),
        "atRisk": typed(
            "boolean",
            "Whether the order may not be filled. Only a lookup of the order says so."
        ),
        "routing": ref("OrderRouting"),
        "version": ref("Version"),
    ]

    /// The schemas of journal entries.
    static let movements: JSONValue = [
        "MovementList": page("entries", of: "JournalEntry"),
        "JournalEntry": journalEntry, "Movement": NamedMovement.shape.schema,
    ]

    /// The schema of an entry, which lists `fact` and `curedBy` last.
    private static var journalEntry: JSONValue {
        let (shape, causes) = (HistoryEntry.shape(MeasureDirectory()), ["fact", "curedBy"])
        return shape.only(shape.without(causes).properties.map(\.name) + causes).schema
    }

    /// Returns the schema of a line with these quantities, and with its unit price if that was recorded.
    ///
    /// An order's line with a price, and a sale's measured line, also have a total. The properties in `more` are optional.
    private static func pricedLine(_ names: [String], more: JSONValue = [:]) -> JSONValue {
        let quantities = locationFields.adding(
            names.map { .init(name: $0, value: ref("Quantity")) }
        )
        return closed(
            quantities + more + ["price": ref("Price"), "total": ref("Price")],
            optional: more.members.map(\.name) + ["price", "total"]
        )
    }

    private static func totals(_ description: String) -> JSONValue {
        list(of: "Price") + ["description": .text(description)]
    }

    private static let waiting: JSONValue = [
        "waiting": typed(
            "integer",
            "The units that are not reserved: a store has yet to promise them, or they were not found."
        )
    ]

    private static let locationFields: JSONValue = [
        "sku": ref("SKU"), "location": ref("Identifier"),
    ]
}
