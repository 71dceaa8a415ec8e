import JSON
package import Ledger
import LedgerAPI

extension FactMark: Shaped {
    package static let shape = Shape<Self> {
        Property("location", .identifier) { $0.location }
        Property("epoch", .number.described(as: ["type": "integer", "minimum": 1])) { $0.epoch }
        Property("sequence", .integer.described(as: OpenAPI.fromOne)) { $0.sequence }
    }
}

extension SourceHealth: Shaped {
    package static let shape = Shape<Self> {
        Property("healthy", .flag) { $0.isHealthy }
            .about(
                "False if the store's connector says that the stock may be wrong. True without a connector."
            )
        Property("quarantinedRows", .count) { $0.quarantinedRows }
            .about("The rows of the store's database that could not be booked.")
        Property("differingItems", .count) { $0.differingItems }
            .about("The items whose stock differs from the store's own balances.")
        Property("silentTables", .texts) { $0.silentTables }
            .about("The configured tables that get no events.")
        Property("halted", .flag) { $0.isHalted }
            .about("Whether the connector has stopped reading until a person acts.")
    }
}

extension Conflict {
    package static let shape = Shape<(key: StoreRecordKey, conflict: Self)>(sku: \.conflict.sku) {
        Property("conflict", .text) { $0.key.description }
            .about("The id with which the conflict is resolved.")
        Property("kind", .word(Kind.allCases.map(\.word))) { $0.conflict.kind.word }
        Property("location", .identifier) { $0.conflict.location }
        Property("sku", .optional(.identifier)) { $0.conflict.sku }
        Property.measure
        Property("position", .integer) { $0.conflict.openedAt.rawValue }
        Property("time", .time) { $0.conflict.openedTime }
        Property("fact", .optional(.object(FactMark.shape, named: "FactMark"))) {
            $0.conflict.cause
        }
        Property("quantity", .quantity) { $0.conflict.quantity }
        Property("damaged", .quantity) { $0.conflict.damaged }
        Property("promises", .list(of: .identifier)) { $0.conflict.promises }
        Property("mismatch", .optional(.text)) { $0.conflict.mismatch?.word }
        Property("wanted", .price) { $0.conflict.wanted }
    }
}

extension AllotmentView {
    package static let shape = Shape<Self>(sku: \.sku) {
        Property("sku", .identifier) { $0.sku }
        Property("epoch", .count) { $0.allotment.epoch }
        Property.measure
        Property("granted", .units) { $0.allotment.granted }
        Property("used", .units) { $0.allotment.used }
        Property("open", .units) { $0.allotment.open }
        Property("recalled", .units) { $0.allotment.recalled }
        Property("frozen", .units) { $0.allotment.frozen }
    }
}
