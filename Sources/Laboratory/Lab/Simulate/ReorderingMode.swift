import Backtest
import CLIOutput
import JSON
import Ledger
import ProcessSupport
import Reordering
import Simulation

/// Runs the backtest of reordering for each policy, and prints its fill rate and average stock value.
struct ReorderingMode {
    /// Each family of policies has one setting, which trades stock for service.
    private static let policies: [(name: String, setting: Int64, policy: Backtest.Policy)] = {
        let goals = ReorderGoal.serviceLevels.compactMap {
            ReorderGoal(serviceLevel: $0, coverDays: ReorderGoal.standard.coverDays)
        }
        return goals.map { ("suggested", Int64($0.serviceLevel), .suggested($0)) }
            + [4, 8, 14, 21, 35, 56].map { ("setOnce", $0, .setOnce(days: $0)) }
            + [5, 10, 20, 40, 80, 120].map { ("uniform", $0, .uniform(minimum: $0)) }
    }()

    private let file: RetailFile

    init(_ file: RetailFile) { self.file = file }

    func run(as format: OutputFormat) throws {
        let items = try RetailDemand.goods(in: file).map { goods in
            Backtest.Item(
                price: goods.price,
                lines: goods.demands.map { Backtest.Line(time: $0.time, quantity: $0.quantity) }
            )
        }
        let backtest = Backtest(items)
        guard backtest.days > 0 else {
            throw CommandFailure("\(file.path) must cover more than \(Backtest.warmUpDays) days")
        }
        var results: [JSONValue] = []
        var table = Table(
            ("POLICY", .left),
            ("SETTING", .right),
            ("FILL RATE", .right),
            ("STOCK VALUE", .right),
            ("ORDERS", .right)
        )
        for (name, setting, policy) in Self.policies {
            let result = backtest.run(policy)
            let value = Int64(result.averageStockValue.rounded())
            let tenths = Int((result.fillRate * 1_000).rounded())
            results.append([
                "policy": .string(name), "setting": .integer(setting),
                "unitsWanted": .integer(result.unitsWanted),
                "unitsSold": .integer(result.unitsSold), "averageStockValue": .integer(value),
                "orders": .integer(Int64(result.orders)),
            ])
            table.add(
                Table.Cell(name),
                Table.Cell("\(setting)"),
                Table.Cell("\(tenths / 10).\(tenths % 10) %"),
                Table.Cell("\(value)"),
                Table.Cell("\(result.orders)")
            )
        }
        Report(
            json: [
                "items": .integer(Int64(items.count)), "days": .integer(backtest.days),
                "results": .array(results),
            ],
            tables: [table],
            notes: ["\(items.count) items over \(backtest.days) days."]
        ).print(as: format)
    }
}
