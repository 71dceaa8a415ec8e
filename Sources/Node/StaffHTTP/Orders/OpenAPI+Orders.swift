import JSON
import NodeRoutes

/// The schemas of payments, of the order policy, and of customers' data.
extension OpenAPI {
    static let orders: JSONValue = [
        "Payment": closed(
            [
                "receipt": ref("Identifier"), "currency": ["type": "string"],
                "tenders": paymentParts,
                "change": amount, "discounts": paymentParts,
            ],
            optional: ["change", "discounts"]
        ),
        "Refund": closed([
            "id": nullable("string", "The `returnId` of the return."),
            "receipt": optionalText,
            "amount": ref("Price"),
        ]),
        "FoundSale": closed(
            ["sale": ref("Sale"), "order": ref("Reservation")],
            optional: ["sale", "order"]
        ),
        "OrderPolicy": closed([
            "unpaidMinutes": count(
                "The minutes after which a new order expires if it isn't paid. With 0, only visitors' orders expire, after 3 days."
            ),
            "recipientDays": count(
                "The days after which a closed order's recipient is erased. 0 means never."
            ),
        ]),
        "Recipient": closed(
            [
                "name": ["type": "string"], "contact": ["type": "string"],
                "address": typed("string", "The delivery address. Omit it for a pickup."),
            ],
            optional: ["address"]
        ),
        "CustomerRequest": closed(
            [
                "order": typed(
                    "string",
                    "The number of one order. Give either `order` or `contact`."
                ),
                "contact": typed(
                    "string",
                    "An e-mail address or a phone number. Case and a phone number's punctuation are ignored."
                ),
            ],
            optional: ["order", "contact"]
        ),
        "Erasure": closed([
            "erasedOrders": list(of: "Identifier"),
            "position": ["type": "integer", "format": "int64"],
        ]),
        "CustomerExport": closed(["orders": list(of: "Reservation")]),
    ]

    private static let amount: JSONValue = [
        "type": "integer", "format": "int64", "description": "In minor units, such as cents.",
    ]
    private static let paymentParts: JSONValue = [
        "type": "array", "items": closed(["label": ref("Identifier"), "amount": amount]),
    ]
}
