import LedgerModel
import Testing

@testable import Simulation

@Suite struct `Simulated worlds keep every invariant` {
    /// These seeds once found a violation, or cover a case worth keeping.
    @Test(arguments: Array(1...12) as [UInt64])
    func `the cluster simulation violates no invariant with known seeds`(seed: UInt64) {
        check(SimulationOptions(seed: seed, operations: 120))
    }

    /// A seed reproduces its bug only until the node or the simulator changes, so the bug also needs a test of its own.
    @Test
    func
        `no invariant is violated when all clocks are set back before the first entry and one voter is left`()
    {
        check(SimulationOptions(seed: 50_707, nodes: 3, operations: 300, steps: 10_000))
    }

    @Test func `a cluster whose second voter is lost before it joins is not expected to recover`() {
        check(SimulationOptions(seed: 2_027_062_651, operations: 300, steps: 2_000_000))
    }

    /// The last fault kills one of the two nodes that are left, and it restarts twelve seconds later.
    @Test func `a hold isn't overdue while the cluster waits for a node that its quorum needs`() {
        check(SimulationOptions(seed: 61_001_116, operations: 300, steps: 2_000_000))
    }

    @Test func `the model finds a renamed item's stock under its new SKU`() {
        check(SimulationOptions(seed: 1_799_575_853, nodes: 5, operations: 300, steps: 2_000_000))
    }

    @Test func `the model checks packs at a change of unit in a ledger without locations`() {
        check(SimulationOptions(seed: 90_254, operations: 300, steps: 2_000_000))
    }

    @Test(arguments: [3, 5])
    func `simulated clusters of three and five nodes violate no invariant`(nodes: Int) {
        check(SimulationOptions(seed: 77, nodes: nodes, operations: 120))
    }

    @Test func `a simulated burst of due holds is expired in small batches over several turns`() {
        #expect(checkSome { $0.burst?.holds == 250 }.turnsDuringBursts > 0)
    }

    @Test
    func `simulations under load exercise bulk writes and followers that look up answers locally`()
    {
        let statistics = checkSome { $0.isLoaded }
        #expect(statistics.answersLookedUp > 0 && statistics.bulkWrites > 0)
    }

    @Test func `a simulated ledger that is stocked before the faults accepts most commands`() {
        let all = checkSome { $0.opensWithoutFaults && !$0.clients.sendsEverything }
        #expect(2 * all.commandsRefusedByRule < all.commandsAnswered)
    }

    @Test func `simulations with weighed items hand over other weights than were ordered`() {
        #expect(checkSome { $0.clients.weighs && $0.opensWithoutFaults }.weighedHandOvers > 0)
    }

    @Test(arguments: [LedgerBug.dropsCosts, .forgetsRefunds, .takesNoRequests, .movesWithoutStore])
    func `the cluster simulation's model finds wrong rules`(bug: LedgerBug) {
        let seeds = stride(from: UInt64(2), through: 200, by: 3).lazy
        #expect(
            seeds.contains { seed in
                var options = SimulationOptions(seed: seed, nodes: 3)
                options.ledgerBug = bug
                return SimulationRun.run(options).failure?.violation.rule == .model
            }
        )
    }

    /// Uses different seeds in each run, and reports a failure with the seed that reproduces it.
    @Test(arguments: [3, 5])
    func `the cluster simulation violates no invariant with random seeds`(nodes: Int) {
        let first = UInt64.random(in: 1...UInt64(UInt32.max))
        for seed in first..<first + 6 {
            check(SimulationOptions(seed: seed, nodes: nodes, operations: 120))
        }
    }

    @Test
    func
        `rule 27: a rolled-back disk violates an invariant unless the node heeds its peers' watermarks`()
    {
        let broken = (1...300 as ClosedRange<UInt64>).lazy
            .map { SimulationOptions(seed: $0, nodes: 3, operations: 300, steps: 30_000) }
            .first { options in
                let world = World(options)
                world.haltsOnDiskRollback = false
                return world.plan.faults.contains(.rewind) && (try? world.run()) == nil
            }
        let reminded = broken.map(SimulationRun.run)
        #expect(reminded?.statistics.rewinds ?? 0 > 0)
        #expect(reminded?.failure == nil)
    }

    /// Runs the first four seeds whose plan matches, and returns their combined statistics.
    private func checkSome(where isWanted: (SwarmPlan) -> Bool) -> RunStatistics {
        var all = RunStatistics()
        for seed in 100...1_000 as ClosedRange<UInt64> where all.runs < 4 {
            let options = SimulationOptions(seed: seed, nodes: 3, operations: 120)
            if isWanted(World(options).plan) { all.add(check(options)) }
        }
        return all
    }

    @discardableResult
    private func check(_ options: SimulationOptions) -> RunStatistics {
        let run = SimulationRun.run(options)
        guard let failure = run.failure else { return run.statistics }
        var words = "--seed \(options.seed) --operations \(options.operations)"
        if let nodes = options.nodes { words += " --nodes \(nodes)" }
        Issue.record(
            """
            step \(failure.step), \(failure.time) s: \(failure.violation)
            to reproduce it: estoque simulate \(words) --trace
            \(failure.trace.suffix(60).joined(separator: "\n"))
            """
        )
        return run.statistics
    }
}
