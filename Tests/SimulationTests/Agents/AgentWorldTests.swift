import AgentCore
import Ledger
import LedgerModel
import Testing

@testable import Simulation

@Suite struct `Simulated stores keep every invariant` {
    /// These seeds cover stores that are cut off, killed, cloned, restored and lost, and a restored ledger.
    ///
    /// In the last one, a till hands over extra weight that is promised to another order.
    @Test(
        arguments: [4, 13, 26, 46, 82, 95, 137, 189, 273, 314, 188_599_456, 1_799_576_145]
            as [UInt64]
    )
    func `the store simulation violates no invariant with known seeds`(seed: UInt64) {
        check(seed)
    }

    /// Uses different seeds in each run, and reports a failure with the seed that reproduces it.
    @Test func `the store simulation violates no invariant with random seeds`() {
        let first = UInt64.random(in: 1...UInt64(UInt32.max))
        for seed in first..<first + 10 { check(seed) }
    }

    @Test func `the same seed gives the same store simulation`() {
        let first = AgentRun.run(seed: 6)
        let second = AgentRun.run(seed: 6)
        #expect(first.fingerprint == second.fingerprint)
        #expect(first.statistics == second.statistics)
        #expect(AgentRun.run(seed: 7).fingerprint != first.fingerprint)
    }

    @Test func `every kind of fault and recall occurs within forty seeds of the store simulation`()
    {
        var total = AgentStatistics()
        for seed in 1...40 as ClosedRange<UInt64> { total.add(AgentRun.run(seed: seed).statistics) }
        #expect(total.done > 500 && total.facts > 500 && total.refused > 0)
        #expect(total.cutOffs > 0 && total.kills > 0 && total.clones > 0 && total.restores > 0)
        #expect(total.lostDisks > 0 && total.reprovisions > 0 && total.revocations > 0)
        #expect(total.clusterRestores > 0 && total.secondAgents > 0)
        #expect(total.forks + total.outdatedDatabases > 0)
        #expect(total.doneAfterRecall > 100 && total.recallTimeouts > 0)
        #expect(total.purchases > 0 && total.deliveries > total.lateDeliveries)
        #expect(total.lateDeliveries > 0)
        #expect(total.paidAtTills > 0 && total.paidElsewhere > 0 && total.unpaid > 0)
        #expect(total.revisions > 0 && total.voids > 0)
        #expect(total.valuedMovements > 100 && total.costDifferences > 0)
        #expect(total.refunds > 0 && total.refundsRefused > 0)
        #expect(total.exchanges > 0 && total.unmatchedDamage > 0)
        #expect(total.automaticMoves > 0 && total.exhaustedMoves > 0 && total.lateHandOvers > 0)
        #expect(total.renames > 0 && total.unitChanges > 0 && total.restatedFacts > 0)
        #expect(total.coverage.missing.filter { $0.hasPrefix("steps") } == [])
    }

    @Test func `simulated tills sell by weight, and hand over more than was ordered`() {
        let runs = stride(from: UInt64(3), through: 300, by: 3).lazy.map { AgentRun.run(seed: $0) }
        let run = runs.first {
            $0.failure != nil || min($0.statistics.weighedSales, $0.statistics.heavierHandOvers) > 0
        }
        #expect(run != nil && run?.failure.map { "\($0.violation)" } == nil)
    }

    #if KNOWN_BUGS
    /// A seed that finds each bug, at which the test starts because a run takes seconds.
    ///
    /// A bug that isn't listed is found by seed 1.
    private static let firstSeeds: [AgentBug: UInt64] = [
        .ignoresRecalls: 3, .keepsRequestedUnits: 10, .readsLaggingNode: 2,
        .sellsExchangedUnits: 33,
    ]

    @Test(arguments: AgentBug.allCases)
    func `the store simulation finds each known agent bug`(bug: AgentBug) throws {
        let first = Self.firstSeeds[bug] ?? 1
        let nodes = bug == .readsLaggingNode ? 3 : nil
        let expected: Violation.Rule =
            switch bug {
            case .keepsRecalledUnits, .sellsExchangedUnits: .ledger
            case .ignoresRecalls, .keepsUncoveredAllotment: .shelf
            case .readsLaggingNode: .history
            case .handsOverGivenUpOrder, .reviewsBeforeReporting, .keepsRequestedUnits: .orders
            }
        let found = (first..<first + 80).first {
            AgentRun.run(seed: $0, nodes: nodes, bug: bug).failure?.violation.rule == expected
        }
        let seed = try #require(found)
        if seed != first { print("Set the first seed of \(bug) to \(seed), to save time.") }
    }
    #endif

    @Test(arguments: [
        LedgerBug.dropsCosts, .keepsPurchaseOrderOpen, .takesNoRequests, .leavesGoodsBehind,
    ])
    func `the store simulation's model finds wrong rules`(bug: LedgerBug) {
        let seeds = stride(from: UInt64(2), through: 200, by: 2).lazy
        #expect(
            seeds.contains {
                AgentRun.run(seed: $0, ledgerBug: bug).failure?.violation.rule == .model
            }
        )
    }

    @Test(arguments: [LedgerBug.ignoresReviews, .movesWithoutStore, .cancelsWithoutStore])
    func `the store simulation finds broken promises to orders without the model`(bug: LedgerBug) {
        let isFound = stride(from: UInt64(5), through: 100, by: 5).contains { seed in
            let world = AgentWorld(seed: seed, ledgerBug: bug)
            world.cluster.model = nil
            do throws(Violation) {
                try world.run()
                return false
            } catch {
                return error.rule == .orders
            }
        }
        #expect(isFound)
    }

    @Test func `stores keep every invariant through a cluster's elections, crashes and snapshots`()
    {
        var total = AgentStatistics()
        for seed in 1...6 as ClosedRange<UInt64> {
            let run = AgentRun.run(seed: seed, nodes: 3)
            #expect(run.failure.map { "seed \(seed): \($0.violation)" } == nil)
            total.add(run.statistics)
        }
        #expect(total.facts > 100 && total.doneAfterRecall > 0)
        #expect(total.nodes.elections > 6 && total.nodes.kills + total.nodes.powerCuts > 0)
        #expect(total.nodes.snapshotsInstalled > 0 && total.nodes.membershipChanges > 0)
    }

    @Test func `the model adds up the lines that a paid order repeats, as the ledger does`() {
        var cluster = SimulatedCluster()
        cluster.model = NaiveLedger()
        let (sku, store) = (SimulatedCluster.sku(0), AgentWorld.store(0))
        cluster.send(UpsertLocation(id: store, name: "Store").command)
        cluster.send(UpsertItem(sku: sku, title: "Item").command)
        let price = Money(amount: 1_290, currency: "EUR")
        let order = BookPaidOrder(
            source: Reference(unchecked: "market"),
            number: Reference(unchecked: "4"),
            lines: [2, 4].map { OrderLine(sku: sku, location: store, quantity: $0, price: price) },
            payment: Reference(unchecked: "card"),
            recipient: nil
        )
        cluster.send(order.command)
        #expect(cluster.state.reservation(order.reservation)?.lines.map(\.requested) == [6])
        #expect(cluster.disagreement?.description == nil)
    }

    @Test func `a store's fault is counted only if it took effect`() {
        // Most attempts to restore the ledger only take a backup.
        var total = AgentStatistics()
        for seed in 1...3 as ClosedRange<UInt64> { total.add(AgentRun.run(seed: seed).statistics) }
        let report = total.coverage.lines.joined()
        #expect(report.contains("store.clusterRestored \(total.clusterRestores),"))
    }

    @Test func `a simulation of two hundred stores violates no invariant`() {
        let run = AgentRun.run(seed: 3, stores: 200)
        #expect(run.failure.map { "\($0.violation)" } == nil)
        #expect(run.statistics.facts > 600)
    }

    private func check(_ seed: UInt64) {
        guard let failure = AgentRun.run(seed: seed).failure else { return }
        Issue.record(
            """
            step \(failure.step), \(failure.time) s: \(failure.violation)
            to reproduce it: estoque simulate --agents --seed \(seed) --trace
            \(failure.trace.suffix(40).joined(separator: "\n"))
            """
        )
    }
}
