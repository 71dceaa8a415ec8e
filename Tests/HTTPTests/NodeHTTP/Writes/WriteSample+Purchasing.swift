import Ledger

/// Sample requests for the routes of purchasing.
extension WriteSample {
    private static let leaf = SupplierID(unchecked: "leaf")
    private static let number = PurchaseOrderID(number: 7)

    private static let order: Outcome = {
        var order = PurchaseOrder(
            id: number,
            supplier: leaf,
            supplierName: "Leaf",
            location: "s1",
            currency: "EUR",
            created: LogTime(microseconds: 1)
        )
        order.version = 1
        order.lines = [
            PurchaseOrderLine(sku: "mug", ordered: 2, cost: 90),
            PurchaseOrderLine(sku: "tea", ordered: 500),
        ]
        order.lines[1].measure = Measure(unit: "kg", decimals: 3)
        return .purchaseOrder(order)
    }()

    static let purchasingOfShops = [
        WriteSample(
            path: "/v1/purchase-orders/PO7/receive",
            body: #"{"location":"s1","lines":[{"sku":"tea","ok":2,"rejected":1}],"closes":true}"#,
            command: ReceivePurchase(
                order: number,
                location: "s1",
                lines: [DeliveryLine(sku: "tea", ok: 2, rejected: 1)],
                closes: true
            ).command,
            outcome: order
        ),
        WriteSample(
            path: "/v1/reorder-points",
            body: #"{"points":[{"sku":"tea","location":"s1","minimum":2,"maximum":9}]}"#,
            command: SetReorderPoints(points: [
                ReorderPoint(sku: "tea", location: "s1", minimum: 2, maximum: 9)
            ]).command,
            outcome: .done
        ),
    ]

    static let purchasingOfAdmins = [
        WriteSample(
            path: "/v1/suppliers:upsert",
            body:
                #"""
                {"supplier":"leaf","taxId":"pt 1.2/3-4","leadDays":4,"removing":["ham"],"items":[{"sku":"tea","packCost":9},
                {"sku":"tea","replaces":"A","code":"B","packCost":null},{"sku":"tea","code":"C","remove":true}]}
                """#,
            command: SetSupplier(
                supplier: leaf,
                taxID: "PT1234",
                leadDays: 4,
                edits: [
                    SupplierItemEdit(sku: "tea", packCost: 9),
                    SupplierItemEdit(sku: "tea", entry: "A", code: "B", clearsCost: true),
                    SupplierItemEdit(sku: "tea", entry: "C", code: "C", removes: true),
                ],
                removing: ["ham"]
            ).command,
            outcome: .supplier(Supplier(id: leaf, name: "Leaf", currency: "EUR"))
        ),
        WriteSample(
            path: "/v1/purchase-orders",
            body:
                #"{"supplier":"leaf","location":"s1","lines":[{"sku":"tea","quantity":2,"cost":90}],"place":true}"#,
            command: CreatePurchaseOrder(
                supplier: leaf,
                location: "s1",
                lines: [PurchaseLine(sku: "tea", quantity: 2, cost: 90)],
                isPlaced: true
            ).command,
            outcome: order
        ),
        WriteSample(
            path: "/v1/purchase-orders/PO7/update",
            body: #"{"expected":"1970-01-03","action":"PLACE","expectedVersion":1}"#,
            command: UpdatePurchaseOrder(
                order: number,
                expected: CalendarDate(days: 2),
                action: .place,
                expectedVersion: 1
            ).command,
            outcome: order
        ),
        WriteSample(
            path: "/v1/invoices",
            body: """
                {"key":"k","supplier":"leaf","location":"s1","order":"PO7","currency":"EUR","final":true,\
                "lines":[{"sku":"tea","quantity":24,"cost":90,"code":"T","packSize":12,"packUnit":"CX"}]}
                """,
            command: BookInvoice(
                key: InvoiceKey(unchecked: "k"),
                supplier: leaf,
                location: "s1",
                order: number,
                currency: "EUR",
                lines: [
                    InvoiceLine(
                        sku: "tea",
                        quantity: 24,
                        cost: 90,
                        code: "T",
                        packSize: 12,
                        packUnit: "CX"
                    )
                ],
                isFinal: true
            ).command,
            outcome: order
        ),
    ]
}
