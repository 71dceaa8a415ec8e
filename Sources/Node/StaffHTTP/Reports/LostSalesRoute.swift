import CSVText
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NodeRoutes
import Reports
import SQLiteSupport
import Shapes

extension StaffHandler {
    static let lostSales = Route(
        path: "/v1/reports/lost-sales",
        id: "reportLostSales",
        summary: "Lost sales by store and cause",
        description:
            "Refused demand counts at today's prices, and declined, cancelled and moved orders at their agreed prices.",
        parameters: period + ranking,
        content: .jsonOrCSV("LostSalesReport"),
        problems: [.itemNotFound, .locationNotFound]
    ).served { call throws(HTTPProblem) in
        let report = try await call.report { (reader) throws(DatabaseError) in
            try reader.lostSales()
        }
        let causes: [JSONValue] = LostSales.Cause.allCases.map { cause in
            var (lost, moved) = (LostSales(), LostSales())
            for row in report.value where row.cause == cause {
                if row.outcome == .moved { moved.add(row.figures) } else { lost.add(row.figures) }
            }
            return ["cause": .string(cause.rawValue), "lost": lost.json, "moved": moved.json]
        }
        return try call.respond(
            report,
            report.periodJSON + ["causes": .array(causes)] + report.waitingFor.json,
            named: "lost-sales",
            columns: [
                "location", "name", "cause", "outcome", "count", "units", "unpriced_units", "value",
                "currency",
            ],
            rows: report.value.map { row in
                let names: ReportRow.Names = [
                    ("location", row.location?.id.text), ("name", row.location?.name),
                    ("cause", row.cause.rawValue), ("outcome", row.outcome.rawValue),
                ]
                return ReportRow(names, row.figures.json, row.figures.records)
            }
        )
    }
}

extension LostSales {
    fileprivate var json: JSONValue {
        [
            "count": .integer(count), "units": .integer(units),
            "unpricedUnits": .integer(unpricedUnits),
            "money": .array(
                money.map { ["amount": .integer($0.amount), "currency": .text($0.currency)] }
            ),
        ]
    }

    /// One record for each currency, of which only the first has the counts, so that a column can be added up.
    fileprivate var records: [[String]] {
        let amounts = money.map {
            [MinorUnits.number($0.amount, currency: $0.currency), $0.currency]
        }
        return (amounts.isEmpty ? [["", ""]] : amounts).enumerated().map { index, amount in
            [count, units, unpricedUnits].map { index == 0 ? "\($0)" : "" } + amount
        }
    }
}

extension OpenAPI {
    static let lostSales: JSONValue = [
        "LostSalesReport": report(
            [
                "from": day, "to": day, "waitingFor": list(of: "LateStore"),
                "causes": [
                    "type": "array",
                    "items": closed([
                        "cause": lossCause, "lost": ref("LostSales"), "moved": ref("LostSales"),
                    ]),
                ],
            ],
            of: closed(
                [
                    "location": optionalText, "name": optionalText, "cause": lossCause,
                    "outcome": oneOf(LostSales.Outcome.allCases.map(\.rawValue)),
                ] + lossFigures
            )
        ),
        "LostSales": closed(lossFigures),
    ]

    private static let lossCause = oneOf(LostSales.Cause.allCases.map(\.rawValue))
    private static let lossFigures: JSONValue = [
        "count": count("The number of orders and refused requests."), "units": units,
        "unpricedUnits": count("The units that have no price, which `money` lacks."),
        "money": list(of: "Price"),
    ]
}
