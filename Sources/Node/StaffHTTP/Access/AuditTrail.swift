import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import NodeRoutes
import Shapes

/// Lists the journal's rows as an audit trail: who changed what, and when.
struct AuditTrail: Sendable {
    /// The kinds of row that programs write all day, and that would hide the changes that people make.
    private static let routine: Set<JournalRow.Kind> = [
        .sell, .reserve, .extend, .confirm, .expire, .batch, .registerStore, .submitFacts,
        .grantAllotment,
        .recallAllotment, .returnAllotment, .disconnectStore, .reopen,
    ]

    /// A journal row with the name of the caller who made it.
    typealias Entry = (row: JournalRow, actor: String, subject: String?)

    static let shape = Shape<Entry> {
        Property("position", .integer) { $0.row.position.rawValue }
        Property("time", .time) { $0.row.logTime }
        Property("kind", .text) { $0.row.kind.word }
        Property("actor", .text) { $0.actor }
        Property("subject", .optional(.text)) { $0.subject }
        Property("reason", .optional(.identifier)) { $0.row.reason }
        Property("refused", .flag) { $0.row.outcome?.isRefusal ?? false }
    }

    private let call: StaffCall
    private let actor: Ledger.Actor?
    private var query: HistoryQuery

    init(_ call: StaffCall) throws(HTTPProblem) {
        self.call = call
        actor = try call.query.identifier("actor")
        let subject: Reference? = try call.query.identifier("subject")
        query = HistoryQuery(
            subject.map { .document($0) } ?? .all,
            pageSize: try call.query.pageSize(call.limits),
            pageToken: call.query.others["page_token"]
        )
        let isAll = try call.query.choice("topic", of: ["access", "all"]) == "all"
        query.kinds = isAll ? Set(JournalRow.Kind.allCases).subtracting(Self.routine) : [.setAccess]
    }

    func response() async throws(HTTPProblem) -> HTTPResponse {
        let wantsCSV = try call.wantsCSV
        let first = try await page(query.pageToken, minPosition: try await call.minPosition())
        guard wantsCSV else {
            let entries = first.entries.map { Self.shape.json($0, .http) }
            return .json(["entries": .array(entries), "nextPageToken": .text(first.next)])
        }
        return call.csv(named: "audit.csv", headings: Self.shape.headings) { send in
            var current = first
            while true {
                try await send(current.entries.map { Self.shape.cells($0, .http) })
                guard let token = current.next else { return }
                current = try await page(token)
            }
        }
    }

    private func page(
        _ token: String?,
        minPosition: Position? = nil
    ) async throws(HTTPProblem) -> (entries: [Entry], next: String?) {
        var query = query
        query.pageToken = token
        let queries = try call.queries
        let read = await withCheckedContinuation { continuation in
            queries.history(
                query,
                minPosition: minPosition,
                deadline: .now() + call.limits.writeTimeout
            ) {
                continuation.resume(returning: $0)
            }
        }
        let page = try read.mapError(HTTPProblem.init).get().value
        return (page.entries.compactMap(shown), page.nextPageToken)
    }

    /// Returns an entry of the trail, or nil if the requested caller didn't make it.
    private func shown(_ entry: HistoryEntry) -> Entry? {
        let row = entry.row
        guard let name = row.actor?.text else { return nil }
        // The journal has `caller/actor` if the caller named an actor of its own.
        if let actor, name != actor.text, !name.hasPrefix("\(actor)/") { return nil }
        let document = row.transfer?.id.text ?? row.reservation?.id.text ?? row.document?.text
        return (row, name, document ?? row.offer?.sku.text ?? entry.movements.first?.sku.text)
    }
}
