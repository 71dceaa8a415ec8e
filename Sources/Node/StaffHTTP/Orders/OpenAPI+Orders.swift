import HTTPCommon
import JSON
import Ledger
import LedgerQueries
import NodeRoutes
import Shapes

/// The schemas of payments, of the order policy and of customers' data.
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
            "id": nullable("string", "The `returnId` of the return, or the `refundId`."),
            "receipt": optionalText,
            "amount": ref("Price"),
        ]),
        "FoundSale": closed(
            ["sale": ref("Sale"), "order": ref("Reservation")],
            optional: ["sale", "order"]
        ),
        "OrderPolicy": RequestBody.orderPolicy.schema,
        "Recipient": closed(
            [
                "name": ["type": "string"], "contact": ["type": "string"],
                "address": typed("string", "The delivery address. Omit it for a pickup."),
            ],
            optional: ["address"]
        ),
        "OrderSearchRequest": RequestBody.orderSearch.schema,
        "CustomerRequest": RequestBody.customer.schema,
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
        "type": "array",
        "items": closed(
            ["label": ref("Identifier"), "amount": amount, "sku": ref("Identifier")],
            optional: ["sku"]
        ),
    ]
}
