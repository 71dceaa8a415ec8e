import HTTPCommon
import JSON
import Ledger
import NodeRoutes
import Shapes

/// The schemas of carts and of the cluster.
extension OpenAPI {
    static let carts: JSONValue = holds + ClusterBody.schemas + history

    private static let holds: JSONValue = [
        "HoldRequest": closed(
            [
                "requestId": uuid,
                "cart": secret,
                "reservation": uuid,
                "replaces": uuid,
                "lines": [
                    "type": "array", "minItems": 1, "maxItems": 50,
                    "items": closed(
                        [
                            "sku": ref("SKU"),
                            "quantity": [
                                "type": "integer", "minimum": 1,
                                "description": "At most 1,000 whole units.",
                            ],
                            "location": ref("Identifier"),
                        ],
                        optional: ["location"]
                    ),
                ],
                "ttlMs": ttl,
                "mayRequest": typed(
                    "boolean",
                    "Accepts units of an offline store as `waiting` units, which are no promise. The default is false."
                ),
            ],
            optional: ["reservation", "replaces", "ttlMs", "mayRequest"]
        ),
        "HoldChange": closed(
            holdChange + confirmation,
            optional: ["ttlMs", "order", "recipient", "location"] + confirmation.members.map(\.name)
        ),
        "HoldAnswer": answer,
        "SessionRequest": closed([
            "token": typed("string", "The access token, or an empty string to sign out.")
        ]),
        "Session": closed(["name": optionalText, "role": optionalText]),
    ]

    private static let holdChange: JSONValue = [
        "requestId": uuid, "cart": secret, "ttlMs": ttl, "order": ref("Identifier"),
        "recipient": ref("Recipient"), "location": ref("Identifier"),
    ]

    private static let confirmation: JSONValue =
        RequestBody<Void>("") { body in
            _ = body.expectedPrices()
            _ = body.orderAmounts()
        }.schema["properties"] ?? [:]

    private static let history: JSONValue = [
        "ClusterHistory": closed(["points": list(of: "Vitals")]),
        "Vitals": closed(
            (["uptimeMs": ["type": "integer"]] as JSONValue)
                .adding(
                    Vitals.measures.map {
                        .init(name: $0.name, value: ["type": ["integer", "null"]])
                    }
                )
        ),
    ]

    private static let uuid: JSONValue = [
        "type": "string", "format": "uuid", "description": "A UUID in lower case.",
    ]
    private static let secret: JSONValue = [
        "type": "string", "pattern": "^[!-~]{22,128}$",
        "description":
            "A random secret that authorizes changes to the cart's holds. Don't share it.",
    ]
    private static let ttl: JSONValue = [
        "type": "integer", "minimum": 1, "maximum": 1_800_000,
        "description": "The hold's lifetime from now, in ms. The default is ten minutes.",
    ]

    private static let answer = closed([
        "hold": ref("Reservation"),
        "time": ref("Time"),
        "position": ["type": "integer"],
        "replayed": typed(
            "boolean",
            "Whether this repeats the answer to an earlier request with the same id."
        ),
    ])
}
