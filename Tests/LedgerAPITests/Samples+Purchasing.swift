import Ledger
import LedgerAPI

/// Samples of the commands, outcomes and refusals of purchasing.
extension Samples {
    static let supplierID = SupplierID(unchecked: "leaf")
    static let purchaseID = PurchaseOrderID(number: 12)
    static let invoiceKey = InvoiceKey(unchecked: "3527")
    static let delivery = ReceivePurchase(
        order: purchaseID,
        location: store,
        lines: [DeliveryLine(sku: sku, ok: 4, rejected: 1)],
        closes: true
    )

    static let purchasingCommands: [Command] = [
        SetSupplier(
            supplier: supplierID,
            name: "Folha & Cia",
            taxID: "",
            contact: "",
            currency: "BRL",
            leadDays: 0,
            tolerance: 5,
            items: [
                SupplierItem(sku: sku, code: "T 25", packSize: 12, packUnit: "CX", packCost: 0),
                SupplierItem(sku: sku),
            ],
            removing: [SKU(unchecked: "MUG")],
            expectedVersion: 0
        ).command,
        CreatePurchaseOrder(
            supplier: supplierID,
            location: store,
            lines: [
                PurchaseLine(sku: sku, quantity: 24, cost: 0),
                PurchaseLine(sku: SKU(unchecked: "MUG"), quantity: 1),
            ],
            expected: CalendarDate(days: 20_000),
            note: "By the back door",
            isPlaced: true
        ).command,
        UpdatePurchaseOrder(
            order: purchaseID,
            lines: [PurchaseLine(sku: sku, quantity: 1)],
            expected: CalendarDate(days: 0),
            note: "",
            action: .cancel,
            expectedVersion: 3
        ).command,
        delivery.command,
        BookInvoice(
            key: invoiceKey,
            supplier: supplierID,
            location: store,
            order: purchaseID,
            number: "1/88",
            issued: CalendarDate(days: 20_000),
            expected: CalendarDate(days: 20_002),
            currency: "BRL",
            lines: [
                InvoiceLine(
                    sku: sku,
                    quantity: 24,
                    cost: 990,
                    code: "T 25",
                    packSize: 12,
                    packUnit: "CX"
                )
            ],
            isFinal: true
        ).command,
        SetReorderPoints(points: [ReorderPoint(sku: sku, location: store, minimum: 2, maximum: 9)])
            .command,
        SetSupplier(
            supplier: supplierID,
            edits: [
                SupplierItemEdit(
                    sku: sku,
                    entry: "",
                    code: "T 25",
                    packSize: 12,
                    packUnit: "",
                    packCost: 0,
                    clearsCost: true
                ),
                SupplierItemEdit(sku: sku, removes: true),
            ]
        ).command,
    ]

    static let purchasingOutcomes: [Outcome] = {
        var supplier = Supplier(id: supplierID, name: "Folha & Cia", currency: "BRL")
        (
            supplier.taxID, supplier.contact, supplier.leadDays, supplier.tolerance,
            supplier.version
        ) = ("1", "Ana", 2, 3, 4)
        var line = PurchaseOrderLine(sku: sku, ordered: 20, cost: 0)
        line.measure = Measure(unit: "kg", decimals: 3)
        (line.surplus, line.received, line.rejected, line.cancelled) = (1, 2, 3, 4)
        (line.invoiced, line.invoicedCost, line.dueCost) = (5, 6, 7)
        var order = PurchaseOrder(
            id: purchaseID,
            supplier: supplierID,
            supplierName: supplier.name,
            location: store,
            currency: "BRL",
            created: LogTime(microseconds: 99)
        )
        (order.state, order.tolerance, order.note, order.version) = (
            .partlyReceived, 3, "Fragile", 2
        )
        (order.expected, order.lines, order.invoices) = (
            CalendarDate(days: 20_000), [line], [invoiceKey]
        )
        return [
            .supplier(supplier), .purchaseOrder(order),
            .batch([.supplier(supplier), .purchaseOrder(order)]),
        ]
    }()
}

extension RefusalCase {
    static let purchasing: [RefusalCase] = [
        .init(
            refusal: .supplierNotFound(Samples.supplierID),
            code: 5,
            reason: "SUPPLIER_NOT_FOUND",
            metadata: ["supplier_id": "leaf"]
        ),
        .init(
            refusal: .supplierExists(Samples.supplierID),
            code: 6,
            reason: "SUPPLIER_EXISTS",
            metadata: ["supplier_id": "leaf"]
        ),
        .init(
            refusal: .purchaseOrderNotFound(Samples.purchaseID),
            code: 5,
            reason: "PURCHASE_ORDER_NOT_FOUND",
            metadata: ["purchase_order": "PO12"]
        ),
        .init(
            refusal: .purchaseOrderState(Samples.purchaseID, .partlyReceived),
            code: 9,
            reason: "PURCHASE_ORDER_STATE",
            metadata: ["purchase_order": "PO12", "state": "PARTLY_RECEIVED"]
        ),
        .init(
            refusal: .exceedsOrdered(Samples.sku, allowed: 1_250, Measure(unit: "kg", decimals: 3)),
            code: 9,
            reason: "EXCEEDS_ORDERED",
            metadata: ["sku": Samples.sku.text, "limit": "1250", "unit": "kg", "decimals": "3"]
        ),
        .init(
            refusal: .invoiceExists(Samples.invoiceKey, Samples.purchaseID),
            code: 6,
            reason: "INVOICE_EXISTS",
            metadata: ["invoice_key": "3527", "purchase_order": "PO12"]
        ),
        .init(
            refusal: .itemNotPriced(Samples.sku),
            code: 9,
            reason: "ITEM_NOT_PRICED",
            metadata: ["sku": Samples.sku.text]
        ),
        .init(
            refusal: .skuTaken(SKU(unchecked: "new"), by: Samples.sku),
            code: 6,
            reason: "SKU_TAKEN",
            metadata: ["sku": Samples.sku.text, "new_sku": "new"]
        ),
        .init(
            refusal: .deliveryNotFound(7),
            code: 5,
            reason: "DELIVERY_NOT_FOUND",
            metadata: ["entry": "7"]
        ),
        .init(
            refusal: .exceedsDelivered(
                Samples.sku,
                allowed: 1_250,
                Measure(unit: "kg", decimals: 3)
            ),
            code: 9,
            reason: "EXCEEDS_DELIVERED",
            metadata: ["sku": Samples.sku.text, "limit": "1250", "unit": "kg", "decimals": "3"]
        ),
        .init(
            refusal: .invoiceNotFound(Samples.invoiceKey),
            code: 5,
            reason: "INVOICE_NOT_FOUND",
            metadata: ["invoice_key": "3527"]
        ),
    ]
}
