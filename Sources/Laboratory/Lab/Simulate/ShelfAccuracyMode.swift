import CLIOutput
import JSON
import Simulation

/// Simulates every shelf policy with and without outages, and prints how often online stock was wrong.
struct ShelfAccuracyMode {
    private let file: RetailFile

    init(_ file: RetailFile) { self.file = file }

    func run(as format: OutputFormat) throws {
        let study = ShelfAccuracyStudy(try RetailDemand.read(file))
        var results: [JSONValue] = []
        var table = Table(
            ("POLICY", .left),
            ("OUTAGES", .left),
            ("WRONG", .right),
            ("NOT THERE", .right),
            ("NOT SHOWN", .right),
            ("NUMBER DIFFERED", .right),
            ("ORDERS LOST", .right),
            ("UNFILLED", .right),
            ("TILL REFUSED", .right)
        )
        for withOutages in [false, true] {
            for policy in ShelfPolicy.allCases {
                let result = study.play(policy, withOutages: withOutages)
                results.append(Self.json(policy, withOutages: withOutages, result))
                table.add(
                    Table.Cell(policy.rawValue),
                    Table.Cell(withOutages ? "1 h a day" : "none"),
                    Self.percent(result.wrongLookups, of: result.lookups),
                    Self.percent(result.shownNotThere, of: result.lookups),
                    Self.percent(result.thereNotShown, of: result.lookups),
                    Self.percent(result.numberDiffered, of: result.lookups),
                    Self.percent(result.lostOrders, of: result.possibleOrders),
                    Self.percent(result.unfilledOrders, of: result.acceptedOrders),
                    Self.percent(result.refusedTillSales, of: result.possibleTillSales)
                )
            }
        }
        let stock = study.openingStock
        let median = stock[stock.count / 2]
        let setting = Self.members([
            ("stores", ShelfAccuracyStudy.storeCount), ("days", study.dayCount),
            ("shelves", stock.count), ("medianShelfUnits", median),
        ])
        let note =
            "\(ShelfAccuracyStudy.storeCount) stores, \(study.dayCount) trading days, "
            + "\(median) units on the median shelf. Use --output json for the counts."
        Report(
            json: .object(setting + [JSONValue.Member(name: "results", value: .array(results))]),
            tables: [table],
            notes: [note]
        ).print(as: format)
    }

    /// Rounds to three decimal places, and adds the count so that a rare event doesn't read as none.
    private static func percent(_ count: Int, of total: Int) -> Table.Cell {
        let thousandths = (count * 100_000 + total / 2) / max(total, 1)
        let decimals = String(1_000 + thousandths % 1_000).dropFirst()
        return Table.Cell("\(thousandths / 1_000).\(decimals) % (\(count))")
    }

    private static func json(
        _ policy: ShelfPolicy,
        withOutages: Bool,
        _ result: ShelfAccuracy
    ) -> JSONValue {
        let names = [
            JSONValue.Member(name: "policy", value: .string(policy.rawValue)),
            JSONValue.Member(name: "outages", value: .bool(withOutages)),
        ]
        let counts = members([
            ("lookups", result.lookups), ("shownNotThere", result.shownNotThere),
            ("thereNotShown", result.thereNotShown),
            ("wrongMarkedOffline", result.wrongMarkedOffline),
            ("numberDiffered", result.numberDiffered), ("possibleOrders", result.possibleOrders),
            ("lostOrders", result.lostOrders), ("acceptedOrders", result.acceptedOrders),
            ("unfilledOrders", result.unfilledOrders),
            ("possibleTillSales", result.possibleTillSales),
            ("refusedTillSales", result.refusedTillSales),
        ])
        return .object(names + counts)
    }

    private static func members(_ counts: [(String, Int)]) -> [JSONValue.Member] {
        counts.map { JSONValue.Member(name: $0.0, value: .integer(Int64($0.1))) }
    }
}
