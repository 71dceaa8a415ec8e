import CSVText
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import NodeRoutes

/// Lists the journal's rows as an audit trail: who changed what, and when.
struct AuditTrail: Sendable {
    /// The kinds of row that programs write all day, and that would hide the changes that people make.
    private static let routine: Set<JournalRow.Kind> = [
        .sell, .reserve, .extend, .confirm, .expire, .batch, .registerStore, .submitFacts,
        .grantAllotment,
        .recallAllotment, .returnAllotment, .disconnectStore, .reopen,
    ]

    private static let columns = [
        "position", "time", "kind", "actor", "subject", "reason", "refused",
    ]

    private let call: StaffCall
    private let actor: Ledger.Actor?
    private var query: HistoryQuery

    init(_ call: StaffCall) throws(HTTPProblem) {
        self.call = call
        let others = call.query.others
        actor = try others["actor"].map { text throws(HTTPProblem) in
            try Parameter.identifier(text, "actor")
        }
        let subject: Reference? = try others["subject"].map { text throws(HTTPProblem) in
            try Parameter.identifier(text, "subject")
        }
        query = HistoryQuery(
            subject.map { .document($0) } ?? .all,
            pageSize: try call.query.pageSize(call.limits),
            pageToken: others["page_token"]
        )
        let isAll = try call.query.choice("topic", of: ["access", "all"]) == "all"
        query.kinds = isAll ? Set(JournalRow.Kind.allCases).subtracting(Self.routine) : [.setAccess]
    }

    func response() async throws(HTTPProblem) -> HTTPResponse {
        let wantsCSV = try call.wantsCSV
        let first = try await page(query.pageToken, minPosition: try await call.minPosition())
        guard wantsCSV else {
            return .json(["entries": .array(first.entries), "nextPageToken": .text(first.next)])
        }
        return call.csv(named: "audit.csv") { send in
            var bytes = CSVRecord.byteOrderMark
            CSVRecord.append(Self.columns, to: &bytes)
            var current = first
            while true {
                for entry in current.entries {
                    let cells = Self.columns.map { entry[$0] ?? .null }
                        .map { $0 == .null ? "" : $0.text.map(FormulaGuard.cell) ?? $0.rendered }
                    CSVRecord.append(cells, to: &bytes)
                }
                if !bytes.isEmpty { try await send(ByteBuffer(bytes: bytes)) }
                guard let token = current.next else { return }
                try Task.checkCancellation()
                bytes = []
                current = try await page(token)
            }
        }
    }

    private func page(
        _ token: String?,
        minPosition: Position? = nil
    ) async throws(HTTPProblem) -> (entries: [JSONValue], next: String?) {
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
        return (page.entries.compactMap(json), page.nextPageToken)
    }

    /// Returns an entry as JSON, or nil if the requested caller didn't make it.
    private func json(_ entry: HistoryEntry) -> JSONValue? {
        let row = entry.row
        let name: String
        switch row.cause {
        case .request(_, _, let actor, _), .part(_, _, let actor, _), .fact(_, let actor, _):
            name = actor.text
        case .expiry, .cure: return nil
        }
        // The journal has `caller/actor` if the caller named an actor of its own.
        if let actor, name != actor.text, !name.hasPrefix("\(actor)/") { return nil }
        let document = row.transfer?.id.text ?? row.reservation?.id.text ?? row.document?.text
        return [
            "position": .number(row.position.rawValue), "time": .string(row.logTime.rfc3339),
            "kind": .string(row.kind.word), "actor": .string(name),
            "subject": .text(document ?? row.offer?.sku.text ?? entry.movements.first?.sku.text),
            "reason": .text(row.reason?.text), "refused": .bool(row.outcome?.isRefusal ?? false),
        ]
    }
}
