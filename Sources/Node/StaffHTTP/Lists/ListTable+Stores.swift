import Ledger
import LedgerAPI
import LedgerQueries
import Shapes

extension ListTable<LocationList.Row> {
    static let locations = Self("locations", of: "LocationStatus", shape)

    private static let shape = Shape<Row> {
        Property("location", .identifier) { $0.site.location.id }
        Property<Row>.fields { $0.site.location }
        Property("version", .version) { $0.site.location.version }
        Property("connected", .optional(.flag)) { $0.site.agent?.link.isConnected }
            .about("Null if the location has no agent.")
        Property("silent", .flag) { $0.isSilent }
        Property("frozen", .flag) { $0.site.agent?.state == .frozen }
        Property("lastSeen", .optional(.time)) { $0.site.agent?.lastSeen }
        Property("knownThrough", .optional(.time)) { $0.site.knownThrough }
        Property("behindMs", .optional(.integer)) { $0.backlog?.rawValue }
            .about("The time since `knownThrough`, whose sales may still arrive.")
        Property("facts", .integer) { $0.site.agent?.factCount ?? 0 }
        Property("quarantined", .integer) { $0.quarantined }
        Property("openConflicts", .integer) { $0.openConflicts }
        Property("sourceHealth", .ifAny(.object(SourceHealth.shape, named: "SourceHealth"))) {
            $0.site.agent?.sourceHealth
        }.about("Absent if the location has no agent.").onlyInJSON
    }
}

extension ListTable<ConflictList.Row> {
    static let conflicts = Self("conflicts", of: "ListedConflict", shape)

    private static let shape = Shape<Row>(measure: \.measure) {
        Property("conflict", .text) { $0.key.description }
            .about("The id with which the conflict is resolved.")
        Property("kind", .word(Conflict.Kind.allCases.map(\.word))) { $0.conflict.kind.word }
        Property("location", .identifier) { $0.conflict.location }
        Property("locationName", .text) { $0.locationName }
        Property("sku", .optional(.text)) { $0.conflict.sku?.text }
        Property("title", .optional(.text)) { $0.title }
        Property("time", .time) { $0.conflict.openedTime }
        Property("quantity", .quantity) { $0.conflict.quantity }
        Property("promises", .texts) { $0.conflict.promises.map(\.text) }
        Property("mismatch", .optional(.text)) { $0.conflict.mismatch?.word }
        Property("wanted", .price) { $0.conflict.wanted }
        Property("price", .price) { $0.price }
        Property("damaged", .quantity) { $0.conflict.damaged }
        Property.measureColumns
        Property("orders", .list(of: .object(order))) { $0.orders }
            .about("The open orders among the promises, newest first.").onlyInJSON
    }

    private static let order = Shape<ConflictList.NamedOrder> {
        Property("reservation", .identifier) { $0.id }
        Property("order", .optional(.text)) { $0.number?.text }
        Property("atRisk", .flag) { $0.isAtRisk }
    }
}
