import Raft
import Testing

@testable import Simulation

@Suite struct `Simulated operators mistype addresses` {
    @Test
    func
        `correcting a mistyped node address, or reusing a removed learner's name, violates no invariant`()
        throws
    {
        var hasCorrected = false
        var hasReusedName = false
        // The search starts at a seed that has both, to save time.
        for seed in 64...1_000 as ClosedRange<UInt64> where !(hasCorrected && hasReusedName) {
            let world = World(SimulationOptions(seed: seed, nodes: 3, operations: 300))
            guard let plan = world.plan.membership, plan.makesTypos,
                plan.every <= Span.milliseconds(100)
            else { continue }
            try world.run()
            let history = world.checks.committed.configurations.map(\.configuration)
            let voters = world.checks.committed.configuration.voters
            for (old, new) in zip(history, history.dropFirst()) {
                for node in old.learners where old.hasTypo(node) && voters.contains(node) {
                    if !new.isMember(node) {
                        hasReusedName = true
                    } else if !new.hasTypo(node) {
                        hasCorrected = true
                    }
                }
            }
        }
        #expect(hasCorrected)
        #expect(hasReusedName)
    }
}
