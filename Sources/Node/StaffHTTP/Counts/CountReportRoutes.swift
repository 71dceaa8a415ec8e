import Counting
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
    static let countReports: [StaffHandler] = [
        Route(
            path: "/v1/reports/accuracy",
            id: "reportAccuracy",
            summary: "How many stock records are right",
            description:
                "The accuracy comes from the count lists' random items alone, with its 95 % confidence interval.",
            parameters: [
                .init(
                    "by",
                    "What each row sums up. The default is `store`. A week is named by its Monday.",
                    OpenAPI.oneOf(accuracyGroupings)
                )
            ] + period + ranking,
            content: .jsonOrCSV("AccuracyReport"),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in try await call.accuracy() },
        Route(
            path: "/v1/reports/last-counted",
            id: "reportLastCounted",
            summary: "When each stock level was last counted",
            description:
                "The levels that have waited longest come first. A count without a difference is a count, and an adjustment is none.",
            parameters: ranking,
            content: .jsonOrCSV("LastCountedReport"),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in try await call.lastCounts() },
    ]

    fileprivate static let accuracyGroupings = ["store", "week", "month"]
}

extension StaffCall {
    fileprivate func accuracy() async throws(HTTPProblem) -> HTTPResponse {
        let grouping = try query.choice("by", of: StaffHandler.accuracyGroupings) ?? "store"
        let report = try await report { (reader) throws(DatabaseError) in try reader.countResults()
        }
        var groups: [(names: ReportRow.Names, results: CountResults)] = []
        if grouping == "store" {
            groups = report.value.stores.map {
                ([("location", $0.location.id.text), ("name", $0.location.name)], $0.results)
            }
        } else {
            for (day, results) in zip(report.period, report.value.days) {
                // The first day of 1970 was a Thursday.
                let monday = max(0, day - (day + 3) % 7)
                let name =
                    grouping == "week" ? monday.dayText : String(day.dayText.dropLast("-01".count))
                if groups.last?.names[0].text != name {
                    groups.append(([(grouping, name)], CountResults()))
                }
                groups[groups.count - 1].results.add(results)
            }
        }
        let total = report.value.days.reduce(into: CountResults()) { $0.add($1) }
        let own: JSONValue = ["by": .text(grouping), "total": total.json]
        return try respond(
            report,
            report.periodJSON + own + report.waitingFor.json,
            named: "accuracy",
            columns: (grouping == "store" ? ["location", "name"] : [grouping])
                + CountResults.columns,
            rows: groups.map { ReportRow($0.names, $0.results.json, [$0.results.cells]) }
        )
    }

    fileprivate func lastCounts() async throws(HTTPProblem) -> HTTPResponse {
        let report = try await report { (reader) throws(DatabaseError) in try reader.lastCounts() }
        return try await respond(
            report,
            [:],
            named: "last-counted",
            columns: ReportRow.levelColumns + ["last_counted", "days_uncounted"],
            ranking: report.value
        ) { label, last in
            ReportRow(
                label.names,
                ["lastCounted": .text(last.time?.rfc3339), "daysUncounted": .integer(last.days)],
                [[last.time?.rfc3339 ?? "", "\(last.days)"]]
            )
        }
    }
}

extension CountResults {
    fileprivate static let columns = [
        "random_counts", "random_right", "accuracy", "accuracy_lower", "accuracy_upper",
        "chosen_counts", "chosen_right",
    ]

    /// The accuracy and the ends of its interval in percent, with one decimal place, or nils without a random count.
    private var percentages: [String?] {
        let estimate = random.estimate
        return [estimate?.share, estimate?.lower, estimate?.upper].map { share in
            share.map { Int(($0 * 1_000).rounded()) }.map { "\($0 / 10).\($0 % 10)" }
        }
    }

    fileprivate var cells: [String] {
        ["\(random.counts)", "\(random.right)"] + percentages.map { $0 ?? "" }
            + ["\(chosen.counts)", "\(chosen.right)"]
    }

    fileprivate var json: JSONValue {
        let shares = percentages.map { $0.map(JSONValue.numeral) ?? .null }
        return [
            "randomCounts": .integer(random.counts), "randomRight": .integer(random.right),
            "accuracy": shares[0], "accuracyLower": shares[1], "accuracyUpper": shares[2],
            "chosenCounts": .integer(chosen.counts), "chosenRight": .integer(chosen.right),
        ]
    }
}

extension OpenAPI {
    static let countReports: JSONValue = [
        "AccuracyReport": report(
            [
                "from": day, "to": day, "by": oneOf(StaffHandler.accuracyGroupings),
                "total": closed(countResults), "waitingFor": list(of: "LateStore"),
            ],
            of: closed(
                ["location": string, "name": string, "week": day, "month": string] + countResults,
                optional: ["location", "name", "week", "month"]
            )
        ),
        "LastCountedReport": report(
            [:],
            of: levelRow([
                "lastCounted": optionalTime,
                "daysUncounted": count(
                    "The days since the last count, or else since the level's first movement."
                ),
            ])
        ),
    ]

    private static let countResults: JSONValue = [
        "randomCounts": fromZero, "randomRight": fromZero,
        "accuracy": nullable(
            "number",
            "The percentage of random items that agreed with the ledger."
        ),
        "accuracyLower": ["type": ["number", "null"]],
        "accuracyUpper": ["type": ["number", "null"]],
        "chosenCounts": count("The lists' other items, which were chosen as likely to be wrong."),
        "chosenRight": fromZero,
    ]
}
