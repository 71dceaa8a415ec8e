import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import Shapes

/// Writes journal entries as JSON.
extension ByteBuffer {
    /// Writes `{"entries":[…],"nextPageToken":…}`, where the token is null on the last page.
    mutating func writeHistory(_ page: HistoryPage, measures: MeasureDirectory) {
        writeList("{\"entries\":", page.entries) { $0.writeEntry($1, measures) }
        writeText(",\"nextPageToken\":", page.nextPageToken)
        writeStaticString("}\n")
    }

    private mutating func writeEntry(_ entry: HistoryEntry, _ measures: MeasureDirectory) {
        let row = entry.row
        writeStaticString("{\"sequence\":")
        writeDecimal(row.sequence)
        writeStaticString(",\"position\":")
        writeDecimal(row.position.rawValue)
        writeText(",\"time\":", row.logTime.rfc3339)
        writeText(",\"kind\":", row.kind.word)
        switch row.cause {
        case .request(let id, digest: _, let actor, outcome: _):
            writeText(",\"request\":", id.text)
            writeText(",\"actor\":", actor.text)
        case .part(of: let id, let index, let actor, outcome: _):
            writeText(",\"request\":", id.text)
            writeNumber("batchIndex", Int64(index))
            writeText(",\"actor\":", actor.text)
        case .fact(_, let actor, outcome: _):
            writeStaticString(",\"request\":null")
            writeText(",\"actor\":", actor.text)
        case .expiry, .cure:
            writeStaticString(",\"request\":null,\"actor\":null")
        }
        writeStaticString(",\"refused\":")
        writeJSONBool(row.outcome?.isRefusal ?? false)
        if case .refused(let refusal)? = row.outcome {
            writeStaticString(",\"refusal\":")
            HTTPProblem(refusal.measured { measures[$0] }).encode(into: &self)
        }
        writeText(",\"reason\":", row.reason?.text)
        writeText(",\"document\":", row.document?.text)
        writeList(",\"movements\":", entry.movements) { $0.writeMovement($1, measures) }
        writeSubjects(entry, measures)
        writeStaticString("}")
    }

    /// Writes the fact and the documents that a journal row concerns, in their state after that row.
    private mutating func writeSubjects(_ entry: HistoryEntry, _ measures: MeasureDirectory) {
        let row = entry.row
        switch row.cause {
        case .fact(let trace, actor: _, outcome: _):
            writeStaticString(",\"fact\":")
            writeTrace(trace)
        case .cure(_, let mark): write(",\"curedBy\":", mark)
        case .request, .part, .expiry: break
        }
        if let reservation = row.reservation {
            writeStaticString(",\"reservation\":")
            writeReservation(reservation, measures: measures)
        }
        if let sale = row.changedSale ?? row.madeSale {
            writeStaticString(",\"sale\":")
            writeSale(sale, measures: measures)
        }
        if let refund = row.refund {
            writeStaticString(",\"refund\":")
            writeRefund(refund)
        }
        if case .erased(let orders)? = row.outcome {
            writeList(",\"erasedOrders\":", orders) { $0.writeJSONString($1.text) }
        }
        if let transfer = row.transfer {
            writeStaticString(",\"transfer\":")
            writeTransfer(transfer, measures: measures)
        }
        if let offer = row.offer {
            writeStaticString(",\"offer\":")
            writeOffer(offer, measure: measures[offer.sku])
        }
    }

    private mutating func writeMovement(_ named: NamedMovement, _ measures: MeasureDirectory) {
        let movement = named.movement
        writeSKU("{\"sku\":", named.sku, measures)
        writeText(",\"location\":", named.location.text)
        writeNumber("onHand", movement.onHand)
        writeNumber("reserved", movement.reserved)
        writeNumber("allotted", movement.allotted)
        writeNumber("unavailable", movement.unavailable)
        writeNumber("incoming", movement.incoming)
        writeStaticString(",\"after\":{\"onHand\":")
        writeDecimal(movement.after.onHand)
        writeNumber("reserved", movement.after.reserved)
        writeNumber("allotted", movement.after.allotted)
        writeNumber("unavailable", movement.after.unavailable)
        writeNumber("incoming", movement.after.incoming)
        writeStaticString(",\"version\":")
        writeDecimal(movement.after.version)
        writeStaticString("}}")
    }
}
