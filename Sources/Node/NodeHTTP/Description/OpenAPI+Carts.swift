import JSON
import NodeRoutes
import Shapes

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
            ],
            optional: ["reservation", "replaces", "ttlMs"]
        ),
        "HoldChange": closed(
            [
                "requestId": uuid, "cart": secret, "ttlMs": ttl, "order": ref("Identifier"),
                "recipient": ref("Recipient"),
                "expectedPrices": [
                    "type": "array",
                    "items": closed([
                        "sku": ref("SKU"), "location": ref("Identifier"), "price": ref("Price"),
                    ]),
                    "description": "The unit prices that the customer has seen.",
                ],
            ],
            optional: ["ttlMs", "order", "recipient", "expectedPrices"]
        ),
        "HoldAnswer": answer,
        "SessionRequest": closed([
            "token": typed("string", "The access token, or an empty string to sign out.")
        ]),
        "Session": closed(["name": optionalText, "role": optionalText]),
        "Cluster": closed([
            "cluster": typed("string", "The cluster's id."),
            "node": ref("NodeState"),
            "leader": nullable("object", "The leader's NodeState; null if no leader replies."),
            "configurationPosition": ["type": "integer"],
            "joint": typed("boolean", "Whether a membership change is in joint consensus."),
            "joining": optionalText,
            "transferTarget": optionalText,
            "members": list(of: "Member"),
            "ports": ref("Ports"),
            "uptimeMs": ["type": "integer"],
            "clocksDisputed": typed("boolean", "Whether no majority of the voters' clocks agrees."),
            "recent": list(of: "Vitals"),
            "counters": [
                "type": "object", "additionalProperties": ["type": "number"],
                "description": "This node's counters, by their names in `/metrics`.",
            ],
            "requests": ref("Durations"),
            "http": ref("Durations"),
        ]),
        "NodeState": closed([
            "id": ["type": "string"],
            "role": oneOf(["leader", "follower", "candidate", "learner"]),
            "term": ["type": "integer"],
            "leader": optionalText,
            "position": typed("integer", "The last applied position, which reads reflect."),
            "commit": ["type": "integer"],
            "stored": ["type": "integer"],
            "logFirst": ["type": "integer"],
            "logLast": ["type": "integer"],
            "stalenessMs": [
                "type": ["integer", "null"],
                "description": """
                The node's staleness bound at the time of this response; for other nodes it includes the time \
                since they were queried. Null if unknown.
                """,
            ],
            "ready": ["type": "boolean"],
            "writeRefusal": optionalText,
        ]),
        "Ports": closed([
            "certificatesEndSeconds": nullable(
                "integer",
                "When the node's last certificate expires, in seconds since 1970."
            ),
            "plaintext": [
                "type": "array", "items": ["type": "string"],
                "description":
                    "Addresses that other machines can reach and that don't use TLS.",
            ],
            "unguarded": [
                "type": "array", "items": ["type": "string"],
                "description":
                    "Addresses that other machines can reach and that have no access control.",
            ],
        ]),
        "Member": closed([
            "id": ["type": "string"],
            "part": oneOf(["voter", "learner", "incoming", "outgoing"]),
            "peerAddress": ["type": "string"],
            "connection": ["type": "string"],
            "mode": optionalText,
            "version": optionalText,
            "position": nullable(
                "integer",
                "The last position that the leader knows the member to have."
            ),
            "lag": nullable(
                "integer",
                "The number of the leader's log entries that the member lacks."
            ),
            "silentMs": nullable(
                "integer",
                "The time since the leader's last message from the member."
            ),
            "state": nullable(
                "object",
                "The NodeState that the member itself reports; null if it does not reply."
            ),
            "unansweredMs": nullable(
                "integer",
                "For how long the member has failed to answer this node's status queries."
            ),
            "disconnectedMs": nullable(
                "integer",
                "For how long this node has had no connection to the member."
            ),
            "clockAheadMs": typed(
                "integer",
                "How far the member's clock is ahead of the others; negative if behind, and 0 if within a second."
            ),
            "url": optionalText,
        ]),
        "Durations": closed([
            "boundsSeconds": [
                "type": "array", "items": ["type": "number"],
                "description": "The buckets' upper bounds. One more bucket has no bound.",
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
