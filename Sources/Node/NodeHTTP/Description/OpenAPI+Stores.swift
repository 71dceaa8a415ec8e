import JSON
import Ledger
import LedgerAPI
import NodeRoutes
import Shapes

extension OpenAPI {
    /// The schemas of stores' agents, their facts and their conflicts.
    static let stores: JSONValue = [
        "Store": closed([
            "location": ref("Identifier"),
            "state": oneOf(["ACTIVE", "FROZEN"]),
            "epoch": count("Increases when allotments are revoked or another agent takes over."),
            "instance": ref("Identifier"),
            "lastFact": count(
                "The sequence number of the last fact accepted; 0 if there is none yet."
            ),
            "lastSeen": ref("Time"),
            "silentMs": count("The time since `lastSeen`, by the ledger's clock."),
            "knownThrough": nullable(
                "string",
                "The ledger has every fact that happened at the store up to this time."
            ),
            "ageMs": nullable(
                "integer",
                "The time since `knownThrough`, by the ledger's clock; null if the store has never been fully in sync."
            ),
            "allotted": ref("Quantity"),
            "facts": count("The number of facts accepted."),
            "openConflicts": count("The number of open conflicts, capped at 1,000."),
            "quarantined": count("The number of quarantined facts, capped at 1,000."),
            "onlineShare": count(
                "The percentage of the stock on hand that is never allotted to the store."
            ),
            "releasesHolds": typed(
                "boolean",
                "Whether holds are released automatically when a late fact has taken their stock."
            ),
            "version": ref("Version"),
        ]),
        "StoreList": page("stores", of: "Store"),
        "Conflict": closed([
            "conflict": typed("string", "The id with which the conflict is resolved."),
            "kind": oneOf(Conflict.Kind.allCases.map(\.word)),
            "location": ref("Identifier"),
            "sku": optionalText,
            "position": ["type": "integer", "format": "int64"],
            "time": ref("Time"),
            "fact": ref("FactMark"),
            "quantity": ref("Quantity"),
            "damaged": ref("Quantity"),
            "promises": list(of: "Identifier"),
            "mismatch": optionalText,
            "wanted": ref("Price"),
        ]),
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
