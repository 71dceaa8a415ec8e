import CSVText
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NodeRoutes

extension ListTable<Supplier> {
    static let suppliers = Self("suppliers", of: "Supplier", columns)

    private static let columns: [ListColumn<Row>] = [
        ListColumn("supplier", .text) { $0.id.text },
        ListColumn("name", .text) { $0.name },
        ListColumn("taxId", .text) { $0.taxID },
        ListColumn("contact", .text) { $0.contact },
        ListColumn("currency", .text) { $0.currency },
        ListColumn("leadDays", .integer) { Int64($0.leadDays) },
        ListColumn("tolerance", .integer) { Int64($0.tolerance) },
        ListColumn("version", .integer) { Int64(clamping: $0.version) },
    ]
}

extension ListTable<ListedSupplierItem> {
    static let supplierItems = Self(
        "items",
        of: "SupplierItem",
        columns + measureColumns { $0.measure }
    )

    private static let columns: [ListColumn<Row>] = [
        ListColumn("supplier", .text) { $0.supplier.text },
        ListColumn("sku", .text) { $0.item.sku.text },
        ListColumn("title", .text) { $0.title },
        ListColumn("code", .text) { $0.item.code },
        ListColumn("packSize", .steps) { ($0.item.packSize, $0.measure) },
        ListColumn("packUnit", .text) { $0.item.packUnit },
        ListColumn("packCost", .minorUnits) { ($0.item.packCost, $0.currency) },
        ListColumn("currency", .text) { $0.currency },
    ]
}

extension ListTable<PurchaseOrderList.Row> {
    private typealias Line = (
        units: PurchaseOrderLine, item: PurchaseOrderList.LineItem, currency: String
    )

    static let purchaseOrders = Self(
        "purchaseOrders",
        of: "ListedPurchaseOrder",
        columns,
        lines: { row in
            zip(row.order.lines, row.items).map {
                (units: $0, item: $1, currency: row.order.currency)
            }
        },
        lineColumns + measureColumns { $0.units.measure }
    )

    private static let columns: [ListColumn<Row>] = [
        ListColumn("order", .text) { $0.order.id.description },
        ListColumn("supplier", .text) { $0.order.supplier.text },
        ListColumn("supplierName", .text) { $0.order.supplierName },
        ListColumn("location", .text) { $0.order.location.text },
        ListColumn("state", .word(PurchaseOrder.State.allCases.map(\.word))) {
            $0.order.state.word
        },
        ListColumn("currency", .text) { $0.order.currency },
        ListColumn("tolerance", .integer) { Int64($0.order.tolerance) },
        ListColumn("expected", .optional(.date)) { $0.order.expected },
        ListColumn("note", .text) { $0.order.note },
        ListColumn("created", .time) { $0.order.created },
        ListColumn("totalCost", .minorUnits) { ($0.order.totalCost, $0.order.currency) },
        ListColumn("invoices", .texts) { $0.order.invoices.map(\.text) },
        ListColumn("version", .integer) { Int64(clamping: $0.order.version) },
    ]

    private static let lineColumns: [ListColumn<Line>] = [
        ListColumn("sku", .text) { $0.units.sku.text },
        ListColumn("title", .text) { $0.item.title },
        ListColumn("code", .text) { $0.item.code },
        ListColumn("packSize", .steps) { ($0.item.packSize, $0.units.measure) },
        quantity("ordered") { $0.ordered }, quantity("surplus") { $0.surplus },
        quantity("received") { $0.received }, quantity("rejected") { $0.rejected },
        quantity("cancelled") { $0.cancelled }, quantity("open") { $0.open },
        quantity("invoiced") { $0.invoiced },
        ListColumn("cost", .minorUnits) { ($0.units.cost, $0.currency) },
        ListColumn("invoicedCost", .minorUnits) { ($0.units.invoicedCost, $0.currency) },
    ]

    private static func quantity(
        _ name: String,
        _ value: @escaping @Sendable (PurchaseOrderLine) -> Quantity
    ) -> ListColumn<Line> {
        ListColumn(name, .steps) { (value($0.units), $0.units.measure) }
    }
}

extension ListTable<Invoice> {
    static let invoices = Self("invoices", of: "Invoice", columns)

    private static let columns: [ListColumn<Row>] = [
        ListColumn("key", .text) { $0.key.text },
        ListColumn("supplier", .text) { $0.supplier.text },
        ListColumn("order", .text) { $0.order.description },
        ListColumn("location", .text) { $0.location.text },
        ListColumn("number", .text) { $0.number },
        ListColumn("issued", .optional(.date)) { $0.issued },
        ListColumn("total", .minorUnits) { ($0.total.amount, $0.total.currency) },
        ListColumn("currency", .text) { $0.total.currency },
        ListColumn("booked", .time) { $0.booked },
    ]
}

extension ListTable<ListedReorderPoint> {
    static let reorderPoints = Self(
        "reorderPoints",
        of: "ReorderPoint",
        columns + measureColumns { $0.measure }
    )

    private static let columns: [ListColumn<Row>] = [
        ListColumn("sku", .text) { $0.point.sku.text },
        ListColumn("title", .text) { $0.title },
        ListColumn("location", .text) { $0.point.location.text },
        ListColumn("minimum", .steps) { ($0.point.minimum, $0.measure) },
        ListColumn("maximum", .steps) { ($0.point.maximum, $0.measure) },
    ]
}

extension ListFormat<(Int64?, String)> {
    /// A cost in minor units in JSON, and as a decimal number of its currency in a file.
    fileprivate static let minorUnits = Self(
        schema: OpenAPI.cost,
        json: { $0.0.map(JSONValue.integer) ?? .null },
        cells: { cost in [cost.0.map { MinorUnits.number($0, currency: cost.1) } ?? ""] }
    )
}

extension ListFormat<CalendarDate> {
    fileprivate static let date = Self(
        schema: ["type": "string", "format": "date"],
        json: { .string($0.description) },
        cells: { [$0.description] }
    )
}
