import Ledger
import LedgerAPI
import LedgerQueries
import NodeInterface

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
        ListColumn("onHand", .integer) { $0.total.onHand },
        ListColumn("sellable", .integer, aboutSellable) { $0.total.sellable },
        ListColumn("incoming", .integer) { $0.total.incoming },
    ]
}

extension ListTable<OfferList.Row> {
    static let offers = Self(
        "offers",
        of: "ListedOffer",
        identity + ListColumn.fields { $0.offer } + [version]
    )

    private static let identity: [ListColumn<Row>] = [
        ListColumn("sku", .text) { $0.offer.sku.text },
        ListColumn("title", .text) { $0.title },
        ListColumn("location", .text) { $0.offer.location.text },
    ]
    private static let version = ListColumn<Row>("version", .integer) {
        Int64(clamping: $0.offer.version)
    }
}

extension ListTable<LevelList.Row> {
    static let levels = Self(
        "levels",
        of: "ListedLevel",
        [
            ListColumn("sku", .text) { $0.item.sku.text },
            ListColumn("title", .text) { $0.item.title },
            ListColumn("archived", .flag) { $0.item.isArchived },
            ListColumn("location", .text) { $0.site.location.id.text },
            ListColumn("locationName", .text) { $0.site.location.name },
            ListColumn("status", .word(statuses.map(\.rawValue))) { status(of: $0).rawValue },
            ListColumn("sellable", .integer, aboutSellable) { $0.level.sellable },
            ListColumn("onHand", .integer) { $0.level.onHand },
            ListColumn("reserved", .integer) { $0.level.reserved },
            ListColumn("allotted", .integer) { $0.level.allotted },
            ListColumn("unavailable", .integer) { $0.level.unavailable },
            ListColumn("incoming", .integer) { $0.level.incoming },
            ListColumn("safetyStock", .integer) { $0.level.safetyStock },
            ListColumn("backorderLimit", .integer) { $0.level.backorderLimit },
            ListColumn("minimum", .optional(.integer)) { $0.limits?.minimum },
            ListColumn("maximum", .optional(.integer)) { $0.limits?.maximum },
            ListColumn("available", .integer) { $0.level.available },
            ListColumn("version", .integer) { Int64(clamping: $0.level.version) },
            ListColumn(
                "connected",
                .optional(.flag),
                "Null if the location has no agent, and for a past level."
            ) {
                $0.site.agent?.link.isConnected
            },
            ListColumn("knownThrough", .optional(.time)) { $0.site.knownThrough },
        ]
    )

    private static let statuses: [Availability.Status] = [.inStock, .lowStock, .outOfStock]

    private static func status(of row: Row) -> Availability.Status {
        if LevelFilter.soldOut.matches(row.level) { return .outOfStock }
        return LevelFilter.low.matches(row.level, minimum: row.limits?.minimum) ? .lowStock : .inStock
    }
}

extension ListTable<LevelHistory.Row> {
    static let points = Self(
        "points",
        of: "LevelPoint",
        [
            ListColumn("time", .time) { $0.time },
            ListColumn("sellable", .integer, aboutSellable) { $0.total.sellable },
            ListColumn("onHand", .integer) { $0.total.onHand },
            ListColumn("reserved", .integer) { $0.total.reserved },
            ListColumn("allotted", .integer) { $0.total.allotted },
            ListColumn("unavailable", .integer) { $0.total.unavailable },
            ListColumn("incoming", .integer) { $0.total.incoming },
        ]
    )
}

extension ListTable<MovementList.Row> {
    static let movements = Self(
        "movements",
        of: "ListedMovement",
        [
            ListColumn("position", .integer) { Int64(clamping: $0.cause.position.rawValue) },
            ListColumn("time", .time) { $0.cause.logTime },
            ListColumn("kind", .word(JournalRow.Kind.allCases.map(\.word))) { $0.cause.kind.word },
            ListColumn("sku", .text) { $0.item.sku.text },
            ListColumn("title", .text) { $0.item.title },
            ListColumn("location", .text) { $0.location.text },
            ListColumn("onHand", .integer) { $0.movement.onHand },
            ListColumn("reserved", .integer) { $0.movement.reserved },
            ListColumn("allotted", .integer) { $0.movement.allotted },
            ListColumn("unavailable", .integer) { $0.movement.unavailable },
            ListColumn("incoming", .integer) { $0.movement.incoming },
            ListColumn("onHandAfter", .integer) { $0.movement.after.onHand },
            ListColumn("sellableAfter", .integer) { $0.movement.after.sellable },
            ListColumn("actor", .optional(.text)) { $0.cause.actor?.text },
            ListColumn("reason", .optional(.text)) { $0.cause.reason?.text },
            ListColumn("document", .optional(.text)) { $0.cause.document?.text },
            ListColumn("reservation", .optional(.text)) { $0.cause.reservation?.id.text },
            ListColumn("transfer", .optional(.text)) { $0.cause.transfer?.id.text },
            ListColumn("sale", .optional(.text)) {
                ($0.cause.saleID ?? $0.cause.changedSale?.id)?.text
            },
        ]
    )
}
