package import AgentCore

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
    package static func run(
        seed: UInt64,
        stores: Int? = nil,
        bug: AgentBug? = nil,
        trace: (@Sendable (String) -> Void)? = nil
    ) -> AgentRun {
        let world = AgentWorld(seed: seed, stores: stores, bug: bug, trace: trace)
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
