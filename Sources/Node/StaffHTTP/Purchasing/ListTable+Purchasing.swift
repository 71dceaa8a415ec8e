import HTTPCommon
import JSON
import Ledger
import LedgerQueries
import Shapes

extension ListTable<Supplier> {
    static let suppliers = Self("suppliers", of: "Supplier", Row.shape)
}

extension ListTable<ListedSupplierItem> {
    static let supplierItems = Self("items", of: "SupplierItem", Row.shape)
}

extension ListTable<Invoice> {
    static let invoices = Self("invoices", of: "Invoice", Row.shape)
}

extension ListTable<ListedReorderPoint> {
    static let reorderPoints = Self("reorderPoints", of: "ReorderPoint", Row.shape)
}

extension ListTable<PurchaseOrderList.Row> {
    private typealias Line = (
        units: PurchaseOrderLine, item: PurchaseOrderList.LineItem, currency: String
    )

    static let purchaseOrders = Self(
        "purchaseOrders",
        of: "ListedPurchaseOrder",
        Shape(currency: \.order.currency) {
            PurchaseOrder.shape.without(["lines"]).of { $0.order }
        },
        lines: { row in zip(row.order.lines, row.items).map { Line($0, $1, row.order.currency) } },
        line
    )

    private static let line = Shape<Line>(measure: \.units.measure, currency: \.currency) {
        Property("sku", .identifier) { $0.units.sku }
        Property("title", .text) { $0.item.title }
        Property("code", .text) { $0.item.code }
        Property("packSize", .units) { $0.item.packSize }
        PurchaseOrderLine.shape.without(["sku", "unit", "decimals"]).of { $0.units }
        Property.measureColumns
    }
}

extension OpenAPI {
    static let purchasing: JSONValue = [
        ListTable.suppliers.schemas, ListTable.supplierItems.schemas,
        ListTable.purchaseOrders.schemas,
        ListTable.invoices.schemas, ListTable.reorderPoints.schemas,
        ["PurchaseOrder": PurchaseOrder.shape.schema],
    ].reduce(requests, +)

    private static let requests = RequestBody<Command>.schemas([
        .supplier, .purchaseOrder, .purchaseUpdate, .delivery, .invoice, .reorderPoints,
    ])
}
