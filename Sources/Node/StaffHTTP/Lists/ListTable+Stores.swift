import Ledger
import LedgerAPI
import LedgerQueries

extension ListTable<LocationList.Row> {
    static let locations = Self(
        "locations",
        of: "LocationStatus",
        identity + ListColumn.fields { $0.site.location } + status
    )

    private static let identity: [ListColumn<Row>] = [
        ListColumn("location", .text) { $0.site.location.id.text }
    ]
    private static let status: [ListColumn<Row>] = [
        ListColumn("version", .integer) { Int64(clamping: $0.site.location.version) },
        ListColumn("connected", .optional(.flag), "Null if the location has no agent.") {
            $0.site.agent?.link.isConnected
        },
        ListColumn("silent", .flag) { $0.isSilent },
        ListColumn("frozen", .flag) { $0.site.agent?.state == .frozen },
        ListColumn("lastSeen", .optional(.time)) { $0.site.agent?.lastSeen },
        ListColumn("knownThrough", .optional(.time)) { $0.site.knownThrough },
        ListColumn(
            "behindMs",
            .optional(.integer),
            "The time since `knownThrough`, whose sales may still arrive."
        ) {
            $0.backlog.map { Int64(clamping: $0.rawValue) }
        },
        ListColumn("facts", .integer) { Int64(clamping: $0.site.agent?.factCount ?? 0) },
        ListColumn("quarantined", .integer) { Int64($0.quarantined) },
        ListColumn("openConflicts", .integer) { Int64($0.openConflicts) },
    ]
}

extension ListTable<ConflictList.Row> {
    static let conflicts = Self(
        "conflicts",
        of: "ListedConflict",
        columns + measureColumns { $0.measure }
    )

    private static let columns: [ListColumn<Row>] = [
        ListColumn("conflict", .text, "The id with which the conflict is resolved.") {
            $0.key.description
        },
        ListColumn("kind", .word(Conflict.Kind.allCases.map(\.word))) { $0.conflict.kind.word },
        ListColumn("location", .text) { $0.conflict.location.text },
        ListColumn("locationName", .text) { $0.locationName },
        ListColumn("sku", .optional(.text)) { $0.conflict.sku?.text },
        ListColumn("title", .optional(.text)) { $0.title },
        ListColumn("time", .time) { $0.conflict.openedTime },
        ListColumn("quantity", .steps) { ($0.conflict.quantity, $0.measure) },
        ListColumn("promises", .texts) { $0.conflict.promises.map(\.text) },
        ListColumn("mismatch", .optional(.text)) { $0.conflict.mismatch?.word },
        ListColumn("wanted", .price) { $0.conflict.wanted },
        ListColumn("price", .price) { $0.price },
        ListColumn("damaged", .steps) { ($0.conflict.damaged, $0.measure) },
    ]
}
