import CLI
import Ledger
import LedgerAPI
import LedgerClient
import NIOCore
import TestSupport
import Testing

@testable import Lab
@testable import ProcessSupport

/// Short runs of the load generator against real nodes.
@Suite(.serialized) struct BenchRunTests {
    private static func plan(_ mode: BenchMode) -> BenchPlan {
        var plan = BenchPlan()
        plan.mode = mode
        plan.clients = 8
        plan.batch = mode == .batch ? 8 : 1
        plan.skus = 5
        plan.locations = 2
        plan.warmUp = .milliseconds(100)
        plan.duration = .milliseconds(500)
        plan.connections = 2
        return plan
    }

    private func client(_ cluster: LocalCluster) -> EstoqueClient {
        EstoqueClient(nodes: cluster.rpcAddresses, actor: LoadNames.actor)
    }

    /// Repeats the measurement until it has at least one answer, because a disk may stall for a whole measurement.
    private func measure(
        _ plan: BenchPlan,
        _ client: EstoqueClient,
        _ cluster: LocalCluster
    ) async throws -> (BenchStock, BenchMeasurement) {
        try await eventually("a reservation is answered while it counts") {
            let stock = BenchStock(plan, run: BenchStock.newRun())
            try await BenchSetup(stock: stock, client: client).run()
            let measured = try await BenchMeasurement.take(
                plan,
                stock: stock,
                probe: cluster.probe,
                local: cluster
            )
            return measured.tally.operations > 0 ? (stock, measured) : nil
        }
    }

    /// Returns the highest position that any node has applied.
    private func position(_ cluster: LocalCluster) async -> UInt64 {
        await cluster.probe.statuses().compactMap { $0?.appliedPosition }.max() ?? 0
    }

    /// Waits until the load has written some entries, because on a slow machine its connections take long to open.
    private func loadRuns(_ cluster: LocalCluster, since before: UInt64) async throws {
        try await eventually("the load is written") {
            await position(cluster) >= before + 20
        }
    }

    @Test func `the load generator does not exceed --rate`() async throws {
        try await LocalRig.withCluster(nodes: 1) { cluster in
            var plan = Self.plan(.unary)
            plan.rate = 100
            let (_, measured) = try await measure(plan, client(cluster), cluster)
            // Each client may have sent one request just before the measurement began.
            let most = measured.elapsed / plan.sendInterval * Double(plan.clients)
            #expect(Double(measured.tally.operations) <= most + Double(plan.clients))
        }
    }

    @Test func `in every bench mode, all acknowledged reservations are in the ledger`() async throws
    {
        try await LocalRig.withCluster(nodes: 1) { cluster in
            let client = client(cluster)
            for mode in BenchMode.allCases {
                let plan = Self.plan(mode)
                let (stock, measured) = try await measure(plan, client, cluster)
                #expect(measured.tally.refused == 0)
                #expect(measured.elapsed >= plan.duration)
                #expect(measured.clientTime > .zero)
                let audit = BenchAudit(stock: stock, client: client, probe: cluster.probe)
                let result = await audit.check(measured.tally)
                #expect(result.problems == [], "\(mode)")

                // Claim one more reservation than was sent; the audit must notice.
                var wrong = measured.tally
                wrong.acknowledge(unsentRequest(), at: .now())
                #expect(await !audit.check(wrong).problems.isEmpty, "\(mode)")
            }
            await client.close()
        }
    }

    @Test(arguments: BenchMode.allCases)
    func `killing the leader during a benchmark loses no acknowledged reservation`(
        mode: BenchMode
    ) async throws {
        try await LocalRig.withCluster(nodes: 3) { cluster in
            let client = client(cluster)
            var plan = Self.plan(mode)
            plan.duration = .seconds(3)
            let stock = BenchStock(plan, run: BenchStock.newRun())
            try await BenchSetup(stock: stock, client: client).run()
            let before = await position(cluster)
            async let killed: Int? = {
                try await loadRuns(cluster, since: before)
                // Wait until the warm-up is over, because its requests aren't counted.
                await Uncancelled.sleep(for: .seconds(1))
                guard let leader = await cluster.probe.leader() else { return nil }
                await cluster.kill(leader.node)
                return leader.node
            }()
            let measured = try await BenchMeasurement.take(
                plan,
                stock: stock,
                probe: cluster.probe,
                local: cluster
            )
            try cluster.start(try #require(try await killed))
            #expect(measured.tally.retried > 0)
            #expect(measured.tally.operations > 0)
            let audit = BenchAudit(stock: stock, client: client, probe: cluster.probe)
            #expect(await audit.check(measured.tally).problems == [])
            await client.close()
        }
    }

    @Test(arguments: BenchMode.allCases)
    func `a cancelled benchmark stops promptly`(mode: BenchMode) async throws {
        try await LocalRig.withCluster(nodes: 1) { cluster in
            let client = client(cluster)
            var plan = Self.plan(mode)
            plan.duration = .seconds(60)
            let stock = BenchStock(plan, run: BenchStock.newRun())
            try await BenchSetup(stock: stock, client: client).run()
            let before = await position(cluster)
            let began = ContinuousClock.now
            try await withThrowingTaskGroup { [plan] group in
                group.addTask {
                    await #expect(throws: CancellationError.self) {
                        try await BenchMeasurement.take(
                            plan,
                            stock: stock,
                            probe: cluster.probe,
                            local: cluster
                        )
                    }
                }
                try await loadRuns(cluster, since: before)
                group.cancelAll()
            }
            #expect(began.duration(to: .now) < .seconds(30))
            await client.close()
        }
    }

    private func unsentRequest() -> LoadRequest {
        var random = Xoshiro256()
        return LoadRequest(
            request: RandomUUID(using: &random),
            reservation: RandomUUID(using: &random),
            levelIndex: 0,
            customer: 0,
            began: .now()
        )
    }
}
