package import Raft

/// Runs the scenarios of checked scripts in order, each until its first failure.
package struct ScriptRunner {
    private let isTraced: Bool
    private let knownBug: KnownBug?
    private let print: (String) -> Void
    /// Every line that `show` printed.
    package private(set) var shown: [String] = []
    /// The counts of scenarios, expectations and failures so far.
    package private(set) var tally = ScriptTally()

    /// Creates a runner that passes each line of its output to `print`.
    ///
    /// `knownBug` switches a bug on in every core, to test that the scripts find it.
    package init(
        isTraced: Bool = false,
        knownBug: KnownBug? = nil,
        print: @escaping (String) -> Void
    ) {
        self.isTraced = isTraced
        self.knownBug = knownBug
        self.print = print
    }

    /// Runs the scenarios of a file.
    package mutating func run(_ script: Script) {
        let print = print
        for scenario in script.scenarios {
            let collector = ShownLines()
            var run = ScenarioRun(scenario, isTraced: isTraced, knownBug: knownBug) { output in
                switch output {
                case .shown(let line):
                    collector.lines.append(line)
                    print(line)
                case .traceLine(let line):
                    print(line)
                }
            }
            let failure = run.run(file: script.file)
            for line in failure?.lines(file: script.file) ?? [] { print(line) }
            shown += collector.lines
            tally.scenarios += 1
            tally.expectations += run.expectations
            if failure != nil { tally.failures += 1 }
        }
    }

    /// Compares the output of `show` with a golden file, and counts a difference as a failure.
    package mutating func compare(with golden: ScriptGolden) {
        guard let difference = golden.difference(from: shown) else { return }
        print(difference)
        tally.failures += 1
    }
}

/// Collects the lines that a scenario's `show` commands print.
private final class ShownLines {
    var lines: [String] = []
}

/// The counts of scenarios, expectations and failures in a run.
package struct ScriptTally: Hashable, Sendable, CustomStringConvertible {
    package var scenarios = 0
    /// The number of expectations and table lines that were checked.
    package var expectations = 0
    /// The number of failed scenarios, plus the golden files that differ.
    package var failures = 0

    /// The summary line that ends a run's output.
    package var description: String {
        "\(scenarios) scenarios, \(expectations) expectations, \(failures) failures"
    }
}
