import Raft
import Simulation

/// The output and the tally of a finished script run.
struct EndedRun {
    var printed: [String]
    var shown: [String]
    var tally: ScriptTally
}

func runScript(
    _ script: Script,
    isTraced: Bool = false,
    knownBug: KnownBug? = nil
) -> EndedRun {
    let lines = Lines()
    var runner = ScriptRunner(isTraced: isTraced, knownBug: knownBug) { lines.all.append($0) }
    runner.run(script)
    return EndedRun(printed: lines.all, shown: runner.shown, tally: runner.tally)
}

/// Runs a script's text, or returns nil if it is invalid.
func runText(_ text: String, isTraced: Bool = false) -> EndedRun? {
    guard case .success(let script) = Script.read(file: "x", Array(text.utf8)) else { return nil }
    return runScript(script, isTraced: isTraced)
}

/// Returns the errors in a script's text, as they would be printed.
func complaints(_ text: String) -> [String] {
    guard case .failure(let errors) = Script.read(file: "x", Array(text.utf8)) else { return [] }
    return errors.list.map(\.description)
}

private final class Lines {
    var all: [String] = []
}
