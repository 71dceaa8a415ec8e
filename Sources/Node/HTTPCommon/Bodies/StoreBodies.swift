import HTTPSupport
package import Ledger
import LedgerAPI
package import LedgerQueries
import NIOCore
package import NodeInterface

/// Writes stores' agents, conflicts and facts as JSON.
extension ByteBuffer {
    /// Writes `{"stores":[…],"nextPageToken":…}` or `{"conflicts":[…],"nextPageToken":…}`.
    package mutating func writeStoreTable(_ list: StoreList, measures: MeasureDirectory) {
        switch list.rows {
        case .stores(let reports):
            writeList("{\"stores\":", reports) { $0.writeStore($1, now: list.logTime) }
        case .conflicts(let rows):
            writeList("{\"conflicts\":", rows) { $0.writeConflict($1, measures) }
        case .quarantined, .allotments, .levels, .offers, .reservations, .transfers:
            preconditionFailure("the page must be a list of stores or conflicts")
        }
        writeText(",\"nextPageToken\":", list.nextPageToken)
        writeStaticString("}\n")
    }

    /// Writes a store's agent, with ages measured against `now`, the ledger's time.
    package mutating func writeStore(_ report: StoreReport, now: LogTime) {
        let agent = report.agent
        writeText("{\"location\":", agent.location.text)
        writeText(",\"state\":", agent.state.word)
        writeNumber("epoch", Int64(agent.epoch))
        writeText(",\"instance\":", agent.instance.text)
        writeNumber("lastFact", Int64(clamping: agent.lastSequence))
        writeText(",\"lastSeen\":", agent.lastSeen.rfc3339)
        writeNumber("silentMs", now.milliseconds(since: agent.lastSeen))
        if agent.knownThrough.microseconds > 0 {
            writeText(",\"knownThrough\":", agent.knownThrough.rfc3339)
            writeNumber("ageMs", now.milliseconds(since: agent.knownThrough))
        } else {
            writeStaticString(",\"knownThrough\":null,\"ageMs\":null")
        }
        writeNumber("allotted", agent.allottedUnits)
        writeNumber("facts", Int64(clamping: agent.factCount))
        writeNumber("openConflicts", Int64(report.openConflicts))
        writeNumber("quarantined", Int64(report.quarantined))
        writeNumber("onlineShare", Int64(agent.settings.onlineShare))
        writeStaticString(",\"releasesHolds\":")
        writeJSONBool(agent.settings.releasesHolds)
        writeVersion(agent.version)
    }

    private mutating func writeConflict(_ row: ConflictRow, _ measures: MeasureDirectory) {
        let conflict = row.conflict
        writeText("{\"conflict\":", row.key.description)
        writeText(",\"kind\":", conflict.kind.word)
        writeText(",\"location\":", conflict.location.text)
        writeText(",\"sku\":", conflict.sku?.text)
        if let sku = conflict.sku { writeMeasure(measures[sku]) }
        writeNumber("position", Int64(clamping: conflict.openedAt.rawValue))
        writeText(",\"time\":", conflict.openedTime.rfc3339)
        writeStaticString(",\"fact\":")
        if let mark = conflict.cause { writeMark(mark) } else { writeStaticString("null") }
        writeNumber("quantity", conflict.quantity)
        writeNumber("damaged", conflict.damaged)
        writeList(",\"promises\":", conflict.promises) { $0.writeJSONString($1.text) }
        writeText(",\"mismatch\":", conflict.mismatch?.word)
        writeStaticString(",\"wanted\":")
        writePrice(conflict.wanted)
        writeStaticString("}")
    }

    /// Writes a fact's identity: its store, epoch and sequence number.
    package mutating func writeMark(_ mark: FactMark) {
        writeMarkOpen(mark)
        writeStaticString("}")
    }

    /// Writes what the journal records about a fact, besides its stock movements.
    package mutating func writeTrace(_ trace: FactTrace) {
        writeMarkOpen(trace.mark)
        writeText(",\"claimedTime\":", trace.claimedTime.rfc3339)
        writeList(",\"prices\":", trace.prices) { $0.writePrice($1) }
        if !trace.totals.isEmpty { writeList(",\"totals\":", trace.totals) { $0.writeDecimal($1) } }
        writeList(",\"notes\":", trace.fate.words) { $0.writeJSONString($1) }
        writePayment(ifAny: trace.payment)
        if let reason = trace.reason { writeText(",\"reason\":", reason.text) }
        if let document = trace.document { writeText(",\"document\":", document.text) }
        writeStaticString("}")
    }

    /// Appends a `payment` member to an open JSON object, if there is a payment.
    package mutating func writePayment(ifAny payment: Payment?) {
        guard let payment else { return }
        writeText(",\"payment\":{\"receipt\":", payment.receipt.text)
        writeText(",\"currency\":", payment.currency)
        writeList(",\"tenders\":", payment.tenders) { $0.writePart($1) }
        writeNumber("change", payment.change)
        writeList(",\"discounts\":", payment.discounts) { $0.writePart($1) }
        writeStaticString("}")
    }

    private mutating func writePart(_ part: Payment.Part) {
        writeText("{\"label\":", part.label.text)
        writeNumber("amount", part.amount)
        writeStaticString("}")
    }

    private mutating func writeMarkOpen(_ mark: FactMark) {
        writeText("{\"location\":", mark.location.text)
        writeNumber("epoch", Int64(mark.epoch))
        writeNumber("sequence", Int64(clamping: mark.sequence))
    }
}

extension LogTime {
    /// Whole milliseconds since an earlier time; 0 if that is later.
    package func milliseconds(since earlier: LogTime) -> Int64 {
        guard self > earlier else { return 0 }
        return Int64(clamping: (microseconds - earlier.microseconds) / 1_000)
    }
}
