import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import NodeRoutes
import Reports
import SQLiteSupport

/// The steps that all report routes share.
extension StaffCall {
    /// Computes a report for the locations, the item and the period that the request names.
    ///
    /// If the request asks for a comparison, `history` is what the previous period's figures come from.
    func report<Value: Sendable>(
        including position: Position? = nil,
        comparing history: [ComparedHistory] = [],
        _ compute: @escaping @Sendable (ReportReader) throws(DatabaseError) -> Value
    ) async throws(HTTPProblem) -> Report<Value> {
        var selection = ReportQuery(now: LogTime(microseconds: 0))
        selection.locations = try locations()
        selection.sku = query.skus.first
        selection.itemGrouping = try itemGrouping
        if try query.choice("compare", of: ["previous"]) != nil { selection.comparing = history }
        selection.from = try day("from")
        selection.to = try day("to")
        if let text = query.others["days"] {
            guard let days = Int64(text), (1...ReportQuery.daysMax).contains(days) else {
                throw .invalid("days", "must be 1 to \(ReportQuery.daysMax)")
            }
            guard selection.from == nil else { throw .invalid("days", "can't be used with from") }
            selection.days = days
        }
        let service = try reportService
        // Read the agents first, so that the report has at least the sales that they are said to have sent.
        try await addAgents(to: &selection, including: position)
        do { return try await service.report(selection, compute) } catch {
            throw HTTPProblem(error)
        }
    }

    /// Returns a report as JSON, or its rows as a CSV file.
    func respond(
        _ report: Report<some Sendable>,
        _ members: JSONValue,
        named name: String,
        columns: [String],
        rows: [ReportRow]
    ) throws(HTTPProblem) -> HTTPResponse {
        guard try wantsCSV else {
            return report.response(members, rows: rows.map(\.json), of: rows.count)
        }
        let records = rows.flatMap(\.records)
        return csv(named: "\(name).csv", headings: columns) { send in try await send(records) }
    }

    /// Returns the first rows of a ranking as JSON, or all of them as a CSV file.
    func respond<Value>(
        _ report: Report<some Sendable>,
        _ members: JSONValue,
        named name: String,
        columns: [String],
        ranking: [Ranked<Value>],
        row: @escaping @Sendable (RowLabel, Value) -> ReportRow
    ) async throws(HTTPProblem) -> HTTPResponse {
        let (service, size) = (try reportService, try query.pageSize(limits))
        @Sendable func rows(
            _ part: ArraySlice<Ranked<Value>>
        ) async throws(HTTPProblem) -> [ReportRow] {
            do {
                let labels = try await service.labels(of: part.map { $0.key }, in: report.groups)
                return zip(labels, part).map { row($0, $1.value) }
            } catch {
                throw HTTPProblem(error)
            }
        }
        guard try wantsCSV else {
            return report.response(
                members,
                rows: try await rows(ranking.prefix(size)).map(\.json),
                of: ranking.count
            )
        }
        return csv(named: "\(name).csv", headings: columns) { [chunk = limits.pageSizeMax] send in
            for start in stride(from: 0, to: ranking.count, by: chunk) {
                try await send(rows(ranking[start...].prefix(chunk)).flatMap(\.records))
            }
        }
    }

    /// The measure of the one item to which the report is narrowed; a report about all items counts only units.
    var reportMeasure: Measure { query.skus.first.map { measures[$0] } ?? .piece }

    /// The parameter `group`, which adds up the rows of `by=product`.
    var itemGrouping: ItemGrouping? {
        get throws(HTTPProblem) {
            guard let text = query.others["group"] else { return nil }
            guard let grouping = ItemGrouping(text) else {
                throw .invalid("group", ItemGrouping.rule)
            }
            guard query.others["by"] == "product" else {
                throw .invalid("group", "can only be used with by=product")
            }
            return grouping
        }
    }

    var reportService: ReportService {
        get throws(HTTPProblem) {
            guard let reports = services.reports else { throw HTTPProblem(.notReady) }
            return reports
        }
    }

    private func day(_ name: String) throws(HTTPProblem) -> Day? {
        guard let text = query.others[name] else { return nil }
        guard let midnight = LogTime(rfc3339: text + "T00:00:00Z") else {
            throw .invalid(name, "must be a day such as 2026-11-25, in 1970 or later")
        }
        return midnight.seconds / Day.seconds
    }

    /// Sets the ledger's time and how far each agent has reported, once the database has the requested position.
    private func addAgents(
        to selection: inout ReportQuery,
        including wanted: Position?
    ) async throws(HTTPProblem) {
        let (queries, position) = (
            try queries, [try await minPosition(), wanted].compactMap { $0 }.max()
        )
        var token: String?
        repeat {
            let result = await withCheckedContinuation { continuation in
                queries.list(
                    StoreTable.stores(nil),
                    pageSize: limits.pageSizeMax,
                    pageToken: token,
                    minPosition: position,
                    deadline: .now() + limits.readTimeout
                ) { continuation.resume(returning: $0) }
            }
            let page = try result.mapError { HTTPProblem($0) }.get().value
            if case .stores(let stores) = page.rows {
                for store in stores {
                    selection.knownThrough[store.agent.location] = store.agent.knownThrough
                }
            }
            selection.now = page.logTime
            token = page.nextPageToken
        } while token != nil
    }
}

extension Report {
    func response(_ members: JSONValue, rows: [JSONValue], of count: Int) -> HTTPResponse {
        let common: JSONValue = [
            "rowCount": .integer(Int64(count)), "rows": .array(rows),
            "position": .number(progress.position.rawValue),
            "progress": .integer(Int64(progress.percent)),
            "historyStart": .text(progress.historyStart?.rfc3339),
        ]
        let group: JSONValue = groups.grouping.map { ["group": .string($0.description)] } ?? [:]
        return .json(ByteBuffer(string: (members + group + common).rendered))
    }

    var periodJSON: JSONValue {
        ["from": .text(period.lowerBound.dayText), "to": .text(period.upperBound.dayText)]
    }

    /// Returns the member `previous`, or no members for a report without a comparison.
    func previousJSON(total: (Value) -> JSONValue) -> JSONValue {
        guard let previous else { return [:] }
        let members: JSONValue = [
            "from": .text(previous.period.lowerBound.dayText),
            "to": .text(previous.period.upperBound.dayText), "total": total(previous.value),
            "recordedFrom": .text(previous.recordedFrom?.dayText),
            "partial": .bool(previous.isPartial),
            "incomplete": .bool(previous.isIncomplete),
            "currentIsOpen": .bool(previous.isCurrentOpen),
        ]
        return ["previous": members]
    }

    /// Whether any store may lack sales on one of these days.
    func isIncomplete(_ days: ClosedRange<Day>) -> Bool {
        waitingFor.contains { $0.days.overlaps(days) }
    }
}

extension [LateStore] {
    var json: JSONValue {
        let stores: [JSONValue] = map { store in
            [
                "location": .text(store.location.id.text), "name": .text(store.location.name),
                "knownThrough": .text(store.knownThrough?.rfc3339),
            ]
        }
        return ["waitingFor": .array(stores)]
    }
}

extension Day {
    /// The day as `YYYY-MM-DD`.
    var dayText: String { String(LogTime(seconds: self * Day.seconds).rfc3339.prefix(10)) }
}
