import CLIOutput
import JSON
import Simulation

/// Simulates the shelf policies with and without outages, and prints the lost orders and the wrong lookups.
struct ShelfAccuracyMode {
    private struct Row {
        let outages: String
        let policy: ShelfPolicy
        let result: ShelfAccuracy

        var names: [Table.Cell] { [Table.Cell(outages), Table.Cell(policy.rawValue)] }

        func wait(_ percent: Int) -> Int {
            StudyFigures.percentile(percent, of: result.decisionWaits)
        }
    }

    /// The alternatives to the defaults are played with one kind of outage only, to limit the run time.
    private static let runs: [(name: String, outages: Outages, policies: [ShelfPolicy])] = [
        ("none", .never, [.defaults, .periodicSync]),
        ("1 h a day", .hourEach, ShelfPolicy.allCases),
        ("a day", .oneStore(days: 1), [.defaults, .periodicSync]),
    ]

    private let file: RetailFile

    init(_ file: RetailFile) { self.file = file }

    func run(as format: OutputFormat) throws {
        let study = ShelfAccuracyStudy(try RetailDemand.read(file))
        var rows: [Row] = []
        for (name, outages, policies) in Self.runs {
            for policy in policies {
                let result = study.play(policy, outages: outages)
                rows.append(Row(outages: name, policy: policy, result: result))
            }
        }
        let stock = study.openingStock
        let median = StudyFigures.percentile(50, of: stock)
        let setting = StudyFigures.members([
            "stores": ShelfAccuracyStudy.storeCount, "days": study.dayCount,
            "shelves": stock.count, "medianShelfUnits": median,
        ])
        let results = JSONValue.Member(name: "results", value: .array(rows.map(Self.json)))
        let note =
            "\(ShelfAccuracyStudy.storeCount) stores, \(study.dayCount) trading days, "
            + "\(median) units on the median shelf. Use --output json for the counts."
        Report(
            json: .object(setting + [results]),
            tables: [Self.losses(rows), Self.requests(rows), Self.lookups(rows)],
            notes: [note]
        ).print(as: format)
    }

    private static func losses(_ rows: [Row]) -> Table {
        table(["ORDERS LOST", "UNFILLED", "TILL REFUSED"], rows) { row in
            [
                StudyFigures.percent(row.result.lostOrders, of: row.result.possibleOrders),
                StudyFigures.percent(row.result.unfilledOrders, of: row.result.promisedOrders),
                StudyFigures.percent(row.result.refusedTillSales, of: row.result.possibleTillSales),
            ]
        }
    }

    private static func requests(_ rows: [Row]) -> Table {
        let titles = ["REQUESTS", "FROM A BACKING", "DECLINED", "MEDIAN WAIT", "P99 WAIT"]
        return table(titles, rows.filter { $0.result.requests > 0 }) { row in
            [
                StudyFigures.percent(row.result.requests, of: row.result.possibleOrders),
                StudyFigures.percent(row.result.servedFromBacking, of: row.result.requests),
                StudyFigures.percent(row.result.declinedRequests, of: row.result.requests),
            ] + [50, 99].map { Table.Cell("\((row.wait($0) + 30_000) / 60_000) min") }
        }
    }

    private static func lookups(_ rows: [Row]) -> Table {
        table(["WRONG LOOKUPS", "NOT THERE", "NOT SHOWN", "NUMBER DIFFERED"], rows) { row in
            let result = row.result
            return [
                result.wrongLookups, result.shownNotThere, result.thereNotShown,
                result.numberDiffered,
            ].map { StudyFigures.percent($0, of: result.lookups) }
        }
    }

    private static func table(
        _ titles: [String],
        _ rows: [Row],
        cells: (Row) -> [Table.Cell]
    ) -> Table {
        var table = Table(
            columns: [("OUTAGES", .left), ("POLICY", .left)] + titles.map { ($0, .right) }
        )
        for row in rows { table.add(row: row.names + cells(row)) }
        return table
    }

    private static func json(_ row: Row) -> JSONValue {
        let result = row.result
        let names = [
            JSONValue.Member(name: "policy", value: .string(row.policy.rawValue)),
            JSONValue.Member(name: "outages", value: .string(row.outages)),
        ]
        let counts = StudyFigures.members([
            "lookups": result.lookups, "shownNotThere": result.shownNotThere,
            "thereNotShown": result.thereNotShown, "wrongMarkedOffline": result.wrongMarkedOffline,
            "numberDiffered": result.numberDiffered, "possibleOrders": result.possibleOrders,
            "lostOrders": result.lostOrders, "promisedOrders": result.promisedOrders,
            "unfilledOrders": result.unfilledOrders, "requests": result.requests,
            "servedFromBacking": result.servedFromBacking,
            "declinedRequests": result.declinedRequests,
            "waitP50Milliseconds": row.wait(50), "waitP99Milliseconds": row.wait(99),
            "possibleTillSales": result.possibleTillSales,
            "refusedTillSales": result.refusedTillSales,
        ])
        return .object(names + counts)
    }
}
