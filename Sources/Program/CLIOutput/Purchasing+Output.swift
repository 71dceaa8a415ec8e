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
        var columns: [Selection<PurchaseOrderLine>] = [
            "sku", "ordered", "invoiced", "received",
            .property("rejected") { $0.rejected > 0 ? .warning : .plain },
        ]
        if order.lines.contains(where: { $0.returned > 0 }) { columns.append("returned") }
        columns += ["cancelled", "surplus", "open", "unitCost", "cost"]
        if order.lines.contains(where: { $0.invoicedCost > 0 }) {
            columns.append("invoicedUnitCost")
        }
        let lines = Table(
            of: order.lines,
            as: PurchaseOrderLine.shape,
            .commandLine(currency: order.currency),
            showing: columns
        )
        return [.purchaseOrders([order]), lines]
    }

    package static func invoices(_ invoices: [Invoice]) -> Table {
        var columns: [Selection<Invoice>] = [
            "key", "number", "supplier", "order", "issued", "total",
        ]
        if invoices.contains(where: { $0.takenBack != nil }) {
            columns.append(.property("takenBack") { _ in .warning })
        }
        return Table(of: invoices, showing: columns)
    }

    package static func reorderPoints(_ rows: [ListedReorderPoint]) -> Table {
        Table(of: rows, showing: ["location", "sku", "title", "minimum", "maximum"])
    }
}
