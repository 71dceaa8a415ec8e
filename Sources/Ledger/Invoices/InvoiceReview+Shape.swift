import JSON
import Ledger
import NFe
package import Shapes

extension InvoiceReview: Shaped {
    package static let shape = Shape<Self> {
        Property("key", .text) { $0.invoice.key }
        Property("number", .text) { $0.invoice.number }
        Property("issued", .text) { $0.invoice.issuedOn }
        Property("total", .number) { $0.invoice.total }
        Property("currency", .text) { _ in NFe.currency }
        Property("supplier", .identifier) { $0.supplier }
        Property("supplierName", .text) { $0.invoice.supplierName }
        Property("supplierTaxId", .text) { $0.invoice.supplierTaxID }
        Property("newSupplier", .flag) { $0.isNewSupplier }
        Property("location", .optional(.identifier)) { $0.location }
        Property("order", .optional(.text)) { $0.orderName }
        Property("openOrders", .texts) { $0.openOrders.map(\.description) }
        Property("bookedTo", .optional(.orderNumber)) { $0.bookedTo }
        Property("ready", .flag) { $0.command != nil }
        Property("warnings", .list(of: .word(Warning.allCases.map(\.rawValue)))) {
            $0.warnings.map(\.rawValue)
        }
        Property("lines", .list(of: .object(LineMatch.shape, named: "InvoiceReviewLine"))) {
            $0.lines
        }
    }

    private var orderName: String? {
        switch order {
        case .existing(let id)?: id.description
        case .new?: "new"
        case nil: nil
        }
    }
}

extension LineMatch {
    package static let shape = Shape<Self>(measure: \.shownMeasure) {
        Property("line", .number) { $0.line.number }
        Property("code", .text) { $0.line.code }
        Property("description", .text) { $0.line.description }
        Property("gtin", .optional(.text)) { $0.line.sold.gtin ?? $0.line.taxed.gtin }
        Property("count", .text) { $0.line.sold.text }
        Property("countUnit", .text) { $0.line.sold.unit }
        Property("cost", .number) { $0.line.cost }
        Property("skipped", .flag) { $0.isSkipped }
        Property("sku", .optional(.identifier)) { $0.item?.sku }
        Property("title", .optional(.text)) { $0.item?.title }
        Property("matchedBy", .optional(.text)) { $0.basis?.rawValue }
        Property("quantity", .optional(.quantity.described(as: ["type": "integer"]))) {
            $0.quantity
        }
        Property("unit", .ifAny(.text)) { $0.shownMeasure.isMeasured ? $0.shownMeasure.unit : nil }
        Property("decimals", .ifAny(.number)) {
            $0.shownMeasure.isMeasured ? $0.shownMeasure.decimals : Int?.none
        }
    }

    private var shownMeasure: Measure { item?.measure ?? .piece }
}
