import JSON
import Ledger
import NodeRoutes
import Shapes

extension OpenAPI {
    /// The schemas of the digital channel's reads: items, locations, availability and changes.
    static let catalogue: JSONValue = [
        "AvailabilityList": closed(
            ["location": ref("Identifier"), "items": list(of: "Availability")],
            optional: ["location"]
        ),
        "Availability": measured(
            closed(["sku": ref("SKU"), "status": oneOf(stockWords + ["UNKNOWN_ITEM"])] + available)
        ),
        "BatchGet": closed([
            "skus": [
                "type": "array", "items": ref("SKU"), "minItems": 1, "maxItems": 1_000,
            ]
        ]),
        "Item": shown(Item.self, more: Item.aliasShape.schema["properties"] ?? [:]),
        "ItemList": closed(
            [
                "items": list(of: "Item"),
                "variants": [
                    "type": "object", "additionalProperties": list(of: "Item"),
                    "description":
                        "With `group=product`: up to 250 variants of each product in `items`, by its id.",
                ],
                "facets": [
                    "type": "object",
                    "additionalProperties": ["type": "array", "items": ["type": "string"]],
                    "description": "The attribute values among the results, by attribute name.",
                ],
                "nextPageToken": ref("PageToken"),
            ],
            optional: ["variants", "facets"]
        ),
        "ItemLocations": closed([
            "sku": ref("SKU"),
            "locations": list(of: "ItemLocation"),
            "nextPageToken": ref("PageToken"),
        ]),
        "ItemLocation": measured(
            closed(
                [
                    "location": ref("Identifier"),
                    "name": ["type": "string"],
                    "kind": oneOf(kinds),
                    "status": oneOf(stockWords),
                    "incoming": typed(
                        "boolean",
                        "Whether more units are in transit to the location."
                    ),
                    "expected": [
                        "type": "string", "format": "date",
                        "description":
                            "The earliest day on which a purchase order should bring more. It may have passed.",
                    ],
                ] + available,
                optional: ["incoming", "expected"]
            )
        ),
        "Location": shown(Location.self, more: ["agent": ref("Heard")]),
        "Heard": closed([
            "lastSeen": ref("Time"),
            "silentMs": count(
                "The time since the agent was last seen, by the ledger's clock. It grows while the store is offline."
            ),
        ]),
        "LocationList": page("locations", of: "Location"),
        "ChangeList": closed([
            "events": list(of: "Change"),
            "next": count("The cursor to pass as `after` in the next poll."),
        ]),
        "Change": closed([
            "event": oneOf(["availability", "price", "item", "location"]),
            "data": typed(
                "object",
                """
                An Availability (with `location` if it is for one location), a price, an Item or a Location, plus \
                `position` and `prev`.
                """
            ),
        ]),
    ]

    /// The properties that every availability object has.
    private static let available: JSONValue = [
        "available": [
            "type": "integer", "minimum": 0,
            "description":
                "The quantity on the shelf as the ledger last knew it, up to 100 whole units.",
        ],
        "availableCapped": typed(
            "boolean",
            "Whether there may be more units than `available` shows."
        ),
        "guaranteed": [
            "type": "integer", "minimum": 0,
            "description":
                "The part of `available` that can be reserved without contacting any store.",
        ],
        "connected": typed(
            "boolean",
            "False if a store is offline. Then only `guaranteed` units are sure to be reservable."
        ),
        "knownThrough": [
            "type": ["string", "null"], "format": "date-time",
            "description":
                "The stores' sales up to this time are included. Null without an agent, or before its first report.",
        ],
        "price": ref("Price"),
        "version": ref("Version"),
    ]

    private static let stockWords = ["IN_STOCK", "LOW_STOCK", "OUT_OF_STOCK", "BACKORDER"]
    private static let kinds = ["STORE", "WAREHOUSE"]
}
