import CLI
import Ledger
import LedgerClient
import ProcessSupport
import Server

/// The demo's final audit of the agents, which checks that the ledger has every sale on a receipt exactly once.
struct StoreCheck: Sendable {
    let cluster: LocalCluster
    let stores: [DemoStore]

    private static let limit = Duration.seconds(60)
    /// How long a sale is retried before it counts as unanswered.
    private static let timeout = Duration.seconds(10)

    /// Waits until the agents have sent all their facts, and then compares their sales with the ledger.
    func run() async -> [DemoCheck.Finding] {
        let client = cluster.client()
        let facts = await checkFacts(client)
        let sales = await checkSales(client)
        await client.close()
        return [sales, facts]
    }

    // MARK: Sales

    /// Retries each recorded sale at its agent, and checks that the receipt is the same and matches the ledger.
    private func checkSales(_ client: EstoqueClient) async -> DemoCheck.Finding {
        var problems: [String] = []
        var (count, resent) = (0, 0)
        for store in stores {
            problems += store.salesLog.unanswered
            let sales = store.salesLog.sales
            count += store.salesLog.count
            resent += sales.count
            for sold in sales {
                if let problem = await resend(sold, store) { problems.append(problem) }
                if let problem = await find(sold, store, client) { problems.append(problem) }
            }
        }
        let which = resent == count ? "each" : "each of \(DemoText.number(resent))"
        return DemoCheck.Finding(
            title: "tills",
            text: """
                \(DemoText.number(count)) sales through store agents; \(which) got the same receipt on a retry, and \
                matches the ledger
                """,
            problems: problems
        )
    }

    private func resend(_ sold: StoreSalesLog.Sold, _ store: DemoStore) async -> String? {
        let exchange = HTTPExchange(address: store.http)
        let deadline = ContinuousClock.now + Self.timeout
        while true {
            do {
                let again = try await exchange.post("/v1/sales", json: sold.request, key: sold.key)
                guard again.status == 200, again.body == sold.body else {
                    return
                        "the retry of sale \(sold.receipt.sale) got a different answer, with status \(again.status)"
                }
                return nil
            } catch {
                // A broken connection is not an answer, so retry as a till would.
                guard ContinuousClock.now < deadline else {
                    return "the retry of sale \(sold.receipt.sale) got no answer: \(error)"
                }
                await Uncancelled.sleep(for: .milliseconds(50))
            }
        }
    }

    private func find(
        _ sold: StoreSalesLog.Sold,
        _ store: DemoStore,
        _ client: EstoqueClient
    ) async -> String? {
        let name = sold.receipt.sale
        do throws(EstoqueError) {
            let found = try await client.sale(
                SaleID(unchecked: name),
                .linearizable,
                timeout: .seconds(20)
            ).value
            let wanted = sold.receipt.lines.map { line in
                SaleLine(
                    sku: SKU(unchecked: line.sku),
                    location: store.location,
                    sold: line.quantity
                )
            }
            return found.lines == wanted
                ? nil : "sale \(name) has different lines in the ledger: \(found.lines)"
        } catch {
            return "cannot find sale \(name) in the ledger: \(error)"
        }
    }

    // MARK: Facts

    private func checkFacts(_ client: EstoqueClient) async -> DemoCheck.Finding {
        var finding = DemoCheck.Finding(title: "facts", text: "")
        var taken: UInt64 = 0
        for store in stores {
            do throws(EstoqueError) {
                taken += try await waitUntilSynced(store, client, &finding.problems)
            } catch {
                finding.problems.append(
                    "cannot read the ledger's record of \(store.location): \(error)"
                )
            }
        }
        finding.text =
            """
            \(DemoText.number(Int(clamping: taken))) facts (sales and other store events) reached the ledger; none is \
            unsent, in conflict or quarantined
            """
        return finding
    }

    /// Waits until the ledger has all of a store's facts, and returns their number.
    private func waitUntilSynced(
        _ store: DemoStore,
        _ client: EstoqueClient,
        _ problems: inout [String]
    ) async throws(EstoqueError) -> UInt64 {
        let deadline = ContinuousClock.now + Self.limit
        while true {
            let status = await store.status()
            let page = PageRequest(
                minPosition: try await client.newestPosition(),
                timeout: .seconds(20)
            )
            let report = try await client.stores(at: store.location, page).value.rows.first
            if let status, let report, status.outboxDepth == 0,
                report.agent.factCount == status.sequence
            {
                problems += Self.problems(status, report, store)
                return report.agent.factCount
            }
            guard ContinuousClock.now < deadline else {
                problems.append(
                    """
                    \(store.location) recorded \(status?.sequence ?? 0) facts and has \(status?.outboxDepth ?? 0) in \
                    its outbox; the ledger has \(report?.agent.factCount ?? 0)
                    """
                )
                return report?.agent.factCount ?? 0
            }
            await Uncancelled.sleep(for: .milliseconds(50))
        }
    }

    private static func problems(
        _ status: AgentReport,
        _ report: StoreReport,
        _ store: DemoStore
    ) -> [String] {
        var problems: [String] = []
        let agent = report.agent
        func expect(_ isSo: Bool, _ problem: String) {
            if !isSo { problems.append("\(store.location): \(problem)") }
        }
        expect(
            Int(clamping: status.sinceStart.sales) == store.salesLog.count,
            "the agent made \(status.sinceStart.sales) sales, but its tills recorded \(store.salesLog.count)"
        )
        expect(agent.state == .active, "the ledger has frozen the store")
        expect(
            agent.conflictCount == 0 && report.openConflicts == 0,
            "\(agent.conflictCount) facts opened conflicts, \(report.openConflicts) are open"
        )
        expect(
            agent.quarantineCount == 0 && report.quarantined == 0,
            "\(agent.quarantineCount) facts were quarantined"
        )
        expect(
            status.sinceStart.overdrawnUnits == 0,
            "\(status.sinceStart.overdrawnUnits) units were sold beyond the allotment"
        )
        return problems
    }
}
