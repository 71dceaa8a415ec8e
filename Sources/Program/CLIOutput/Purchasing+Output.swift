package import Ledger
import Shapes

/// Table output for purchasing.
extension Table {
    package static func suppliers(_ suppliers: [Supplier]) -> Table {
        Table(
            of: suppliers,
            showing: ["supplier", "name", "taxId", "currency", "leadDays", "tolerance", "version"]
        )
    }

    package static func supplierItems(_ rows: [ListedSupplierItem]) -> Table {
        Table(
            of: rows,
            showing: [
                "supplier", "sku", "title", "code", .property("packSize", titled: "PACK"),
                "packCost",
            ]
        )
    }

    package static func purchaseOrders(_ orders: [PurchaseOrder]) -> Table {
        Table(
            of: orders,
            showing: [
                "order", "supplier", "location",
                .property("state") { $0.isExpected ? .warning : .plain },
                "expected", .property("totalCost", titled: "COST"), "version",
            ]
        )
    }

    package static func details(_ order: PurchaseOrder) -> [Table] {
        let lines = Table(
            of: order.lines,
            as: PurchaseOrderLine.shape,
            .commandLine(currency: order.currency),
            showing: [
                "sku", "ordered", "invoiced", "received",
                .property("rejected") { $0.rejected > 0 ? .warning : .plain },
                "cancelled", "surplus", "open", "cost",
            ]
        )
        return [.purchaseOrders([order]), lines]
    }

    package static func invoices(_ invoices: [Invoice]) -> Table {
        Table(of: invoices, showing: ["key", "number", "supplier", "order", "issued", "total"])
    }

    package static func reorderPoints(_ rows: [ListedReorderPoint]) -> Table {
        Table(of: rows, showing: ["location", "sku", "title", "minimum", "maximum"])
    }
}
