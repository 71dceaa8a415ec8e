package import Ledger
import LedgerAPI

extension Supplier: Shaped {
    package static let shape = Shape<Self> {
        Property("supplier", .identifier) { $0.id }
        Property("name", .text) { $0.name }
        Property("taxId", .text) { $0.taxID }
        Property("contact", .text) { $0.contact }
        Property("currency", .text) { $0.currency }
        Property("leadDays", .count) { $0.leadDays }
        Property("tolerance", .percent) { $0.tolerance }
        Property("version", .version) { $0.version }
    }
}

extension ListedSupplierItem: Shaped {
    package static let shape = Shape<Self>(measure: \.measure, currency: \.currency) {
        Property("supplier", .identifier) { $0.supplier }
        Property("sku", .identifier) { $0.item.sku }
        Property("title", .text) { $0.title }
        Property("code", .text) { $0.item.code }
        Property("packSize", .units) { $0.item.packSize }
        Property("packUnit", .text) { $0.item.packUnit }
        Property("packCost", .cost) { $0.item.packCost }
        Property("currency", .text) { $0.currency }
        Property.measureColumns
    }
}

extension PurchaseOrder: Shaped {
    /// The order with its costs, which only staff may see.
    package static let shape = Shape<Self>(currency: \.currency) {
        Property("order", .orderNumber) { $0.id }
        Property("supplier", .identifier) { $0.supplier }
        Property("supplierName", .text) { $0.supplierName }
        Property("location", .identifier) { $0.location }
        Property("state", .word(State.allCases.map(\.word))) { $0.state.word }
        Property("currency", .text) { $0.currency }
        Property("tolerance", .percent) { $0.tolerance }
        Property("expected", .optional(.date)) { $0.expected }
        Property("note", .text) { $0.note }
        Property("created", .time) { $0.created }
        Property("totalCost", .cost) { $0.totalCost }
        Property("invoices", .list(of: .identifier)) { $0.invoices }
        Property("version", .version) { $0.version }
        Property("lines", .list(of: .object(PurchaseOrderLine.shape))) { $0.lines }
    }
}

extension PurchaseOrderLine: Shaped {
    package static let shape = Shape<Self>(measure: \.measure) {
        Property("sku", .identifier) { $0.sku }
        Property.measure(onCommandLine: false)
        Property("ordered", .quantity) { $0.ordered }
        Property("surplus", .units) { $0.surplus }
        Property("received", .units) { $0.received }
        Property("rejected", .units) { $0.rejected }
        Property("cancelled", .units) { $0.cancelled }
        Property("open", .units) { $0.open }
        Property("invoiced", .units) { $0.invoiced }
        Property("cost", .cost) { $0.cost }
        Property("invoicedCost", .cost) { $0.invoicedCost }
        Property.measure(onCommandLine: true)
    }
}

extension Invoice: Shaped {
    package static let shape = Shape<Self>(currency: \.total.currency) {
        Property("key", .identifier) { $0.key }
        Property("supplier", .identifier) { $0.supplier }
        Property("order", .orderNumber) { $0.order }
        Property("location", .identifier) { $0.location }
        Property("number", .text) { $0.number }
        Property("issued", .optional(.date)) { $0.issued }
        Property("total", .cost) { $0.total.amount }
        Property("currency", .text) { $0.total.currency }
        Property("booked", .time) { $0.booked }
    }
}

extension ListedReorderPoint: Shaped {
    package static let shape = Shape<Self>(measure: \.measure) {
        Property("sku", .identifier) { $0.point.sku }
        Property("title", .text) { $0.title }
        Property("location", .identifier) { $0.point.location }
        Property("minimum", .units) { $0.point.minimum }
        Property("maximum", .units) { $0.point.maximum }
        Property.measureColumns
    }
}
