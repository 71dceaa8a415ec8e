import Ledger
import LedgerAPI
import LedgerQueries
import NodeInterface
import Shapes

/// The description of the `sellable` member, which several lists have.
private let aboutSellable =
    "The units on hand that are neither reserved nor unavailable, including allotted ones."

extension ListTable<ProductList.Row> {
    static let products = Self("products", of: "Product", shape)

    private static let shape = Shape<Row>(measure: \.item.measure) {
        Property("sku", .identifier) { $0.item.sku }
        Property<Row>.fields { $0.item }
        Item.aliasShape.of { $0.item }
        Property("version", .version) { $0.item.version }
        Property("onHand", .quantity) { $0.total.onHand }
        Property("sellable", .quantity) { $0.total.sellable }
            .about(aboutSellable)
        Property("incoming", .quantity) { $0.total.incoming }
        Property("levels", .ifAny(.list(of: .object(level)))) {
            $0.levels.isEmpty ? nil : $0.levels
        }
        .about("The stock at those locations of `level_at` that have a level of the item.")
        .onlyInJSON
    }

    private static let level = Shape<ProductList.Level> {
        Property("location", .identifier) { $0.site.location.id }
        Property("sellable", .quantity) { $0.level.sellable }
        Property("connected", .optional(.flag)) { $0.site.agent?.link.isConnected }
    }
}

extension ListTable<OfferList.Row> {
    static let offers = Self("offers", of: "ListedOffer", shape)

    private static let shape = Shape<Row>(measure: \.measure) {
        Property("sku", .identifier) { $0.offer.sku }
        Property("title", .text) { $0.title }
        Property("location", .identifier) { $0.offer.location }
        Property<Row>.fields { $0.offer }
        Property("version", .version) { $0.offer.version }
        Property.measureColumns
    }
}

extension ListTable<LevelList.Row> {
    static let levels = Self("levels", of: "ListedLevel", shape)

    private static let shape = Shape<Row>(measure: \.item.measure) {
        Property("sku", .identifier) { $0.item.sku }
        Property("title", .text) { $0.item.title }
        Property("archived", .flag) { $0.item.isArchived }
        Property("location", .identifier) { $0.site.location.id }
        Property("locationName", .text) { $0.site.location.name }
        Property("status", .word(statuses.map(\.rawValue))) { status(of: $0).rawValue }
        Property("sellable", .quantity) { $0.level.sellable }
            .about(aboutSellable)
        Property("onHand", .quantity) { $0.level.onHand }
        Property("reserved", .quantity) { $0.level.reserved }
        Property("allotted", .quantity) { $0.level.allotted }
        Property("unavailable", .quantity) { $0.level.unavailable }
        Property("incoming", .quantity) { $0.level.incoming }
        Property("safetyStock", .quantity) { $0.level.safetyStock }
        Property("backorderLimit", .quantity) { $0.level.backorderLimit }
        Property("minimum", .optional(.quantity)) { $0.limits?.minimum }
        Property("maximum", .optional(.quantity)) { $0.limits?.maximum }
        Property("available", .quantity) { $0.level.available }
        Property("version", .integer) { $0.level.version }
        Property("connected", .optional(.flag)) { $0.site.agent?.link.isConnected }
            .about("Null if the location has no agent, and for a past level.")
        Property("knownThrough", .optional(.time)) { $0.site.knownThrough }
        Property("product", .text) { $0.item.product }
        Property("productTitle", .text) { $0.item.productTitle }
        Property.measureColumns
    }

    private static let statuses: [Availability.Status] = [.inStock, .lowStock, .outOfStock]

    private static func status(of row: Row) -> Availability.Status {
        let (level, measure) = (row.level, row.item.measure)
        if LevelFilter.soldOut.matches(level, in: measure) { return .outOfStock }
        let isLow = LevelFilter.low.matches(level, in: measure, minimum: row.limits?.minimum)
        return isLow ? .lowStock : .inStock
    }
}

extension ListTable<LevelHistory.Row> {
    static let points = Self("points", of: "LevelPoint", shape)

    private static let shape = Shape<Row>(measure: \.measure) {
        Property("time", .time) { $0.time }
        Property("sellable", .quantity) { $0.total.sellable }
            .about(aboutSellable)
        Property("onHand", .quantity) { $0.total.onHand }
        Property("reserved", .quantity) { $0.total.reserved }
        Property("allotted", .quantity) { $0.total.allotted }
        Property("unavailable", .quantity) { $0.total.unavailable }
        Property("incoming", .quantity) { $0.total.incoming }
        Property.measureColumns
    }
}

extension ListTable<MovementList.Row> {
    static let movements = Self("movements", of: "ListedMovement", shape)

    private static let shape = Shape<Row>(measure: \.item.measure) {
        Property("position", .integer) { $0.cause.position.rawValue }
        Property("time", .time) { $0.cause.logTime }
        Property("kind", .word(JournalRow.Kind.allCases.map(\.word))) { $0.cause.kind.word }
        Property("sku", .identifier) { $0.item.sku }
        Property("title", .text) { $0.item.title }
        Property("location", .identifier) { $0.location }
        Property("onHand", .quantity) { $0.movement.onHand }
        Property("reserved", .quantity) { $0.movement.reserved }
        Property("allotted", .quantity) { $0.movement.allotted }
        Property("unavailable", .quantity) { $0.movement.unavailable }
        Property("incoming", .quantity) { $0.movement.incoming }
        Property("onHandAfter", .quantity) { $0.movement.after.onHand }
        Property("sellableAfter", .quantity) { $0.movement.after.sellable }
        Property("actor", .optional(.text)) { $0.cause.actor?.text }
        Property("reason", .optional(.text)) { $0.cause.reason?.text }
        Property("document", .optional(.text)) { $0.cause.document?.text }
        Property("reservation", .optional(.text)) { $0.cause.reservation?.id.text }
        Property("transfer", .optional(.text)) { $0.cause.transfer?.id.text }
        Property("sale", .optional(.text)) {
            ($0.cause.saleID ?? $0.cause.changedSale?.id)?.text
        }
        Property.measureColumns
        Property("sequence", .integer) { $0.cause.sequence }
            .about("The number of the journal entry, by which a correction names a delivery.")
        Property("order", .optional(.text)) { $0.cause.reservation?.orderReference?.text }
        Property("receipt", .optional(.text)) { $0.cause.trace?.payment?.receipt.text }
    }
}
