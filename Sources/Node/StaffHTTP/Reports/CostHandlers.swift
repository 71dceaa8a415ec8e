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
import Reports
import SQLiteSupport

/// The handlers of the reports about costs.
enum CostHandlers {
    static let valueGroupings: [CostGrouping] = [.store, .product, .level]

    static func stockValue(_ call: StaffCall) async throws(HTTPProblem) -> HTTPResponse {
        let (grouping, moment) = (try grouping(of: call, valueGroupings), try moment(of: call))
        let onlyUncosted = try call.query.choice("filter", of: ["uncosted"]) != nil
        var position: Position?
        if case .position(let wanted)? = moment { position = wanted }
        let report = try await call.report(including: position) { (reader) throws(DatabaseError) in
            try reader.stockValue(by: grouping, at: moment, onlyUncosted: onlyUncosted)
        }
        return try await respond(
            call,
            report,
            report.value,
            [:],
            by: grouping,
            named: "stock-value"
        )
    }

    static func costs(_ call: StaffCall) async throws(HTTPProblem) -> HTTPResponse {
        let grouping = try grouping(of: call, CostGrouping.allCases)
        let onlyShrinkage = try call.query.choice("filter", of: ["shrinkage"]) != nil
        let report = try await call.report { (reader) throws(DatabaseError) in
            try reader.costs(by: grouping, onlyShrinkage: onlyShrinkage)
        }
        let costs = report.value
        let values: JSONValue = [
            "valueBefore": .integer(costs.valueBefore), "valueAfter": .integer(costs.valueAfter),
        ]
        let members = report.periodJSON + values
        return try await respond(call, report, costs.ranking, members, by: grouping, named: "costs")
    }

    private static func grouping(
        of call: StaffCall,
        _ choices: [CostGrouping]
    ) throws(HTTPProblem) -> CostGrouping {
        let name = try call.query.choice("by", of: choices.map { "\($0)" })
        return choices.first { "\($0)" == name } ?? .store
    }

    private static func moment(of call: StaffCall) throws(HTTPProblem) -> ValueMoment? {
        guard let text = call.query.others["as_of"] else { return nil }
        if let day = CalendarDate(text) { return .endOf(day) }
        switch try? Parameter.moment(text) {
        case .position(let position)?: return .position(position)
        case .time(let time)?: return .time(time)
        case nil:
            throw .invalid(
                "as_of",
                "must be a position, a day like 2026-12-31, or a time like 2026-11-25T18:00:00Z"
            )
        }
    }

    /// Returns the first rows as JSON, or all of them as a CSV file; a report by day ignores the page size.
    private static func respond<Figures>(
        _ call: StaffCall,
        _ report: Report<some Sendable>,
        _ ranking: CostRanking<Figures>,
        _ members: JSONValue,
        by grouping: CostGrouping,
        named name: String
    ) async throws(HTTPProblem) -> HTTPResponse {
        let (service, size) = (try call.reportService, try call.query.pageSize(call.limits))
        guard try call.wantsCSV else {
            let rows: [CostRow<Figures>]
            do {
                rows = try await service.rows(ranking.rows.prefix(grouping == .day ? .max : size))
            } catch {
                throw HTTPProblem(error)
            }
            let common: JSONValue = [
                "by": .text("\(grouping)"), "currency": .text(ranking.currency),
                "total": json(ranking.total.cells(nil)),
            ]
            return report.response(
                members + common,
                rows: rows.map {
                    ReportRow(
                        json: json($0.cells(by: grouping)) + $0.measure.members(),
                        records: []
                    )
                },
                of: ranking.rows.count
            )
        }
        let (currency, chunk) = (ranking.currency ?? "", call.limits.pageSizeMax)
        return call.csv(named: "\(name)-by-\(grouping).csv") { send in
            try await send(ByteBuffer(bytes: call.header(CostRow<Figures>.columns(by: grouping))))
            for start in stride(from: 0, to: ranking.rows.count, by: chunk) {
                var bytes: [UInt8] = []
                for row in try await service.rows(ranking.rows[start...].prefix(chunk)) {
                    let record = row.record(
                        by: grouping,
                        currency: currency,
                        amount: { MinorUnits.number($0, currency: currency) },
                        text: { FormulaGuard.cell($0) }
                    )
                    CSVRecord.append(record, to: &bytes)
                }
                try await send(ByteBuffer(bytes: bytes))
            }
        }
    }

    private static func json(_ cells: [CostCell]) -> JSONValue {
        .object(
            cells.map { cell in
                switch cell.value {
                case .text(let text): .init(name: cell.key, value: .text(text))
                case .count(let number), .quantity(let number, _):
                    .init(name: cell.key, value: .integer(number))
                case .amount(let amount):
                    .init(name: cell.key, value: amount.map { .integer($0) } ?? .null)
                }
            }
        )
    }
}
