import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NodeRoutes

/// The schemas of purchasing.
extension OpenAPI {
    static let purchasing = [
        ListTable.suppliers.schemas, ListTable.supplierItems.schemas,
        ListTable.purchaseOrders.schemas,
        ListTable.invoices.schemas, ListTable.reorderPoints.schemas,
        ["PurchaseOrder": purchaseOrder],
    ].reduce(purchasingRequests, +)

    static let purchaseOrderNumber: JSONValue = ["type": "string", "pattern": "^PO[1-9][0-9]*$"]
    static let cost: JSONValue = ["type": ["integer", "null"], "format": "int64", "minimum": 0]

    private static let anyText: JSONValue = ["type": "string"]
    private static let yesOrNo: JSONValue = ["type": "boolean"]
    private static let dateOrNull: JSONValue = ["type": ["string", "null"], "format": "date"]
    private static let fromZero: JSONValue = ["type": "integer", "format": "int64", "minimum": 0]
    private static let fromOne: JSONValue = ["type": "integer", "format": "int64", "minimum": 1]
    private static let orderedLines = rows(
        ["sku": ref("SKU"), "quantity": fromOne, "cost": cost],
        optional: ["cost"]
    )

    private static let purchaseOrder = closed([
        "order": purchaseOrderNumber, "supplier": ref("Identifier"), "supplierName": anyText,
        "location": ref("Identifier"), "state": oneOf(PurchaseOrder.State.allCases.map(\.word)),
        "currency": anyText, "tolerance": fromZero, "expected": dateOrNull, "note": anyText,
        "created": ref("Time"),
        "totalCost": cost, "invoices": list(of: "Identifier"), "version": ref("Version"),
        "lines": rows([
            "sku": ref("SKU"), "ordered": ref("Quantity"), "surplus": fromZero,
            "received": fromZero,
            "rejected": fromZero, "cancelled": fromZero, "open": fromZero, "invoiced": fromZero,
            "cost": cost,
            "invoicedCost": cost,
        ]),
    ])

    private static let purchasingRequests: JSONValue = [
        "SupplierRequest": closed(
            [
                "supplier": ref("Identifier"), "name": anyText, "taxId": anyText,
                "contact": anyText,
                "currency": anyText, "leadDays": fromZero, "tolerance": fromZero,
                "items": rows(
                    [
                        "sku": ref("SKU"), "code": anyText, "packSize": fromOne,
                        "packUnit": anyText, "packCost": cost,
                    ],
                    optional: ["code", "packSize", "packUnit", "packCost"]
                ),
                "removing": list(of: "SKU"), "expectedVersion": expectedVersion,
            ],
            optional: [
                "name", "taxId", "contact", "currency", "leadDays", "tolerance", "items",
                "removing", "expectedVersion",
            ]
        ),
        "PurchaseOrderRequest": closed(
            [
                "supplier": ref("Identifier"), "location": ref("Identifier"), "lines": orderedLines,
                "expected": dateOrNull,
                "note": anyText, "place": yesOrNo,
            ],
            optional: ["expected", "note", "place"]
        ),
        "PurchaseUpdateRequest": closed(
            [
                "lines": orderedLines, "expected": dateOrNull, "note": anyText,
                "action": oneOf(["PLACE", "CLOSE", "CANCEL"]),
                "expectedVersion": expectedVersion,
            ],
            optional: ["lines", "expected", "note", "action", "expectedVersion"]
        ),
        "DeliveryRequest": closed(
            [
                "location": ref("Identifier"),
                "lines": rows(
                    ["sku": ref("SKU"), "ok": fromZero, "rejected": fromZero],
                    optional: ["rejected"]
                ),
                "closes": yesOrNo,
            ],
            optional: ["lines", "closes"]
        ),
        "InvoiceRequest": closed(
            [
                "key": ref("Identifier"), "supplier": ref("Identifier"),
                "location": ref("Identifier"),
                "order": purchaseOrderNumber, "number": anyText, "issued": dateOrNull,
                "expected": dateOrNull, "currency": anyText,
                "lines": rows(
                    [
                        "sku": ref("SKU"), "quantity": fromOne, "cost": fromZero, "code": anyText,
                        "packSize": fromOne,
                        "packUnit": anyText,
                    ],
                    optional: ["code", "packSize", "packUnit"]
                ),
                "final": yesOrNo,
            ],
            optional: ["order", "number", "issued", "expected", "final"]
        ),
        "ReorderPointsRequest": closed([
            "points": rows([
                "sku": ref("SKU"), "location": ref("Identifier"), "minimum": fromZero,
                "maximum": fromZero,
            ])
        ]),
    ]

    private static func rows(_ properties: JSONValue, optional: [String] = []) -> JSONValue {
        ["type": "array", "items": closed(properties, optional: optional)]
    }
}
