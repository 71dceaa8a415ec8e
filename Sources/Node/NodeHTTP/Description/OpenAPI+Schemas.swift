import HTTPCommon
import JSON
import Ledger
import LedgerAPI
import NodeRoutes
import Shapes
import StaffHTTP

extension OpenAPI {
    /// All schemas, each of which lists every property that it allows; a test validates real responses against them.
    static let schemas = basics + catalogue + documents + movements + stores + carts + staff

    private static let money: JSONValue = [
        "amount": [
            "type": "integer", "format": "int64", "description": "In minor units, such as cents.",
        ],
        "currency": ["type": "string", "pattern": "^[A-Z]{3}$", "description": "ISO 4217."],
    ]

    private static let basics: JSONValue = [
        "Identifier": [
            "type": "string",
            "description": "1 to 64 printable ASCII characters without spaces.",
            "pattern": "^[!-~]{1,64}$",
        ],
        "SKU": [
            "type": "string",
            "description":
                "1 to 64 bytes of letters, digits and symbols, with single spaces inside.",
            "pattern": "^[^ ]+( [^ ]+)*$",
        ],
        "Quantity": [
            "type": "integer", "format": "int64",
            "description":
                """
            A number of pieces, or of a measured item's smallest steps: 1250 with 3 `decimals` is 1.250. It can be \
            negative, such as after a store's late sale.
            """,
        ],
        "Version": count(
            "Increases with each change of the record; 0 if the record doesn't exist."
        ),
        "Time": [
            "type": "string", "format": "date-time",
            "description": "A time by the ledger's clock, in UTC, with microseconds.",
        ],
        "Money": closed(money),
        "Price": [
            "description": "Null if there is no price.",
            "type": ["object", "null"],
            "properties": money,
            "required": ["amount", "currency"],
            "additionalProperties": false,
        ],
        "Attributes": [
            "type": "object", "additionalProperties": ["type": "string"],
        ],
        "PageToken": nullable(
            "string",
            "Pass it as `page_token` to get the next page; null on the last page."
        ),
        "Problem": closed(
            [
                "type": [
                    "type": "string", "format": "uri",
                    "enum": .array(Reason.all.map { .text($0.type) }),
                ],
                "title": ["type": "string"],
                "status": ["type": "integer"],
                "reason": oneOf(Reason.all.map(\.httpName)),
                "detail": ["type": "string"],
                "parameter": typed("string", "The name of the invalid parameter."),
                "stalenessMs": nullable(
                    "integer",
                    "With STALE: the node's current staleness bound."
                ),
                "position": typed(
                    "integer",
                    "With SESSION_AHEAD: the position that the node has reached."
                ),
                "write": typed("integer", "For a batch: the index of the write that was refused."),
                "violations": [
                    "type": "array", "description": "Every invalid field.",
                    "items": closed([
                        "field": ["type": "string"], "description": ["type": "string"],
                    ]),
                ],
                "lines": [
                    "type": "array", "items": Shortage.shape.schema,
                    "description": "With INSUFFICIENT_STOCK: the lines that lack stock.",
                ],
                "prices": [
                    "type": "array", "items": LinePrice.shape.schema,
                    "description":
                        "With PRICE_CHANGED: the current prices of the lines that differ.",
                ],
                "sku": ref("SKU"),
                "location": ref("Identifier"),
                "reservation": ref("Identifier"),
                "state": typed("string", "With RESERVATION_CLOSED: the reservation's state."),
                "limit": typed(
                    "string",
                    "With HOLD_QUOTA_EXCEEDED: the maximum number of open holds."
                ),
                "obstacle": typed("string", "With UNIT_FIXED: the number of the cause."),
            ],
            optional: [
                "detail", "parameter", "stalenessMs", "position", "violations", "lines", "prices",
                "sku",
                "location", "reservation", "state", "limit", "obstacle", "write",
            ]
        ),
        "Liveness": closed(["live": ["type": "boolean"]]),
        "Health": HealthReport.shape.schema,
        "Description": ["type": "object"],
    ]
}
