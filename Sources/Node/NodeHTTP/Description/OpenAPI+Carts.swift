import JSON

/// The schemas of carts and of the cluster.
extension OpenAPI {
    static let carts: JSONValue = [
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
                            "quantity": ["type": "integer", "minimum": 1, "maximum": 1_000],
                            "location": ref("Identifier"),
                        ],
                        optional: ["location"]
                    ),
                ],
                "ttlMs": ttl,
            ],
            optional: ["reservation", "replaces", "ttlMs"]
        ),
        "HoldChange": closed(
            [
                "requestId": uuid, "cart": secret, "ttlMs": ttl, "order": ref("Identifier"),
                "recipient": recipient,
            ],
            optional: ["ttlMs", "order", "recipient"]
        ),
        "HoldAnswer": answer,
        "SessionRequest": closed([
            "token": typed("string", "Empty to sign out.")
        ]),
        "Session": closed(["name": optionalText, "role": optionalText]),
        "Cluster": closed([
            "cluster": typed("string", "The cluster's identity."),
            "node": ref("NodeState"),
            "leader": nullable("object", "A NodeState; null when none answers."),
            "configurationPosition": ["type": "integer"],
            "joint": typed("boolean", "Two majorities decide together."),
            "joining": optionalText,
            "transferTarget": optionalText,
            "members": list(of: "Member"),
            "ports": ref("Ports"),
            "uptimeMs": ["type": "integer"],
            "clocksDisputed": typed("boolean", "No majority of the voters' clocks agrees."),
            "recent": list(of: "Vitals"),
            "counters": [
                "type": "object", "additionalProperties": ["type": "number"],
                "description": "The node's own, by their names in `/metrics`.",
            ],
            "requests": ref("Durations"),
            "http": ref("Durations"),
        ]),
        "NodeState": closed([
            "id": ["type": "string"],
            "role": oneOf(["leader", "follower", "candidate", "learner"]),
            "term": ["type": "integer"],
            "leader": optionalText,
            "position": typed("integer", "What is applied, and shown to readers."),
            "commit": ["type": "integer"],
            "stored": ["type": "integer"],
            "logFirst": ["type": "integer"],
            "logLast": ["type": "integer"],
            "stalenessMs": [
                "type": ["integer", "null"],
                "description": """
                An upper bound on the age of what it shows, when this answer is written; of other nodes the \
                time since they were asked is in it. Null when unknown.
                """,
            ],
            "ready": ["type": "boolean"],
            "writeRefusal": optionalText,
        ]),
        "Ports": closed([
            "certificatesEndSeconds": nullable(
                "integer",
                "When the node has no valid certificate any more, since 1970."
            ),
            "plaintext": [
                "type": "array", "items": ["type": "string"],
                "description":
                    "Addresses open to other machines where everything passes in the clear.",
            ],
            "unguarded": [
                "type": "array", "items": ["type": "string"],
                "description": "Those where whoever comes may do everything.",
            ],
        ]),
        "Member": closed([
            "id": ["type": "string"],
            "part": oneOf(["voter", "learner", "incoming", "outgoing"]),
            "peerAddress": ["type": "string"],
            "connection": ["type": "string"],
            "mode": optionalText,
            "version": optionalText,
            "position": nullable("integer", "What the leader knows that it has."),
            "lag": nullable("integer", "Entries of the leader's log that it lacks."),
            "silentMs": nullable("integer", "So long the leader has heard nothing of it."),
            "state": nullable(
                "object",
                "A NodeState, told by the member itself; null when it does not answer."
            ),
            "unansweredMs": nullable("integer", "So long this node has asked it in vain."),
            "disconnectedMs": nullable("integer", "So long this node has had no connection to it."),
            "clockAheadMs": typed(
                "integer",
                "Ahead of the others' clocks, below 0 behind; 0 within a second."
            ),
            "url": optionalText,
        ]),
        "Durations": closed([
            "boundsSeconds": [
                "type": "array", "items": ["type": "number"],
                "description": "Upper bounds; a last bucket without one follows.",
            ],
            "counts": ["type": "array", "items": ["type": "integer"]],
            "sumSeconds": ["type": "number"],
        ]),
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

    /// The schema of a line that lacks stock, with its requested and available quantities.
    static let shortage = closed(
        [
            "sku": ref("SKU"), "location": optionalText, "requested": ref("Quantity"),
            "available": ref("Quantity"),
            "unreachable": [
                "type": "integer", "minimum": 1,
                "description": "Further units that are allotted to a store that can't be reached.",
            ],
        ],
        optional: ["unreachable"]
    )

    private static let uuid: JSONValue = [
        "type": "string", "format": "uuid", "description": "In lower case.",
    ]
    private static let secret: JSONValue = [
        "type": "string", "pattern": "^[!-~]{22,128}$",
        "description": "Random, and told to nobody: it is the right to change the cart's holds.",
    ]
    private static let ttl: JSONValue = [
        "type": "integer", "minimum": 1, "maximum": 1_800_000,
        "description": "How long from now, in ms; ten minutes when it is left out.",
    ]

    private static let recipient = closed(
        [
            "name": ["type": "string"], "contact": ["type": "string"],
            "address": typed("string", "Left out when it is picked up."),
        ],
        optional: ["address"]
    )

    private static let answer = closed([
        "hold": ref("Reservation"),
        "time": ref("Time"),
        "position": ["type": "integer"],
        "replayed": typed("boolean", "The same request was answered before."),
    ])
}
