import JSON
import Ledger

/// The schemas of what shops write.
extension OpenAPI {
    static let shops: [JSONValue.Member] = [
        .init(name: "SaleRequest", value: stock(also: ["sale", "document"])),
        .init(name: "ReceiptRequest", value: stock(also: ["document", "really"])),
        .init(name: "StockRequest", value: stock(also: ["reason", "document"])),
        .init(name: "AdjustmentRequest", value: adjustment),
        .init(name: "ReturnRequest", value: returnGoods),
        .init(name: "CountRequest", value: count),
        .init(name: "PriceRequest", value: price),
        .init(name: "PickUpRequest", value: pickUp),
        .init(name: "MarkPaidRequest", value: closed(["payment": ref("Identifier")])),
        .init(name: "TransferRequest", value: transfer),
        .init(name: "ShipmentRequest", value: shipment),
        .init(name: "ArrivalRequest", value: arrival),
        .init(name: "ItemRequest", value: item),
        .init(name: "LocationRequest", value: location),
        .init(name: "WriteAnswer", value: answer),
    ]

    private static let units: JSONValue = ["type": "integer", "format": "int64", "minimum": 1]
    private static let noneOrMore: JSONValue = [
        "type": "integer", "format": "int64", "minimum": 0,
    ]
    private static let really: JSONValue = [
        "type": "boolean", "description": "Also beyond the location's `quantityBound`.",
    ]
    private static let line = closed(["sku": ref("SKU"), "quantity": units])

    private static func lines(of line: JSONValue) -> JSONValue {
        ["type": "array", "minItems": 1, "items": line]
    }

    /// Lines at a location, with names that may be left out.
    private static func body(_ line: JSONValue, also names: [String]) -> JSONValue {
        let place: JSONValue = ["location": ref("Identifier"), "lines": lines(of: line)]
        return closed(
            place.adding(
                names.map { .init(name: $0, value: $0 == "really" ? really : ref("Identifier")) }
            ),
            optional: names
        )
    }

    private static func stock(also names: [String]) -> JSONValue { body(line, also: names) }

    private static let adjustment = body(
        closed([
            "sku": ref("SKU"),
            "quantity": [
                "type": "integer", "format": "int64",
                "description": "The difference; below 0 for what is missing.",
            ],
        ]),
        also: ["reason", "document", "really"]
    )

    private static let returnGoods: JSONValue = {
        let names = ["sale", "reservation", "reason", "document"]
        let others = names.map { JSONValue.Member(name: $0, value: ref("Identifier")) }
        let line = closed(
            ["sku": ref("SKU"), "quantity": units, "soldAt": ref("Identifier")],
            optional: ["soldAt"]
        )
        let first: JSONValue = [
            "location": ref("Identifier"),
            "lines": lines(of: line),
            "disposition": oneOf(["RESTOCK", "DAMAGED"]),
        ]
        return closed(first.adding(others), optional: names + ["disposition"])
    }()

    private static let count = body(
        closed(["sku": ref("SKU"), "counted": noneOrMore, "book": noneOrMore]),
        also: ["document", "really"]
    )

    private static let price: JSONValue = closed([
        "sku": ref("SKU"), "location": ref("Identifier"), "price": ref("Price"),
    ])

    private static let pickUp: JSONValue = closed(
        ["location": ref("Identifier"), "lines": lines(of: line)],
        optional: ["location", "lines"]
    )

    private static let transfer: JSONValue = closed(
        [
            "transfer": ref("Identifier"), "from": ref("Identifier"), "to": ref("Identifier"),
            "lines": lines(of: line), "document": ref("Identifier"),
        ],
        optional: ["document"]
    )

    private static let item = edit(Item.self)

    private static let location = edit(Location.self)

    private static let shipment: JSONValue = closed(
        ["lines": lines(of: line), "document": ref("Identifier")],
        optional: ["lines", "document"]
    )

    private static let arrival: JSONValue = closed(
        [
            "lines": lines(
                of: closed(
                    [
                        "sku": ref("SKU"), "ok": noneOrMore, "rejected": noneOrMore,
                        "lost": noneOrMore,
                    ],
                    optional: ["rejected", "lost"]
                )
            ),
            "document": ref("Identifier"),
        ],
        optional: ["lines", "document"]
    )

    private static let answer: JSONValue = closed(
        [
            "time": ref("Time"),
            "position": [
                "type": "integer", "format": "int64",
                "description": "A `session` read with it as `min_position` includes the write.",
            ],
            "replayed": [
                "type": "boolean", "description": "The same request was answered before.",
            ],
            "sale": ["type": ["string", "null"], "description": "Of a sale: its name."],
            "lines": [
                "type": "array", "items": ref("Stock"), "description": "The stock that it left.",
            ],
            "returnedOf": ref("Sale"),
            "reservation": ref("Reservation"),
            "transfer": ref("Transfer"),
            "offer": ref("Offer"),
            "version": ref("Version"),
        ],
        optional: [
            "sale", "lines", "returnedOf", "reservation", "transfer", "offer", "version",
        ]
    )
}
