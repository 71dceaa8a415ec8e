package import AgentCore
package import LedgerModel

/// The result of one store agent simulation.
package struct AgentRun: Sendable {
    /// An invariant violation, with the seed and the step at which it happened.
    package struct Failure: Error, Sendable {
        package var seed: UInt64
        package var step: Int
        package var time: WorldTime
        package var violation: Violation
        /// The last lines of the trace before the violation.
        package var trace: [String]
    }

    package var statistics: AgentStatistics
    /// A hash of the run's events, which is the same for every run of the same seed.
    package var fingerprint: UInt64
    package var failure: Failure?

    /// The fingerprint in sixteen hexadecimal digits.
    package var fingerprintText: String { RunningHash(fingerprint).text }

    /// Runs a simulation to its end or its first violation, scaled up to `stores` stores if that is given.
    ///
    /// With `nodes`, the stores work with a faulty cluster of that many nodes.
    package static func run(
        seed: UInt64,
        stores: Int? = nil,
        nodes: Int? = nil,
        bug: AgentBug? = nil,
        ledgerBug: LedgerBug? = nil,
        trace: (@Sendable (String) -> Void)? = nil
    ) -> AgentRun {
        let world = AgentWorld(
            seed: seed,
            stores: stores,
            nodes: nodes,
            bug: bug,
            ledgerBug: ledgerBug,
            trace: trace
        )
        var failure: Failure?
        do throws(Violation) {
            try world.run()
        } catch {
            failure = Failure(
                seed: seed,
                step: world.step,
                time: world.now,
                violation: error,
                trace: Array(world.lastLines.suffix(60))
            )
        }
        let faults = AgentPlan.Fault.allCases.filter {
            $0 != .clusterRestored || nodes == nil && stores == nil
        }
        for fault in faults {
            let times = world.statistics.count(of: fault)
            world.statistics.coverage.count(fault.name, of: .faults, times: times)
        }
        if stores == nil {
            world.statistics.coverage.expect(CommandGenerator.factKinds, of: .facts)
            world.statistics.coverage.expectSteps()
        }
        world.statistics.coverage.add(world.cluster.coverage)
        if let cluster = world.nodes?.world {
            world.statistics.nodes = cluster.statistics
            world.statistics.coverage.expect(
                FaultKind.allCases.filter { !FaultKind.destructive.contains($0) },
                of: .faults
            )
            world.statistics.coverage.add(cluster.statistics.coverage)
        }
        world.statistics.worlds = 1
        world.statistics.steps = world.step
        world.statistics.simulatedNanoseconds = world.now.nanoseconds
        return AgentRun(
            statistics: world.statistics,
            fingerprint: world.fingerprint.value,
            failure: failure
        )
    }
}
