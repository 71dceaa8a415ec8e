import HTTPSupport
package import Ledger
import NIOCore
package import NodeInterface
import Shapes

/// Writes the answers to commands as JSON.
extension ByteBuffer {
    /// Writes `{"time":…,"position":…,"replayed":…}` plus the outcome, with stock under `lines` as in the till's API.
    package mutating func writeAnswer(
        _ answer: Answer,
        to command: Command,
        measures: MeasureDirectory,
        note: String? = nil
    ) {
        writeLiteral("{")
        writeCommitFields(of: answer)
        if let note { writeText(",\"note\":", note) }
        switch answer.outcome {
        case .levels(let levels):
            if case .sell(let sell) = command { writeText(",\"sale\":", sell.sale?.text) }
            writeLevels(levels, measures)
        // No level can be outdated, because HTTP counts don't send a book version.
        case .counted(let levels, _): writeLevels(levels, measures)
        case .sale(let sale):
            writeLiteral(",\"returnedOf\":")
            writeSale(sale, measures: measures)
        case .reservation(let reservation):
            writeLiteral(",\"reservation\":")
            writeReservation(reservation, measures: measures)
        case .transfer(let transfer):
            writeLiteral(",\"transfer\":")
            writeTransfer(transfer, measures: measures)
        case .offer(let offer):
            writeLiteral(",\"offer\":")
            writeOffer(offer, measure: measures[offer.sku])
        case .version(let version): writeNumber("version", Int64(clamping: version))
        case .supplier(let supplier): write(",\"supplier\":", supplier)
        case .purchaseOrder(let order): write(",\"purchaseOrder\":", order)
        case .done, .batch: break
        case .store, .facts, .allotments, .erased, .refused:
            preconditionFailure("no HTTP write has this kind of outcome")
        }
        writeLiteral("}\n")
    }

    /// Writes the `time`, `position` and `replayed` members of an answer.
    package mutating func writeCommitFields(of answer: Answer) {
        writeText("\"time\":", answer.logTime.rfc3339)
        writeDecimal(",\"position\":", answer.position.rawValue)
        writeFlag(",\"replayed\":", answer.replayed)
    }

    private mutating func writeLevels(_ levels: [LevelView], _ measures: MeasureDirectory) {
        writeList(",\"lines\":", levels) {
            $0.writeStock($1.level, sku: $1.sku, at: $1.location, measures: measures)
        }
    }
}
