import CLI
import Ledger
import LedgerClient
import ProcessSupport

/// The demo's final audit, which checks that the ledger matches the shops' own records.
struct DemoCheck: Sendable {
    let cluster: LocalCluster
    let records: DemoRecords

    /// The result of one check, printed as one line of the audit.
    struct Finding: Sendable {
        var title: String
        var text: String
        var problems: [String] = []

        var isGood: Bool { problems.isEmpty }
    }

    private static let requestsPerCall = 250
    private static let expiryTimeout = Duration.seconds(20)

    /// Runs all checks, with the digests last because the other checks still write to the log.
    func run() async -> [Finding] {
        let client = cluster.client()
        let answers = await checkAnswers()
        let shelves = await checkLevels(client)
        await client.close()
        return [answers, shelves.stock, shelves.oversell, await checkDigests()]
    }

    // MARK: Answers

    /// Retries the recorded requests across all nodes, and expects each original answer, marked as a replay.
    private func checkAnswers() async -> Finding {
        let entries = records.entries
        var problems = records.unanswered
        for (index, chunk) in entries.chunks(of: Self.requestsPerCall).enumerated() {
            let client = cluster.client(of: [cluster.nodes[index % cluster.nodes.count].rpc])
            await resend(Array(chunk), client, &problems)
            await client.close()
        }
        let all = records.count
        let resent =
            entries.count == all
            ? "retrying all of them" : "retrying \(DemoText.number(entries.count)) of them"
        return Finding(
            title: "answers",
            text: """
                \(DemoText.number(all)) requests acknowledged; \(resent) across the nodes gave the same answers and \
                applied nothing twice
                """,
            problems: problems
        )
    }

    private func resend(
        _ entries: [DemoRecords.Entry],
        _ client: EstoqueClient,
        _ problems: inout [String]
    ) async {
        let results: [Result<Answer, EstoqueError>]
        do {
            results = try await client.batch(entries.map(\.request), timeout: .seconds(30))
        } catch {
            problems.append("cannot retry the requests: \(error)")
            return
        }
        for (entry, result) in zip(entries, results) {
            let again: Answer
            switch result {
            case .success(let answer): again = answer
            case .failure(let error):
                guard let refused = error.refused else {
                    problems.append("the retry of \(entry.request.id) got no answer: \(error)")
                    continue
                }
                again = refused
            }
            var expected = entry.answer
            expected.replayed = true
            if again != expected {
                problems.append("the retry of \(entry.request.id) got a different answer: \(again)")
            }
        }
    }

    // MARK: Stock levels

    private func checkLevels(_ client: EstoqueClient) async -> (stock: Finding, oversell: Finding) {
        var stock = Finding(title: "stock", text: "")
        var oversell = Finding(
            title: "oversell",
            text: "no stock level has more units reserved or allotted than on hand"
        )
        let expected = records.expectedLevels
        let deadline = ContinuousClock.now + Self.expiryTimeout
        var levels: [DemoLevelKey: StockLevel] = [:]
        do {
            levels = try await readLevels(client)
            // Wait for the holds of abandoned carts to expire.
            while !agree(levels, expected), ContinuousClock.now < deadline {
                await Uncancelled.sleep(for: .milliseconds(100))
                levels = try await readLevels(client)
            }
        } catch {
            stock.problems.append("cannot read the stock levels: \(error)")
        }
        var units: Quantity = 0
        for (levelKey, wanted) in expected.sorted(by: { $0.key < $1.key }) {
            let level = levels[levelKey] ?? StockLevel()
            units += level.onHand
            if level.onHand != wanted.onHand || level.reserved != wanted.reserved {
                stock.problems.append(
                    """
                    \(levelKey.sku) at \(levelKey.location): \(level.onHand) on hand and \(level.reserved) reserved, \
                    but the shops' records give \(wanted.onHand) and \(wanted.reserved)
                    """
                )
            }
            if level.reserved + level.allotted > level.onHand || level.reserved < 0 {
                oversell.problems.append(
                    """
                    \(levelKey.sku) at \(levelKey.location): \(level.reserved) reserved and \(level.allotted) \
                    allotted, with \(level.onHand) on hand
                    """
                )
            }
        }
        stock.text =
            """
            \(expected.count) stock levels with \(DemoText.number(Int(units))) units match the shops' records of \
            deliveries, sales and reservations
            """
        return (stock, oversell)
    }

    private func agree(
        _ levels: [DemoLevelKey: StockLevel],
        _ expected: [DemoLevelKey: DemoRecords.Expected]
    ) -> Bool {
        expected.allSatisfy { levelKey, wanted in
            let level = levels[levelKey] ?? StockLevel()
            return level.onHand == wanted.onHand && level.reserved == wanted.reserved
        }
    }

    private func readLevels(_ client: EstoqueClient) async throws -> [DemoLevelKey: StockLevel] {
        var levels: [DemoLevelKey: StockLevel] = [:]
        for product in DemoCatalogue.products {
            let item = try await client.item(product.sku, .linearizable, timeout: .seconds(20))
            for view in item.value.levels {
                levels[DemoLevelKey(sku: view.sku, location: view.location)] = view.level
            }
        }
        return levels
    }

    // MARK: Nodes

    private func checkDigests() async -> Finding {
        var finding = Finding(title: "nodes", text: "")
        guard let leader = await cluster.probe.leader() else {
            finding.problems.append("no node is the leader")
            return finding
        }
        do {
            let comparison = try await DigestComparison.take(
                cluster.probe,
                startingWith: leader.node,
                within: .seconds(30),
                timeout: .seconds(30)
            )
            finding.problems = comparison.problems
            let digest = comparison.digests[leader.node] ?? ""
            let count = cluster.nodes.count
            finding.text =
                "\(count == 1 ? "one digest" : "\(count) equal digests") at position "
                + "\(DemoText.number(Int(clamping: comparison.position))): \(digest)"
        } catch {
            finding.problems.append("cannot compare the nodes' digests: \(error)")
        }
        return finding
    }
}

extension DemoLevelKey: Comparable {
    static func < (left: DemoLevelKey, right: DemoLevelKey) -> Bool {
        (left.location, left.sku) < (right.location, right.sku)
    }
}
