import Ledger
import LedgerModel
import Raft

/// The result of one run of the cluster simulation.
package struct SimulationRun: Sendable {
    /// An invariant violation, with the seed and the step at which it happened.
    package struct Failure: Error, Sendable {
        package var seed: UInt64
        package var step: Int
        package var time: WorldTime
        package var violation: Violation
        /// The last lines of the trace before the violation.
        package var trace: [String]
    }

    package var statistics: RunStatistics
    /// A hash of the run's events, which is the same for every run with the same seed and options.
    package var fingerprint: UInt64
    package var failure: Failure?

    /// The fingerprint in sixteen hexadecimal digits.
    package var fingerprintText: String { RunningHash(fingerprint).text }

    /// Runs a simulation to its end, or to its first violation.
    package static func run(_ options: SimulationOptions) -> SimulationRun {
        let world = World(options)
        var failure: Failure?
        do throws(Violation) {
            try world.run()
        } catch {
            failure = Failure(
                seed: options.seed,
                step: world.step,
                time: world.now,
                violation: error,
                trace: world.trace.lines
            )
        }
        world.statistics.coverage.expect(FaultKind.allCases, of: .faults)
        // A simulated client never reuses a request id for another command.
        world.statistics.coverage.expectWholeLedger(except: [.idempotencyKeyReused])
        if let model = world.checks.model { world.statistics.coverage.add(model.coverage) }
        world.statistics.runs = 1
        world.statistics.steps = world.step
        world.statistics.simulatedNanoseconds = world.now.nanoseconds

        return SimulationRun(
            statistics: world.statistics,
            fingerprint: world.fingerprint.value,
            failure: failure
        )
    }
}
