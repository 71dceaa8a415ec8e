import JSON
import Ledger

extension OpenAPI {
    /// What the digital channel reads.
    static let catalogue: [JSONValue.Member] = [
        .init(name: "AvailabilityList", value: availabilityList),
        .init(name: "Availability", value: availability),
        .init(name: "BatchGet", value: batchGet),
        .init(name: "Item", value: item),
        .init(name: "ItemList", value: itemList),
        .init(name: "ItemLocations", value: itemLocations),
        .init(name: "ItemLocation", value: itemLocation),
        .init(name: "Location", value: location),
        .init(name: "Heard", value: agentLastSeen),
        .init(name: "LocationList", value: page("locations", of: "Location")),
        .init(name: "ChangeList", value: changeList),
        .init(name: "Change", value: change),
    ]

    private static let availabilityList: JSONValue = closed(
        ["location": ref("Identifier"), "items": list(of: "Availability")],
        optional: ["location"]
    )

    private static let changeList: JSONValue = closed([
        "events": list(of: "Change"),
        "next": [
            "type": "integer", "format": "int64", "minimum": 0,
            "description": "The cursor behind these, for `after`.",
        ],
    ])

    private static let change: JSONValue = closed([
        "event": oneOf(["availability", "price", "item", "location"]),
        "data": [
            "type": "object",
            "description":
                "An Availability (at a location with `location`), a price, an Item or a Location, with `position` and `prev`.",
        ],
    ])

    /// The members that every availability has.
    private static let available: [JSONValue.Member] = [
        .init(
            name: "available",
            value: [
                "type": "integer", "minimum": 0, "maximum": 100,
                "description": "Units on the shelf as the ledger last knew it, up to 100.",
            ]
        ),
        .init(
            name: "availableCapped",
            value: ["type": "boolean", "description": "There may be more than `available`."]
        ),
        .init(
            name: "guaranteed",
            value: [
                "type": "integer", "minimum": 0, "maximum": 100,
                "description":
                    "The part of `available` that can be promised without asking any store.",
            ]
        ),
        .init(
            name: "connected",
            value: [
                "type": "boolean",
                "description":
                    "False if a store is offline. Then only `guaranteed` units are sure to be reservable.",
            ]
        ),
        .init(
            name: "knownThrough",
            value: [
                "type": ["string", "null"], "format": "date-time",
                "description":
                    "The stores' sales up to this time are included. Null without an agent, or before its first report.",
            ]
        ),
        .init(name: "price", value: ref("Price")),
        .init(name: "version", value: ref("Version")),
    ]

    private static let stockWords = ["IN_STOCK", "LOW_STOCK", "OUT_OF_STOCK", "BACKORDER"]
    private static let kinds = ["STORE", "WAREHOUSE"]

    private static let availability: JSONValue = closed(
        .object(
            [
                .init(name: "sku", value: ref("SKU")),
                .init(name: "status", value: oneOf(stockWords + ["UNKNOWN_ITEM"])),
            ] + available
        )
    )

    private static let batchGet: JSONValue = closed([
        "skus": [
            "type": "array", "items": ref("SKU"), "minItems": 1, "maxItems": 1_000,
        ]
    ])

    private static let item = shown(Item.self)

    private static let itemList: JSONValue = closed(
        [
            "items": list(of: "Item"),
            "facets": [
                "type": "object",
                "additionalProperties": ["type": "array", "items": ["type": "string"]],
                "description": "The values of attributes, by their names.",
            ],
            "nextPageToken": ref("PageToken"),
        ],
        optional: ["facets"]
    )

    private static let itemLocations: JSONValue = closed([
        "sku": ref("SKU"),
        "locations": list(of: "ItemLocation"),
        "nextPageToken": ref("PageToken"),
    ])

    private static let itemLocation: JSONValue = closed(
        .object(
            [
                .init(name: "location", value: ref("Identifier")),
                .init(name: "name", value: ["type": "string"]),
                .init(name: "kind", value: oneOf(kinds)),
                .init(name: "status", value: oneOf(stockWords)),
                .init(
                    name: "incoming",
                    value: ["type": "boolean", "description": "More is on its way there."]
                ),
            ] + available
        ),
        optional: ["incoming"]
    )

    private static let location = shown(Location.self, more: ["agent": ref("Heard")])

    private static let agentLastSeen: JSONValue = closed([
        "lastSeen": ref("Time"),
        "silentMs": [
            "type": "integer", "format": "int64", "minimum": 0,
            "description": "By the ledger's time; a store that sells cut off is silent.",
        ],
    ])
}
