import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import NodeRoutes
import Reports
import SQLiteSupport

/// The handlers of the report routes.
enum ReportHandlers {
    static let groupings = ["day", "month", "store", "product"]

    static func today(_ call: StaffCall) async throws(HTTPProblem) -> HTTPResponse {
        let report = try await call.report { (reader) throws(DatabaseError) in
            try reader.salesToday()
        }
        let total = Figures(summing: report.value.map { $0.figures })
        return try call.respond(
            report,
            ["total": total.json(in: .piece)] + report.waitingFor.json,
            named: "sales-today",
            columns: ["location", "name", "day"] + ReportRow.salesColumns,
            rows: report.rows(in: .piece) { $0.names + [("day", $0.today.dayText)] }
        )
    }

    static func sales(_ call: StaffCall) async throws(HTTPProblem) -> HTTPResponse {
        let grouping = try call.query.choice("by", of: groupings) ?? "day"
        let currency = call.query.others["rank"]
        if let currency {
            guard grouping == "product" else {
                throw .invalid("rank", "can only be used with by=product")
            }
            guard currency.utf8.count == 3, currency.utf8.allSatisfy({ (0x41...0x5A).contains($0) })
            else { throw .invalid("rank", "must be a currency such as EUR") }
        }
        switch grouping {
        case "store": return try await salesByStore(call)
        case "product": return try await salesByProduct(call, rankedBy: currency)
        default: return try await salesOverTime(call, by: grouping)
        }
    }

    private static func salesOverTime(
        _ call: StaffCall,
        by grouping: String
    ) async throws(HTTPProblem) -> HTTPResponse {
        let report = try await call.report { (reader) throws(DatabaseError) in
            try reader.salesByDay()
        }
        var groups: [(name: String, days: ClosedRange<Day>, figures: Figures)] = []
        for (day, figures) in zip(report.period, report.value) {
            let name = grouping == "day" ? day.dayText : String(day.dayText.dropLast("-01".count))
            if groups.last?.name != name { groups.append((name, day...day, Figures())) }
            let last = groups.count - 1
            groups[last].days = groups[last].days.lowerBound...day
            groups[last].figures.add(figures)
        }
        return try call.respond(
            report,
            report.salesJSON(by: grouping, summing: report.value, in: call.reportMeasure),
            named: "sales-by-\(grouping)",
            columns: [grouping] + ReportRow.salesColumns,
            rows: groups.map {
                ReportRow(
                    [(grouping, $0.name)],
                    $0.figures,
                    in: call.reportMeasure,
                    isIncomplete: report.isIncomplete($0.days)
                )
            }
        )
    }

    private static func salesByStore(_ call: StaffCall) async throws(HTTPProblem) -> HTTPResponse {
        let report = try await call.report { (reader) throws(DatabaseError) in
            try reader.salesByStore()
        }
        return try call.respond(
            report,
            report.salesJSON(
                by: "store",
                summing: report.value.map(\.figures),
                in: call.reportMeasure
            ),
            named: "sales-by-store",
            columns: ["location", "name"] + ReportRow.salesColumns,
            rows: report.rows(in: call.reportMeasure) { $0.names }
        )
    }

    private static func salesByProduct(
        _ call: StaffCall,
        rankedBy currency: String?
    ) async throws(HTTPProblem) -> HTTPResponse {
        // The total comes from the days, because the products would count a receipt once for each of its lines.
        let report = try await call.report { (reader) throws(DatabaseError) in
            (ranking: try reader.salesByProduct(rankedBy: currency), days: try reader.salesByDay())
        }
        let isIncomplete = report.isIncomplete(report.period)
        return try await call.respond(
            report,
            report.salesJSON(by: "product", summing: report.value.days, in: call.reportMeasure),
            named: "sales-by-product",
            columns: ["sku", "title"] + ReportRow.salesColumns,
            ranking: report.value.ranking
        ) { ReportRow($0.itemNames, $1, in: $0.item.measure, isIncomplete: isIncomplete) }
    }

    static func idleStock(_ call: StaffCall) async throws(HTTPProblem) -> HTTPResponse {
        let report = try await call.report { (reader) throws(DatabaseError) in
            let ranking = try reader.idleStock()
            return (
                ranking: ranking, units: ranking.reduce(Quantity(0)) { $0.plus($1.value.units) }
            )
        }
        return try await call.respond(
            report,
            [
                "days": .integer(Int64(report.period.count)),
                "units": .integer(report.value.units),
            ],
            named: "idle-stock",
            columns: ReportRow.idleColumns,
            ranking: report.value.ranking
        ) { ReportRow($0, $1) }
    }

    static func stockouts(_ call: StaffCall) async throws(HTTPProblem) -> HTTPResponse {
        let report = try await call.report { (reader) throws(DatabaseError) in
            try reader.stockouts()
        }
        return try await call.respond(
            report,
            report.periodJSON + report.waitingFor.json,
            named: "stockouts",
            columns: ReportRow.stockoutColumns,
            ranking: report.value
        ) { ReportRow($0, $1) }
    }

    static func refusedDemand(_ call: StaffCall) async throws(HTTPProblem) -> HTTPResponse {
        let report = try await call.report { (reader) throws(DatabaseError) in
            try reader.refusedDemand()
        }
        let total = report.value.days.reduce(into: RefusedDemand()) { $0.add($1) }
        let days: [JSONValue] = zip(report.period, report.value.days).map { day, demand in
            ["day": .text(day.dayText)] + demand.json(in: call.reportMeasure)
        }
        return try await call.respond(
            report,
            report.periodJSON + [
                "total": total.json(in: call.reportMeasure), "days": .array(days),
            ],
            named: "refused-demand",
            columns: ReportRow.refusedColumns,
            ranking: report.value.rows
        ) { ReportRow($0, $1) }
    }
}

extension Report {
    fileprivate func salesJSON(
        by grouping: String,
        summing parts: [Figures],
        in measure: Measure
    ) -> JSONValue {
        let total = Figures(summing: parts).json(in: measure)
        let own: JSONValue = ["by": .text(grouping), "total": total]
        return periodJSON + own + waitingFor.json
    }
}

extension Report<[StoreSales]> {
    fileprivate func rows(
        in measure: Measure,
        names: (StoreSales) -> ReportRow.Names
    ) -> [ReportRow] {
        let late = Set(waitingFor.map(\.location.id))
        return value.map {
            ReportRow(
                names($0),
                $0.figures,
                in: measure,
                isIncomplete: late.contains($0.location.id)
            )
        }
    }
}

extension StoreSales {
    fileprivate var names: ReportRow.Names {
        [("location", location.id.text), ("name", location.name)]
    }
}
