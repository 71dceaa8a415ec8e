import HTTPSupport
import JSON
package import Ledger
import LedgerAPI
package import LedgerQueries
import NIOCore
package import NodeInterface
package import Shapes

/// Writes stores' agents, conflicts and payments as JSON.
extension ByteBuffer {
    /// Writes `{"stores":[…],"nextPageToken":…}` or `{"conflicts":[…],"nextPageToken":…}`.
    package mutating func writeStoreTable(_ list: StoreList, measures: MeasureDirectory) {
        switch list.rows {
        case .stores(let reports):
            writeList("{\"stores\":", reports) { $0.writeStore($1, now: list.logTime) }
        case .conflicts(let rows):
            writeList("{\"conflicts\":", rows) {
                $0.writeJSON(Conflict.shape.json(($1.key, $1.conflict), .http(measures)))
            }
        case .quarantined, .allotments, .levels, .offers, .reservations, .transfers:
            preconditionFailure("the page must be a list of stores or conflicts")
        }
        writeText(",\"nextPageToken\":", list.nextPageToken)
        writeStaticString("}\n")
    }

    /// Writes a store's agent, with ages measured against `now`, the ledger's time.
    package mutating func writeStore(_ report: StoreReport, now: LogTime) {
        writeJSON(StoreReport.shape.json((report, now), .http))
    }

    /// Appends a `payment` member to an open JSON object, if there is a payment.
    package mutating func writePayment(ifAny payment: Payment?) {
        guard let payment else { return }
        writeStaticString(",\"payment\":")
        writePayment(payment)
    }

    package mutating func writePayment(_ payment: Payment) {
        writeText("{\"receipt\":", payment.receipt.text)
        writeText(",\"currency\":", payment.currency)
        writeList(",\"tenders\":", payment.tenders) { $0.writePart($1) }
        writeNumber("change", payment.change)
        writeList(",\"discounts\":", payment.discounts) { $0.writePart($1) }
        writeStaticString("}")
    }

    private mutating func writePart(_ part: Payment.Part) {
        writeText("{\"label\":", part.label.text)
        writeNumber("amount", part.amount)
        if let sku = part.sku { writeText(",\"sku\":", sku.text) }
        writeStaticString("}")
    }
}

extension StoreReport {
    /// A store's agent, with its ages at `now`.
    package static let shape = Shape<(store: Self, now: LogTime)> {
        Property("location", .identifier) { $0.store.agent.location }
        Property("state", .word(["ACTIVE", "FROZEN"])) { $0.store.agent.state.word }
        Property("epoch", .count) { $0.store.agent.epoch }
            .about("Increases when allotments are revoked or another agent takes over.")
        Property("instance", .identifier) { $0.store.agent.instance }
        Property("lastFact", .count) { $0.store.agent.lastSequence }
            .about("The sequence number of the last fact accepted; 0 if there is none yet.")
        Property("lastSeen", .time) { $0.store.agent.lastSeen }
        Property("silentMs", .count) { $0.now.milliseconds(since: $0.store.agent.lastSeen) }
            .about("The time since `lastSeen`, by the ledger's clock.")
        Property("knownThrough", .optional(.time.described(as: OpenAPI.string))) {
            $0.store.knownThrough
        }
        .about("The ledger has every fact that happened at the store up to this time.")
        Property("ageMs", .optional(.number)) { $0.store.knownThrough.map($0.now.milliseconds) }
            .about(
                "The time since `knownThrough`, by the ledger's clock; null if the store has never been fully in sync."
            )
        Property("allotted", .quantity) { $0.store.agent.allottedUnits }
        Property("facts", .count) { $0.store.agent.factCount }
            .about("The number of facts accepted.")
        Property("openConflicts", .count) { $0.store.openConflicts }
            .about("The number of open conflicts, capped at 1,000.")
        Property("quarantined", .count) { $0.store.quarantined }
            .about("The number of quarantined facts, capped at 1,000.")
        Property("onlineShare", .percent) { $0.store.agent.settings.onlineShare }
            .about("The percentage of the stock on hand that is never allotted to the store.")
        Property("releasesHolds", .flag) { $0.store.agent.settings.releasesHolds }
            .about(
                "Whether holds are released automatically when a late fact has taken their stock."
            )
        Property("sourceHealth", .object(SourceHealth.shape, named: "SourceHealth")) {
            $0.store.agent.sourceHealth
        }
        Property("version", .version) { $0.store.agent.version }
    }

    private var knownThrough: LogTime? {
        agent.knownThrough.microseconds > 0 ? agent.knownThrough : nil
    }
}

extension LogTime {
    /// Whole milliseconds since an earlier time; 0 if that is later.
    package func milliseconds(since earlier: LogTime) -> Int64 {
        guard self > earlier else { return 0 }
        return Int64(clamping: (microseconds - earlier.microseconds) / 1_000)
    }
}
