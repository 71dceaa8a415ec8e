import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NodeInterface
import NodeRoutes
import Reports
import SQLiteSupport
import Shapes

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
        let history: [ComparedHistory] = onlyShrinkage ? [.costs] : [.costs, .sales]
        let report = try await call.report(comparing: history) { (reader) throws(DatabaseError) in
            try reader.costs(by: grouping, onlyShrinkage: onlyShrinkage)
        }
        let costs = report.value
        let values: JSONValue = [
            "valueBefore": .integer(costs.valueBefore), "valueAfter": .integer(costs.valueAfter),
        ]
        let members = report.periodJSON + values + report.previousJSON { json($0.ranking.total) }
        let ranking = report.compared(by: grouping, onlyShrinkage: onlyShrinkage)
        return try await respond(call, report, ranking, members, by: grouping, named: "costs")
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
    private static func respond<Figures: ShapedCosts>(
        _ call: StaffCall,
        _ report: Report<some Sendable>,
        _ ranking: CostRanking<Figures>,
        _ members: JSONValue,
        by grouping: CostGrouping,
        named name: String
    ) async throws(HTTPProblem) -> HTTPResponse {
        let (service, size) = (try call.reportService, try call.query.pageSize(call.limits))
        let (groups, isGrouped) = (report.groups, report.groups.grouping != nil)
        guard try call.wantsCSV else {
            let first = ranking.rows.prefix(grouping == .day ? .max : size)
            let rows: [CostRow<Figures>]
            do { rows = try await service.rows(first, in: groups) } catch {
                throw HTTPProblem(error)
            }
            let shape = CostRow<Figures>.shape(by: grouping, isGrouped: isGrouped)
            return report.response(
                members + [
                    "by": .text("\(grouping)"), "currency": .text(ranking.currency),
                    "total": json(ranking.total),
                ],
                rows: zip(rows, first).map { named, row in
                    shape.json(named, .http) + (row.previous.map { ["previous": json($0)] } ?? [:])
                },
                of: ranking.rows.count
            )
        }
        let shape = CostRow<Figures>.fileShape(
            by: grouping,
            isGrouped: isGrouped,
            in: ranking.currency
        )
        let earlier = CostRow<Figures>.shape(by: nil, in: ranking.currency).without([
            "unit", "decimals",
        ])
        let more =
            report.previous == nil
            ? [] : earlier.properties.map { (["previous"] + $0.words).joined(separator: "_") }
        let chunk = call.limits.pageSizeMax
        return call.csv(named: "\(name)-by-\(grouping).csv", headings: shape.headings + more) {
            send in
            for start in stride(from: 0, to: ranking.rows.count, by: chunk) {
                let part = ranking.rows[start...].prefix(chunk)
                let rows = zip(try await service.rows(part, in: groups), part)
                try await send(
                    rows.map { named, row in
                        shape.cells(named, .http)
                            + (row.previous.map { earlier.cells(CostRow($0), .http) } ?? [])
                    }
                )
            }
        }
    }

    private static func json<Figures: ShapedCosts>(_ figures: Figures) -> JSONValue {
        CostRow<Figures>.shape(by: nil).json(CostRow(figures), .http)
    }
}
