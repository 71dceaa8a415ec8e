import JSON
import Ledger
import NodeRoutes

/// The schemas of the stores' write requests, and of their answers.
extension OpenAPI {
    static let shops: JSONValue = [
        "SaleRequest": stock(also: ["sale", "document"]),
        "ReceiptRequest": body(
            closed(
                [
                    "sku": ref("SKU"), "quantity": units,
                    "cost": ref("Price") + ["description": "The total cost of the line's units."],
                ],
                optional: ["cost"]
            ),
            also: ["document", "really"]
        ),
        "StockRequest": stock(also: ["reason", "document"]),
        "AdjustmentRequest": body(
            closed([
                "sku": ref("SKU"),
                "quantity": [
                    "type": "integer", "format": "int64",
                    "description": "The change in units; negative for missing stock.",
                ],
            ]),
            also: ["reason", "document", "really"]
        ),
        "ReturnRequest": returnGoods,
        "CountRequest": body(
            closed(["sku": ref("SKU"), "counted": noneOrMore, "book": noneOrMore]),
            also: ["document", "really"]
        ),
        "PriceRequest": closed(
            [
                "sku": ref("SKU"), "location": ref("Identifier"), "price": ref("Price"),
                "expectedVersion": expectedVersion,
            ],
            optional: ["expectedVersion"]
        ),
        "StockPolicyRequest": closed(
            [
                "sku": ref("SKU"), "location": ref("Identifier"), "safetyStock": noneOrMore,
                "backorderLimit": noneOrMore, "expectedVersion": expectedVersion,
            ],
            optional: ["safetyStock", "backorderLimit", "expectedVersion"]
        ),
        "CancelTransferRequest": closed(["reason": ref("Identifier")], optional: ["reason"]),
        "CancelOrderRequest": closed(
            [
                "lines": lines(
                    of: closed([
                        "sku": ref("SKU"), "location": ref("Identifier"), "quantity": units,
                    ])
                ),
                "reason": ref("Identifier"),
            ],
            optional: ["lines", "reason"]
        ),
        "ResolutionRequest": closed([
            "decision": oneOf(["APPLY", "DISMISS"]), "reason": ref("Identifier"),
        ]),
        "BatchRequest": closed([
            "writes": lines(of: closed(["path": ["type": "string"], "body": ["type": "object"]]))
        ]),
        "PickUpRequest": closed(
            [
                "location": ref("Identifier"), "lines": lines(of: line),
                "releasesRest": ["type": "boolean"],
            ],
            optional: ["location", "lines", "releasesRest"]
        ),
        "MarkPaidRequest": closed(["payment": ref("Identifier")]),
        "PaidOrderRequest": closed(
            [
                "source": typed(
                    "string",
                    "Where the order was placed, such as a marketplace's name. It must not contain a colon."
                ),
                "number": ref("Identifier"),
                "lines": lines(
                    of: closed([
                        "sku": ref("SKU"), "location": ref("Identifier"), "quantity": units,
                        "price": ref("Price"),
                    ])
                ),
                "payment": ref("Identifier"),
                "recipient": ref("Recipient"),
            ],
            optional: ["recipient"]
        ),
        "TransferRequest": closed(
            [
                "transfer": ref("Identifier"), "from": ref("Identifier"), "to": ref("Identifier"),
                "lines": lines(of: line), "document": ref("Identifier"),
            ],
            optional: ["document"]
        ),
        "ShipmentRequest": closed(
            ["lines": lines(of: line), "document": ref("Identifier")],
            optional: ["lines", "document"]
        ),
        "ArrivalRequest": closed(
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
        ),
        "ItemRequest": edit(Item.self),
        "LocationRequest": edit(
            Location.self,
            adding: [
                .init(
                    name: "defaultTimeZone",
                    value: typed(
                        "string",
                        "The creator's time zone, which a new location gets if neither `timeZone` nor the settings name one."
                    )
                )
            ]
        ),
        "WriteAnswer": closed(
            [
                "time": ref("Time"),
                "position": [
                    "type": "integer", "format": "int64",
                    "description":
                        "The write's log position. Pass it as `min_position` of a `session` read to see the write.",
                ],
                "replayed": typed(
                    "boolean",
                    "Whether this repeats the answer to an earlier request with the same id."
                ),
                "sale": nullable("string", "For a sale: its id."),
                "lines": [
                    "type": "array", "items": ref("Stock"),
                    "description": "The stock levels after the write.",
                ],
                "returnedOf": ref("Sale"),
                "reservation": ref("Reservation"),
                "transfer": ref("Transfer"),
                "offer": ref("Offer"),
                "supplier": ref("Supplier"),
                "purchaseOrder": ref("PurchaseOrder"),
                "version": ref("Version"),
                "note": typed("string", "For the ledger's first grant: what to do next."),
            ],
            optional: [
                "note", "sale", "lines", "returnedOf", "reservation", "transfer", "offer",
                "supplier",
                "purchaseOrder", "version",
            ]
        ),
    ]

    private static let units: JSONValue = ["type": "integer", "format": "int64", "minimum": 1]
    private static let noneOrMore: JSONValue = [
        "type": "integer", "format": "int64", "minimum": 0,
    ]
    private static let really = typed(
        "boolean",
        "Confirms quantities that exceed the location's `quantityBound`."
    )
    private static let line = closed(["sku": ref("SKU"), "quantity": units])

    private static func lines(of line: JSONValue) -> JSONValue {
        ["type": "array", "minItems": 1, "items": line]
    }

    /// Returns the schema of a request with a location, lines and the optional properties in `names`.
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

    private static let returnGoods: JSONValue = {
        let names = ["sale", "reservation", "reason", "document", "returnId"]
        let others = names.map { JSONValue.Member(name: $0, value: ref("Identifier")) }
        let line = closed(
            ["sku": ref("SKU"), "quantity": units, "soldAt": ref("Identifier")],
            optional: ["soldAt"]
        )
        let first: JSONValue = [
            "location": ref("Identifier"),
            "lines": lines(of: line),
            "disposition": oneOf(["RESTOCK", "DAMAGED"]),
            "refund": ref("Payment"),
        ]
        return closed(first.adding(others), optional: names + ["disposition", "refund"])
    }()
}
