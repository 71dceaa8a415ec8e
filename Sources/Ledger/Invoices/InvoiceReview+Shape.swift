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
        Property("arrivedOrders", .texts) { $0.arrivedOrders.map(\.description) }
        Property("deliveries", .list(of: .object(Delivery.shape, named: "InvoiceDelivery"))) {
            $0.deliveries
        }
        Property("bookedTo", .optional(.orderNumber)) { $0.bookedTo }
        Property("canBookAgain", .flag) { $0.canBookAgain }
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
        Property("taxedCount", .text) { $0.line.taxed.text }
        Property("taxedUnit", .text) { $0.line.taxed.unit }
        Property("cfop", .text) { $0.line.cfop }
        Property("operation", .word(NFe.Operation.allCases.map(\.rawValue))) {
            $0.line.operation.rawValue
        }
        Property("cost", .number) { $0.cost }
        Property("free", .flag) { $0.isFree }
        Property("skipped", .flag) { $0.isSkipped }
        Property("sku", .optional(.identifier)) { $0.item?.sku }
        Property("title", .optional(.text)) { $0.item?.displayName }
        Property("matchedBy", .optional(.text)) { $0.basis?.rawValue }
        Property("quantity", .optional(.quantity.described(as: ["type": "integer"]))) {
            $0.quantity
        }
        Property("unit", .ifAny(.text)) { $0.shownMeasure.isMeasured ? $0.shownMeasure.unit : nil }
        Property("decimals", .ifAny(.number)) {
            $0.shownMeasure.isMeasured ? $0.shownMeasure.decimals : Int?.none
        }
        Property("questions", .list(of: .word(Question.allCases.map(\.rawValue)))) {
            $0.questions.map(\.rawValue)
        }
        Property("evidence", .list(of: .object(Evidence.shape, named: "InvoiceEvidence"))) {
            $0.evidence
        }
    }

    private var shownMeasure: Measure { item?.measure ?? .piece }
}

extension LineMatch.Evidence {
    package static let shape = Shape<Self>(measure: \.item.measure) {
        Property("source", .word(Source.allCases.map(\.rawValue))) { $0.source.rawValue }
        Property("sku", .identifier) { $0.item.sku }
        Property("title", .text) { $0.item.displayName }
        Property("packSize", .optional(.steps())) { $0.packSize }
        Property("quantity", .optional(.steps())) { $0.quantity }
        Property("unit", .ifAny(.text)) { $0.item.measure.isMeasured ? $0.item.measure.unit : nil }
        Property("decimals", .ifAny(.number)) {
            $0.item.measure.isMeasured ? $0.item.measure.decimals : Int?.none
        }
    }
}

extension Delivery {
    package static let shape = Shape<Self> {
        Property("entry", .number) { $0.entry }
        Property("time", .time) { $0.time }
        Property("document", .optional(.text)) { $0.document?.text }
    }
}
