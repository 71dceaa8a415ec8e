import Backtest
import CLIOutput
import JSON
import Ledger
import ProcessSupport
import Simulation

/// Plays a year of unseen losses with each way of counting, and prints how often customers met a wrong number.
struct CountsMode {
    private static let policies: [(name: String, policy: CountStudy.Policy)] = [
        ("noCounts", .noCounts), ("rotation", .rotation), ("byValue", .byValue),
        ("byRootOfValue", .byRootOfValue), ("list", .list),
    ]
    /// The loss rates, in percent of the published ones.
    private static let rates = [50, 100, 200]
    private static let seeds: Range<UInt64> = 0..<3

    private let file: RetailFile

    init(_ file: RetailFile) { self.file = file }

    func run(as format: OutputFormat) throws {
        let study = try readStudy()
        guard study.dayCount >= 2 else {
            throw CommandFailure("\(file.path) must cover at least two days")
        }
        // The list's weights were tuned on the first half, so only the second is scored.
        let scored = study.dayCount / 2..<study.dayCount
        let titles = ["WRONG LOOKUPS", "NOT FOUND", "WRONG RECORDS"]
        var table = Table(
            columns: [("LOSSES", .right), ("POLICY", .left)] + titles.map { ($0, .right) }
        )
        var rows: [JSONValue] = []
        for rate in Self.rates {
            let results = study.play(
                Self.policies.map(\.policy),
                UnseenLosses(scale: Double(rate) / 100),
                countsPerDay: Int(LedgerSettings.defaultDailyCounts),
                scored: scored,
                seeds: Self.seeds
            )
            for (name, result) in zip(Self.policies.map(\.name), results) {
                table.add(row: [
                    Table.Cell("\(rate) %"), Table.Cell(name),
                    StudyFigures.percent(result.wrongLookups, of: result.lookups),
                    StudyFigures.percent(result.ordersNotFound, of: result.orders),
                    StudyFigures.percent(result.wrongRecords, of: result.records),
                ])
                let counts = StudyFigures.members([
                    "lossRate": rate, "lookups": result.lookups,
                    "wrongLookups": result.wrongLookups,
                    "orders": result.orders, "ordersNotFound": result.ordersNotFound,
                    "records": result.records, "wrongRecords": result.wrongRecords,
                    "counts": result.counts, "randomCounts": result.randomCounts,
                    "wrongRandomCounts": result.wrongRandomCounts,
                    "soldValue": Int(result.soldValue), "lostValue": Int(result.lostValue),
                ])
                rows.append(["policy": .string(name)] + .object(counts))
            }
        }
        Report(
            json: ["days": .integer(Int64(scored.count)), "results": .array(rows)],
            tables: [table],
            notes: ["The last \(scored.count) trading days, summed over \(Self.seeds.count) seeds."]
        ).print(as: format)
    }

    private func readStudy() throws -> CountStudy {
        let goods = try RetailDemand.goods(in: file)
        let stores = ShelfAccuracyStudy.storeCount
        let lines = goods.enumerated().flatMap { item, goods in
            goods.demands.map {
                CountStudy.Line(
                    time: $0.time,
                    // The hash's last two digits have chosen the channel.
                    store: Int($0.invoice / 100 % UInt64(stores)),
                    item: item,
                    quantity: $0.quantity,
                    isOnline: $0.channel == .online
                )
            }
        }
        return CountStudy(goods.map { CountStudy.Item(price: $0.price) }, lines, stores: stores)
    }
}
