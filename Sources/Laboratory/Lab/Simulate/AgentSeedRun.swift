import ArgumentParser
import ProcessSupport
import Simulation

/// Runs the store agent simulation for a range of seeds, and reports the failures.
struct AgentSeedRun {
    private let first: UInt64
    private let count: UInt64
    private let stores: Int?
    private let nodes: Int?
    private let isTraced: Bool

    init(_ options: SeedOptions, isTraced: Bool) {
        count = options.seeds ?? 1
        // A short seed is easier to type and to share.
        first = options.seed ?? .random(in: 0..<1_000_000_000)
        (stores, nodes) = (options.stores, options.nodes)
        self.isTraced = isTraced
    }

    /// Runs every seed even if some fail, and throws at the end if any did.
    func run() throws {
        let start = ContinuousClock.now
        let print: @Sendable (String) -> Void = { Terminal.out($0) }
        var total = AgentStatistics()
        var failures = 0
        for seed in first..<first + count {
            let run = AgentRun.run(
                seed: seed,
                stores: stores,
                nodes: nodes,
                trace: isTraced ? print : nil
            )
            total.add(run.statistics)
            if count == 1 {
                Terminal.out(
                    "seed \(seed): \(run.statistics.steps) steps, fingerprint \(run.fingerprintText)"
                )
            }
            if let failure = run.failure {
                failures += 1
                show(failure)
            }
            guard count > 1, !isTraced, Terminal.errIsTerminal else { continue }
            Terminal.rewriteLine("\(seed - first + 1) of \(count) worlds, \(failures) broken")
        }
        if count > 1, Terminal.errIsTerminal { Terminal.rewriteLine("") }
        for line in total.lines { Terminal.out(line) }
        let isCovered = total.coverage.report(worlds: total.worlds)
        let simulated = total.simulatedNanoseconds / 1_000_000_000
        let took = (ContinuousClock.now - start).components.seconds
        Terminal.out(
            "\(total.worlds) worlds, seeds \(first)…\(first + count - 1), \(failures) broken, "
                + "\(simulated) s simulated in \(took) s; \(total.steps) steps"
        )
        guard failures == 0, isCovered else { throw ExitCode.failure }
    }

    private func show(_ failure: AgentRun.Failure) {
        if !isTraced, count == 1 {
            Terminal.out("the last \(failure.trace.count) events:")
            for line in failure.trace { Terminal.out("  \(line)") }
        }
        Terminal.out(
            "seed \(failure.seed) violated an invariant in step \(failure.step), at \(failure.time) s:"
        )
        Terminal.out("  \(failure.violation)")
        Terminal.out(
            "  to reproduce it: estoque simulate --agents --seed \(failure.seed) --trace"
                + (stores.map { " --stores \($0)" } ?? "") + (nodes.map { " --nodes \($0)" } ?? "")
        )
    }
}
