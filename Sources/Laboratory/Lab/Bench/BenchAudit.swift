import CLI
import Ledger
import LedgerClient

/// Checks after a benchmark that every node holds exactly the acknowledged reservations.
struct BenchAudit: Sendable {
    let stock: BenchStock
    let client: EstoqueClient
    let probe: ClusterProbe

    struct Result: Sendable {
        /// The number of reservations that got no answer even after a retry.
        var unknown = 0
        /// The discrepancies that were found, which is empty if the audit passed.
        var problems: [String] = []
    }

    private static let readsInFlightMax = 32

    /// Retries the unanswered reservations, and then compares the load's tally with the ledger.
    func check(_ tally: LoadTally) async -> Result {
        var result = Result()
        var acknowledged = tally.acknowledged
        for pending in tally.unknown {
            do {
                _ = try await client.send(stock.request(pending), timeout: .seconds(15))
                acknowledged += 1
            } catch {
                guard error.refused == nil else { continue }
                result.unknown += 1
                if result.unknown == 1 { result.problems.append("no answer: \(error)") }
            }
        }
        if result.unknown > 0 {
            result.problems.append("\(result.unknown) reservations have no answer")
        }
        await checkLevels(acknowledged, &result)
        await checkDigests(&result)
        return result
    }

    private func checkLevels(_ acknowledged: Int, _ result: inout Result) async {
        var reserved: Quantity = 0
        var levelCount = 0
        do {
            for skus in stock.skus.chunks(of: Self.readsInFlightMax) {
                for view in try await levels(of: Array(skus)) {
                    let level = view.level
                    reserved += level.reserved
                    levelCount += 1
                    if level.reserved > level.onHand || level.onHand != BenchSetup.unitsPerLevel {
                        result.problems.append(
                            "\(view.sku) at \(view.location): \(level.reserved) reserved of "
                                + "\(level.onHand) on hand"
                        )
                    }
                }
            }
        } catch {
            result.problems.append("cannot read the stock levels: \(error)")
            return
        }
        if levelCount != stock.levelCount {
            result.problems.append("found \(levelCount) stock levels, expected \(stock.levelCount)")
        }
        if reserved != Quantity(acknowledged) {
            result.problems.append(
                "\(acknowledged) reservations were acknowledged, but \(reserved) units are reserved"
            )
        }
    }

    /// Reads the levels linearizably, so that they include every acknowledged reservation.
    private func levels(of skus: [SKU]) async throws -> [LevelView] {
        try await withThrowingTaskGroup(of: [LevelView].self) { group in
            for sku in skus {
                group.addTask {
                    try await client.item(sku, .linearizable, timeout: .seconds(30)).value.levels
                }
            }
            return try await group.reduce(into: []) { $0 += $1 }
        }
    }

    private func checkDigests(_ result: inout Result) async {
        guard let leader = await probe.leader() else {
            result.problems.append("no node is the leader")
            return
        }
        do {
            let comparison = try await DigestComparison.take(
                probe,
                startingWith: leader.node,
                within: .seconds(60)
            )
            result.problems += comparison.problems
        } catch {
            result.problems.append("cannot compare the nodes' digests: \(error)")
        }
    }
}
