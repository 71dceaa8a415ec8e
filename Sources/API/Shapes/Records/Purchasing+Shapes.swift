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
    package static let aboutFraction =
        "The ten-thousandths of a minor unit, from -5,000 to 5,000, to add to `packCost`. A cost of 0 is unknown."

    package static let shape = Shape<Self>(measure: \.measure, currency: \.currency) {
        Property("supplier", .identifier) { $0.supplier }
        Property("sku", .identifier) { $0.item.sku }
        Property("title", .text) { $0.title }
        Property("code", .text) { $0.item.code }
        Property("packSize", .units) { $0.item.packSize }
        Property("packUnit", .text) { $0.item.packUnit }
        Property("packCost", .roundedInJSON) { $0.item.exactPackCost }
        Property("packCostFraction", .integer) { $0.item.packCostFraction }
            .about(Self.aboutFraction).onlyInJSON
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
        Property("returned", .units) { $0.returned }
            .about("The part of `received` and `rejected` that went back to the supplier.")
        Property("unitCost", .exactCost) { $0.unitCost(of: $0.ordered, costing: $0.exactCost ?? 0) }
            .about("The ordered cost of one whole unit, as a decimal number such as `0.0149`.")
        Property("invoicedUnitCost", .exactCost) {
            let exact = Int128($0.invoicedCost) * Int128(SupplierItem.fractionsPerMinorUnit)
            return $0.unitCost(of: $0.invoiced, costing: exact)
        }.about("The average cost of one whole unit on the invoices, in the form of `unitCost`.")
        Property.measure(onCommandLine: true)
    }

    /// Returns the cost of one whole unit in ten-thousandths of a minor unit, or nil if there is none.
    private func unitCost(of quantity: Quantity, costing exact: Int128) -> Int128? {
        guard quantity > 0, exact > 0 else { return nil }
        return exact.share(Int128(measure.one), of: Int128(quantity), rounding: .nearest)
    }
}

extension Invoice: Shaped {
    package static let aboutEntries =
        "The `sequence` numbers of the deliveries without an order that brought the invoice's goods."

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
        Property("takenBack", .optional(.time)) { $0.takenBack }
        Property("entries", .list(of: .integer)) { $0.entries }
            .about(Self.aboutEntries)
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
