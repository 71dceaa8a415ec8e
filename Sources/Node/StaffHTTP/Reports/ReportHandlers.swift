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
        let report = try await call.report(comparing: [.sales]) { (reader) throws(DatabaseError) in
            try reader.salesByDay()
        }
        // Each group has the offsets of its days, which are also those of the days that it is compared with.
        var groups: [(name: String, offsets: ClosedRange<Int>)] = []
        for (offset, day) in report.period.enumerated() {
            let name = grouping == "day" ? day.dayText : String(day.dayText.dropLast("-01".count))
            let first = groups.last?.name == name ? groups.removeLast().offsets.lowerBound : offset
            groups.append((name, first...offset))
        }
        let start = report.period.lowerBound
        return try call.respond(
            report,
            report.salesJSON(by: grouping, in: call.reportMeasure) { $0 },
            named: "sales-by-\(grouping)",
            columns: [grouping] + report.salesColumns,
            rows: groups.map { name, offsets in
                ReportRow(
                    [(grouping, name)],
                    Figures(summing: report.value[offsets]),
                    previous: report.previous.map { Figures(summing: $0.value[offsets]) },
                    in: call.reportMeasure,
                    isIncomplete: report.isIncomplete(
                        start + Day(offsets.lowerBound)...start + Day(offsets.upperBound)
                    )
                )
            }
        )
    }

    private static func salesByStore(_ call: StaffCall) async throws(HTTPProblem) -> HTTPResponse {
        let report = try await call.report(comparing: [.sales]) { (reader) throws(DatabaseError) in
            try reader.salesByStore()
        }
        return try call.respond(
            report,
            report.salesJSON(by: "store", in: call.reportMeasure) { $0.map(\.figures) },
            named: "sales-by-store",
            columns: ["location", "name"] + report.salesColumns,
            rows: report.rows(in: call.reportMeasure) { $0.names }
        )
    }

    private static func salesByProduct(
        _ call: StaffCall,
        rankedBy currency: String?
    ) async throws(HTTPProblem) -> HTTPResponse {
        // The total comes from the days, because the products would count a receipt once for each of its lines.
        let report = try await call.report(comparing: [.sales]) { (reader) throws(DatabaseError) in
            (ranking: try reader.salesByProduct(rankedBy: currency), days: try reader.salesByDay())
        }
        let isIncomplete = report.isIncomplete(report.period)
        let isGrouped = report.groups.grouping != nil
        return try await call.respond(
            report,
            report.salesJSON(by: "product", in: call.reportMeasure) { $0.days },
            named: "sales-by-product",
            columns: (isGrouped ? ["group"] : []) + ["sku", "title"] + report.salesColumns,
            ranking: report.value.ranking.compared(
                with: report.previous?.value.ranking,
                rankedBy: currency
            )
        ) { label, figures in
            ReportRow(
                (isGrouped ? [("group", label.item.group)] : []) + label.itemNames,
                figures.current,
                previous: figures.previous,
                in: label.item.measure,
                isIncomplete: isIncomplete,
                countsSales: label.item.sku != nil
            )
        }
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
        in measure: Measure,
        summing parts: (Value) -> [Figures]
    ) -> JSONValue {
        func total(of value: Value) -> JSONValue {
            Figures(summing: parts(value)).json(in: measure)
        }
        let own: JSONValue = ["by": .text(grouping), "total": total(of: value)]
        return periodJSON + own + previousJSON(total: total) + waitingFor.json
    }

    fileprivate var salesColumns: [String] {
        ReportRow.salesColumns + (previous == nil ? [] : ReportRow.previousSalesColumns)
    }
}

extension Report<[StoreSales]> {
    fileprivate func rows(
        in measure: Measure,
        names: (StoreSales) -> ReportRow.Names
    ) -> [ReportRow] {
        let late = Set(waitingFor.map(\.location.id))
        return compared.map { store, previous in
            ReportRow(
                names(store),
                store.figures,
                previous: previous,
                in: measure,
                isIncomplete: late.contains(store.location.id)
            )
        }
    }
}

extension StoreSales {
    fileprivate var names: ReportRow.Names {
        [("location", location.id.text), ("name", location.name)]
    }
}
