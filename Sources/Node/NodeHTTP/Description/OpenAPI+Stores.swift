import JSON
import Ledger
import LedgerAPI

extension OpenAPI {
    /// The schemas of stores' agents, their facts and their conflicts.
    static let stores: JSONValue = [
        "Store": closed([
            "location": ref("Identifier"),
            "state": oneOf(["ACTIVE", "FROZEN"]),
            "epoch": count("Raised when rights are revoked or another agent takes over."),
            "instance": ref("Identifier"),
            "lastFact": count("The last fact that was taken in; 0: none yet."),
            "lastSeen": ref("Time"),
            "silentMs": count("Since then, by the ledger's time."),
            "knownThrough": nullable(
                "string",
                "Everything that happened at the store until then is known."
            ),
            "ageMs": nullable(
                "integer",
                "Since then, by the ledger's time; null: it never told all."
            ),
            "allotted": ref("Quantity"),
            "facts": count("Facts taken in."),
            "openConflicts": count("Conflicts that are open; 1,000: that many or more."),
            "quarantined": count("Facts that are put aside; 1,000: that many or more."),
            "onlineShare": count("Percent of what is on hand that is never allotted."),
            "releasesHolds": typed(
                "boolean",
                "Whether holds are released when a late fact has taken what they promised."
            ),
            "version": ref("Version"),
        ]),
        "StoreList": page("stores", of: "Store"),
        "Conflict": closed([
            "conflict": typed("string", "Names it where it is decided."),
            "kind": oneOf(Conflict.Kind.allCases.map(\.word)),
            "location": ref("Identifier"),
            "sku": optionalText,
            "position": ["type": "integer", "format": "int64"],
            "time": ref("Time"),
            "fact": ref("FactMark"),
            "quantity": ref("Quantity"),
            "promises": list(of: "Identifier"),
            "mismatch": optionalText,
            "wanted": ref("Price"),
        ]),
        "ConflictList": page("conflicts", of: "Conflict"),
        "FactMark": [
            "description": "Which fact of which store; null for no fact.",
            "type": ["object", "null"],
            "properties": mark,
            "required": ["location", "epoch", "sequence"],
            "additionalProperties": false,
        ],
        "Fact": closed(
            mark + [
                "claimedTime": ref("Time"),
                "prices": list(of: "Price"),
                "notes": ["type": "array", "items": oneOf(FactFate.all.words)],
                "payment": payment,
            ],
            optional: ["payment"]
        ),
    ]

    private static let mark: JSONValue = [
        "location": ref("Identifier"),
        "epoch": ["type": "integer", "minimum": 1],
        "sequence": ["type": "integer", "format": "int64", "minimum": 1],
    ]

    private static let payment: JSONValue = {
        let amount: JSONValue = [
            "type": "integer", "format": "int64", "description": "Minor units.",
        ]
        let parts: JSONValue = [
            "type": "array", "items": closed(["label": ref("Identifier"), "amount": amount]),
        ]
        return closed([
            "receipt": ref("Identifier"), "currency": ["type": "string"], "tenders": parts,
            "change": amount, "discounts": parts,
        ])
    }()
}
