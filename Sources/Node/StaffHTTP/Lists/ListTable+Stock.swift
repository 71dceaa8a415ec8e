import Ledger
import LedgerAPI
import LedgerQueries
import NodeInterface
import NodeRoutes

/// The description of the `sellable` member, which several lists have.
private let aboutSellable =
    "The units on hand that are neither reserved nor unavailable, including allotted ones."

extension ListTable<ProductList.Row> {
    static let products = Self(
        "products",
        of: "Product",
        identity + ListColumn.fields { $0.item } + stock
    )

    private static let identity: [ListColumn<Row>] = [ListColumn("sku", .text) { $0.item.sku.text }]
    private static let stock: [ListColumn<Row>] = [
        ListColumn("version", .integer) { Int64(clamping: $0.item.version) },
        ListColumn("onHand", .steps) { ($0.total.onHand, $0.item.measure) },
        ListColumn("sellable", .steps, aboutSellable) { ($0.total.sellable, $0.item.measure) },
        ListColumn("incoming", .steps) { ($0.total.incoming, $0.item.measure) },
    ]
}

extension ListTable<OfferList.Row> {
    static let offers = Self(
        "offers",
        of: "ListedOffer",
        identity + ListColumn.fields { $0.offer } + [version] + measure
    )

    private static let identity: [ListColumn<Row>] = [
        ListColumn("sku", .text) { $0.offer.sku.text },
        ListColumn("title", .text) { $0.title },
        ListColumn("location", .text) { $0.offer.location.text },
    ]
    private static let measure: [ListColumn<Row>] = measureColumns { $0.measure }
    private static let version = ListColumn<Row>("version", .integer) {
        Int64(clamping: $0.offer.version)
    }
}

extension ListTable<LevelList.Row> {
    static let levels = Self(
        "levels",
        of: "ListedLevel",
        columns + measureColumns { $0.item.measure }
    )

    private static let columns: [ListColumn<Row>] = [
        ListColumn("sku", .text) { $0.item.sku.text },
        ListColumn("title", .text) { $0.item.title },
        ListColumn("archived", .flag) { $0.item.isArchived },
        ListColumn("location", .text) { $0.site.location.id.text },
        ListColumn("locationName", .text) { $0.site.location.name },
        ListColumn("status", .word(statuses.map(\.rawValue))) { status(of: $0).rawValue },
        ListColumn("sellable", .steps, aboutSellable) { ($0.level.sellable, $0.item.measure) },
        ListColumn("onHand", .steps) { ($0.level.onHand, $0.item.measure) },
        ListColumn("reserved", .steps) { ($0.level.reserved, $0.item.measure) },
        ListColumn("allotted", .steps) { ($0.level.allotted, $0.item.measure) },
        ListColumn("unavailable", .steps) { ($0.level.unavailable, $0.item.measure) },
        ListColumn("incoming", .steps) { ($0.level.incoming, $0.item.measure) },
        ListColumn("safetyStock", .steps) { ($0.level.safetyStock, $0.item.measure) },
        ListColumn("backorderLimit", .steps) { ($0.level.backorderLimit, $0.item.measure) },
        ListColumn("minimum", .optional(.steps)) { row in
            row.limits.map { ($0.minimum, row.item.measure) }
        },
        ListColumn("maximum", .optional(.steps)) { row in
            row.limits.map { ($0.maximum, row.item.measure) }
        },
        ListColumn("available", .steps) { ($0.level.available, $0.item.measure) },
        ListColumn("version", .integer) { Int64(clamping: $0.level.version) },
        ListColumn(
            "connected",
            .optional(.flag),
            "Null if the location has no agent, and for a past level."
        ) {
            $0.site.agent?.link.isConnected
        },
        ListColumn("knownThrough", .optional(.time)) { $0.site.knownThrough },
        ListColumn("product", .text) { $0.item.product },
        ListColumn("productTitle", .text) { $0.item.productTitle },
    ]

    private static let statuses: [Availability.Status] = [.inStock, .lowStock, .outOfStock]

    private static func status(of row: Row) -> Availability.Status {
        let (level, measure) = (row.level, row.item.measure)
        if LevelFilter.soldOut.matches(level, in: measure) { return .outOfStock }
        let isLow = LevelFilter.low.matches(level, in: measure, minimum: row.limits?.minimum)
        return isLow ? .lowStock : .inStock
    }
}

extension ListTable<LevelHistory.Row> {
    static let points = Self("points", of: "LevelPoint", columns + measureColumns { $0.measure })

    private static let columns: [ListColumn<Row>] = [
        ListColumn("time", .time) { $0.time },
        ListColumn("sellable", .steps, aboutSellable) { ($0.total.sellable, $0.measure) },
        ListColumn("onHand", .steps) { ($0.total.onHand, $0.measure) },
        ListColumn("reserved", .steps) { ($0.total.reserved, $0.measure) },
        ListColumn("allotted", .steps) { ($0.total.allotted, $0.measure) },
        ListColumn("unavailable", .steps) { ($0.total.unavailable, $0.measure) },
        ListColumn("incoming", .steps) { ($0.total.incoming, $0.measure) },
    ]
}

extension ListTable<MovementList.Row> {
    static let movements = Self(
        "movements",
        of: "ListedMovement",
        columns + measureColumns { $0.item.measure }
    )

    private static let columns: [ListColumn<Row>] = [
        ListColumn("position", .integer) { Int64(clamping: $0.cause.position.rawValue) },
        ListColumn("time", .time) { $0.cause.logTime },
        ListColumn("kind", .word(JournalRow.Kind.allCases.map(\.word))) { $0.cause.kind.word },
        ListColumn("sku", .text) { $0.item.sku.text },
        ListColumn("title", .text) { $0.item.title },
        ListColumn("location", .text) { $0.location.text },
        ListColumn("onHand", .steps) { ($0.movement.onHand, $0.item.measure) },
        ListColumn("reserved", .steps) { ($0.movement.reserved, $0.item.measure) },
        ListColumn("allotted", .steps) { ($0.movement.allotted, $0.item.measure) },
        ListColumn("unavailable", .steps) { ($0.movement.unavailable, $0.item.measure) },
        ListColumn("incoming", .steps) { ($0.movement.incoming, $0.item.measure) },
        ListColumn("onHandAfter", .steps) { ($0.movement.after.onHand, $0.item.measure) },
        ListColumn("sellableAfter", .steps) { ($0.movement.after.sellable, $0.item.measure) },
        ListColumn("actor", .optional(.text)) { $0.cause.actor?.text },
        ListColumn("reason", .optional(.text)) { $0.cause.reason?.text },
        ListColumn("document", .optional(.text)) { $0.cause.document?.text },
        ListColumn("reservation", .optional(.text)) { $0.cause.reservation?.id.text },
        ListColumn("transfer", .optional(.text)) { $0.cause.transfer?.id.text },
        ListColumn("sale", .optional(.text)) {
            ($0.cause.saleID ?? $0.cause.changedSale?.id)?.text
        },
    ]
}
