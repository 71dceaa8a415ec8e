import Foundation
import Simulation
import Testing

/// Runs every script in the Scenarios folder, and compares its output with its golden file.
///
/// Set `ESTOQUE_UPDATE_GOLDEN=1` to rewrite the golden files.
@Suite struct `Scenario files` {
    @Test
    func `the Scenarios folder contains more than thirty scripts`() {
        #expect(ScenarioFiles.names.count > 30)
    }

    @Test(arguments: ScenarioFiles.names)
    func `each scenario file passes, and its output matches its golden file`(_ file: String) throws
    {
        let url = ScenarioFiles.folder.appending(path: file)
        let script = try Script.read(file: file, ScenarioFiles.content(of: file)).get()
        let run = runScript(script)
        #expect(run.tally.failures == 0, "\(run.printed.joined(separator: "\n"))")
        #expect(run.tally.expectations > 0, "a script must have an expectation")
        try compare(run.shown, with: url.deletingPathExtension().appendingPathExtension("golden"))
    }

    private func compare(_ shown: [String], with golden: URL) throws {
        let content = ScriptGolden.content(of: shown)
        if ProcessInfo.processInfo.environment["ESTOQUE_UPDATE_GOLDEN"] != nil {
            if shown.isEmpty {
                try? FileManager.default.removeItem(at: golden)
            } else {
                try Data(content.utf8).write(to: golden)
            }
        }
        let known = try? String(decoding: Data(contentsOf: golden), as: UTF8.self)
        #expect(content == known ?? "")
    }
}
