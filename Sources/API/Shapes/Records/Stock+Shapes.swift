import JSON
package import Ledger
package import LedgerAPI

extension LevelView {
    /// HTTP writes this form by hand, because it is in the answer to every sale.
    package static let shape = Shape<Self>(sku: \.sku) {
        Property("sku", .identifier) { $0.sku }
        Property("location", .identifier) { $0.location }
        Property.measure
        Property("onHand", .quantity) { $0.level.onHand }
        Property("reserved", .quantity) { $0.level.reserved }
        Property("allotted", .quantity) { $0.level.allotted }
        Property("unavailable", .quantity) { $0.level.unavailable }
        Property("incoming", .quantity) { $0.level.incoming }
        Property("safetyStock", .quantity) { $0.level.safetyStock }
        Property("backorderLimit", .quantity) { $0.level.backorderLimit }
        Property("available", .quantity) { $0.level.available }
        Property("availableOnline", .quantity) { $0.level.availableOnline }
        Property("version", .version) { $0.level.version }
    }
}

extension Transfer {
    package static let shape = Shape<Self> {
        let states: [State] = [.draft, .inTransit, .closed, .cancelled]
        Property("transfer", .identifier) { $0.id }
        Property("from", .identifier) { $0.from }
        Property("to", .identifier) { $0.to }
        Property("state", .word(states.map(\.word))) { $0.state.word }
        Property("lines", .list(of: .object(TransferLine.shape))) { $0.lines }
        Property("document", .optional(.identifier)) { $0.document }
        Property("version", .version) { $0.version }
    }
}

extension TransferLine {
    package static let shape = Shape<Self>(sku: \.sku) {
        Property("sku", .identifier) { $0.sku }
        Property.measure
        Property("requested", .quantity) { $0.requested }
        Property("shipped", .quantity) { $0.shipped }
        Property("received", .quantity) { $0.received }
        Property("rejected", .quantity) { $0.rejected }
        Property("lost", .quantity) { $0.lost }
        Property("inTransit", .quantity) { $0.inTransit }
    }
}

extension ReorderSuggestion: Shaped {
    package static let shape = Shape<Self>(measure: \.measure) {
        let bounds = ValueFormat<Bounds?>.optional(.object(Bounds.shape))
            .described(as: ["oneOf": [OpenAPI.ref("ReorderBounds"), ["type": "null"]]])
        Property("sku", .text) { $0.sku.text }
        Property("title", .text) { $0.title }
        Property("location", .text) { $0.location.text }
        Property("sellable", .steps()) { $0.sellable }
        Property("incoming", .steps()) { $0.incoming }
        Property("drafted", .steps(["type": "integer"])) { $0.drafted }
            .about(
                "The units that drafts and unshipped transfers will bring, less those that they will take away."
            )
        Property("overdue", .units) { $0.overdue }
            .about("The part of `incoming` whose purchase orders are overdue, which isn't counted.")
        Property("distant", .units) { $0.distant }
            .about(
                "The part of `incoming` and `drafted` that is due over a week later than a new order, which isn't counted."
            )
        Property("stored", bounds) { $0.stored }
        Property("suggested", bounds) { $0.suggested }
        Property("sold", .units) { $0.sold }
            .about("The units that were sold in `daysInStock` days with stock, and not returned.")
        Property("daysInStock", .integer) { $0.daysInStock }
        Property("forecastDays", .integer) { $0.forecastDays }
            .about("The days over which `sold` is spread: `daysInStock`, or more after few sales.")
        Property("leadDays", .integer) { $0.leadDays }
        Property("transfers", .list(of: .object(transfer))) { $0.transfers }
        Property("purchase", .units) { $0.purchase }
            .about("The units to buy, in whole packs.")
        Property("supplier", .optional(.identifier)) { $0.supplier }
        Property("packSize", .steps()) { $0.packSize }
        Property("reason", .text) { $0.reason }
            .about("Why, in English.")
        Property("unit", .ifAny(.text)) { $0.measure.isMeasured ? $0.measure.unit : nil }
        Property("decimals", .ifAny(.integer)) {
            $0.measure.isMeasured ? $0.measure.decimals : Int?.none
        }
    }

    private static let transfer = Shape<Transfer> {
        Property("from", .text) { $0.from.text }
        Property("quantity", .steps()) { $0.quantity }
    }
}

extension ReorderSuggestion.Bounds {
    package static let shape = Shape<Self> {
        Property("minimum", .steps()) { $0.minimum }
        Property("maximum", .steps()) { $0.maximum }
    }
}

extension Item {
    /// The member that an item has besides its fields once it was renamed.
    package static let aliasShape = Shape<Self> {
        Property("aliases", .unlessEmpty(.identifier)) { $0.aliases }
            .about("The item's former SKUs, which still name it.").onlyInJSON
    }
}
