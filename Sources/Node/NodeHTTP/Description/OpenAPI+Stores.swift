import HTTPCommon
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NodeRoutes
import Shapes

extension OpenAPI {
    /// The schemas of stores' agents, their facts and their conflicts.
    static let stores: JSONValue = [
        "Store": StoreReport.shape.schema,
        "StoreList": page("stores", of: "Store"),
        "Conflict": Conflict.shape.schema,
        "ConflictList": page("conflicts", of: "Conflict"),
        "FactMark": [
            "description": "Identifies one fact of one store; null if there is no fact.",
            "type": ["object", "null"],
            "properties": mark,
            "required": ["location", "epoch", "sequence"],
            "additionalProperties": false,
        ],
        "Fact": closed(
            mark + [
                "claimedTime": ref("Time"),
                "prices": list(of: "Price"),
                "totals": [
                    "type": "array", "items": ["type": "integer", "format": "int64"],
                    "description":
                        "What each line came to, in minor units. Present if a line is measured.",
                ],
                "notes": ["type": "array", "items": oneOf(FactFate.all.words)],
                "payment": ref("Payment"),
                "reason": ref("Identifier"),
                "document": ref("Identifier"),
            ],
            optional: ["totals", "payment", "reason", "document"]
        ),
    ]

    private static let mark: JSONValue = [
        "location": ref("Identifier"),
        "epoch": ["type": "integer", "minimum": 1],
        "sequence": ["type": "integer", "format": "int64", "minimum": 1],
    ]
}
