import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import Shapes

extension ByteBuffer {
    /// Writes `{"entries":[…],"nextPageToken":…}`, where the token is null on the last page.
    mutating func writeHistory(_ page: HistoryPage, measures: MeasureDirectory) {
        let (shape, style) = (HistoryEntry.shape(measures), Presentation.http(measures))
        writeList("{\"entries\":", page.entries) { $0.writeJSON(shape.json($1, style)) }
        writeText(",\"nextPageToken\":", page.nextPageToken)
        writeStaticString("}\n")
    }
}

extension HistoryEntry {
    /// Returns the shape of a journal row, with the documents that it concerns in their state after that row.
    static func shape(_ measures: MeasureDirectory) -> Shape<Self> {
        let refusal = ValueFormat<Refusal>.json(OpenAPI.ref("Problem")) { refusal in
            HTTPProblem(refusal.measured { measures[$0] }).json
        }
        let reservation = ValueFormat<Reservation>.written("Reservation") {
            $0.writeReservation($1, measures: measures)
        }
        let sale = ValueFormat<Sale>.written("Sale") { $0.writeSale($1, measures: measures) }
        let refund = ValueFormat<Refund>.written("Refund") { $0.writeRefund($1) }
        let offer = ValueFormat<Offer>.written("Offer") {
            $0.writeOffer($1, measure: measures[$1.sku])
        }
        let transfer = ValueFormat.object(Transfer.shape, named: "Transfer")
        return Shape {
            Property("sequence", .integer) { $0.row.sequence }
            Property("position", .integer) { $0.row.position.rawValue }
            Property("time", .time) { $0.row.logTime }
            Property("kind", .word(JournalRow.Kind.allCases.map(\.word))) { $0.row.kind.word }
            Property("request", .optional(.identifier)) { $0.request }
            Property("batchIndex", .ifAny(.number)) { $0.batchIndex }
                .about("The command's index, if it was part of an atomic batch.")
            Property("actor", .optional(.identifier)) { $0.row.actor }
            Property("refused", .flag) { $0.row.outcome?.isRefusal ?? false }
            Property("refusal", .ifAny(refusal)) { $0.refusal }
            Property("reason", .optional(.identifier)) { $0.row.reason }
            Property("document", .optional(.identifier)) { $0.row.document }
            Property("movements", .list(of: .object(NamedMovement.shape, named: "Movement"))) {
                $0.movements
            }
            Property("fact", .ifAny(.object(FactTrace.shape, named: "Fact"))) { $0.row.trace }
            Property("curedBy", .ifAny(.object(FactMark.shape, named: "FactMark"))) { $0.curedBy }
            Property("reservation", .ifAny(reservation)) { $0.row.reservation }
            Property("sale", .ifAny(sale)) { $0.row.changedSale ?? $0.row.madeSale }
            Property("refund", .ifAny(refund)) { $0.row.refund }
            Property("erasedOrders", .ifAny(.list(of: .identifier))) { $0.erasedOrders }
            Property("transfer", .ifAny(transfer)) { $0.row.transfer }
            Property("offer", .ifAny(offer)) { $0.row.offer }
        }
    }

    private var request: RequestID? {
        switch row.cause {
        case .request(let id, _, _, _), .part(let id, _, _, _): id
        case .fact, .expiry, .cure: nil
        }
    }

    private var batchIndex: Int? {
        if case .part(_, let index, _, _) = row.cause { index } else { nil }
    }
    private var curedBy: FactMark? { if case .cure(_, let mark) = row.cause { mark } else { nil } }

    private var refusal: Refusal? {
        if case .refused(let refusal)? = row.outcome { refusal } else { nil }
    }

    private var erasedOrders: [ReservationID]? {
        if case .erased(let orders)? = row.outcome { orders } else { nil }
    }
}

extension NamedMovement {
    static let shape = Shape<Self>(sku: \.sku) {
        Property("sku", .identifier) { $0.sku }
        Property.measure
        Property("location", .identifier) { $0.location }
        Property("onHand", .quantity) { $0.movement.onHand }
        Property("reserved", .quantity) { $0.movement.reserved }
        Property("allotted", .quantity) { $0.movement.allotted }
        Property("unavailable", .quantity) { $0.movement.unavailable }
        Property("incoming", .quantity) { $0.movement.incoming }
        Property("after", .object(after)) {
            LevelView(sku: $0.sku, location: $0.location, level: $0.movement.after)
        }
    }

    private static let after = LevelView.shape.only([
        "onHand", "reserved", "allotted", "unavailable", "incoming", "version",
    ])
}

extension FactTrace {
    /// What the journal records about a fact, besides its stock movements.
    static let shape = Shape<Self> {
        let payment = ValueFormat<Payment>.written("Payment") { $0.writePayment($1) }
        FactMark.shape.of { $0.mark }
        Property("claimedTime", .time) { $0.claimedTime }
        Property("prices", .total) { $0.prices }
        Property("totals", .ifAny(.list(of: .integer))) { $0.totals.isEmpty ? nil : $0.totals }
            .about("What each line came to, in minor units. Present if a line is measured.")
        Property("notes", .list(of: .word(FactFate.all.words))) { $0.fate.words }
        Property("payment", .ifAny(payment)) { $0.payment }
        Property("reason", .ifAny(.identifier)) { $0.reason }
        Property("document", .ifAny(.identifier)) { $0.document }
    }
}

extension ValueFormat {
    /// Returns the format of a record whose writer and schema are written by hand, because a hot path uses them.
    fileprivate static func written(
        _ schemaName: String,
        _ write: @escaping @Sendable (inout ByteBuffer, Value) -> Void
    ) -> Self {
        .json(OpenAPI.ref(schemaName)) { value in
            var bytes = ByteBuffer()
            write(&bytes, value)
            return .encoded(String(buffer: bytes))
        }
    }
}
