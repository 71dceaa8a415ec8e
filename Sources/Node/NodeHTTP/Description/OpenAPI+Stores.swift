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
        "SourceHealth": SourceHealth.shape.schema,
        "Conflict": Conflict.shape.schema,
        "ConflictList": page("conflicts", of: "Conflict"),
        "FactMark": [
            "description": "Identifies one fact of one store; null if there is no fact.",
            "type": ["object", "null"],
            "properties": FactMark.shape.schema["properties"] ?? [:],
            "required": ["location", "epoch", "sequence"],
            "additionalProperties": false,
        ],
        "Fact": FactTrace.shape.schema,
    ]
}
