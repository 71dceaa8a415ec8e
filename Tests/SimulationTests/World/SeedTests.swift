import Testing

@testable import Simulation

@Suite struct `Simulated worlds keep every promise` {
    /// Seeds that once broke a promise, or show something worth keeping.
    @Test(arguments: Array(1...12) as [UInt64])
    func `known seeds`(seed: UInt64) {
        check(SimulationOptions(seed: seed, operations: 120))
    }

    /// A seed meets its bug only until nodes or worlds change; what keeps a bug away is a test of its own.
    @Test func `all clocks are set back before a ledger's first entry, and one voter is left`() {
        check(SimulationOptions(seed: 50_707, nodes: 3, operations: 300, steps: 10_000))
    }

    @Test(arguments: [3, 5])
    func `a cluster of so many`(nodes: Int) {
        check(SimulationOptions(seed: 77, nodes: nodes, operations: 120))
    }

    @Test func `crowds of holds end by small portions`() {
        #expect(checkSome { $0.burst?.holds == 250 }.turnsDuringBursts > 0)
    }

    @Test func `followers under load look their answers up`() {
        let statistics = checkSome { $0.isLoaded }
        #expect(statistics.answersLookedUp > 0 && statistics.bulkWrites > 0)
    }

    @Test func `a stocked ledger does most of what it is asked`() {
        let all = checkSome { $0.opensWithoutFaults }
        #expect(2 * all.commandsRefusedByRule < all.commandsAnswered)
    }

    /// Other worlds each time: what they find is named with the seed that shows it again.
    @Test(arguments: [3, 5])
    func `fresh seeds`(nodes: Int) {
        let first = UInt64.random(in: 1...UInt64(UInt32.max))
        for seed in first..<first + 6 {
            check(SimulationOptions(seed: seed, nodes: nodes, operations: 120))
        }
    }

    @Test func `rule 27: a disk that goes back in time breaks a promise unless it is reminded`() {
        let broken = (1...300 as ClosedRange<UInt64>).lazy
            .map { SimulationOptions(seed: $0, nodes: 3, operations: 300, steps: 30_000) }
            .first { options in
                let world = World(options)
                world.heedsReminders = false
                return world.plan.faults.contains(.rewind) && (try? world.run()) == nil
            }
        let reminded = broken.map(SimulationRun.run)
        #expect(reminded?.statistics.rewinds ?? 0 > 0)
        #expect(reminded?.failure == nil)
    }

    /// The first four worlds of a kind, together.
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
            to see it again: estoque simulate \(words) --trace
            \(failure.trace.suffix(60).joined(separator: "\n"))
            """
        )
        return run.statistics
    }
}
