import Raft

extension Script {
    /// Parses and checks the content of a script file, and returns the script or its errors.
    ///
    /// `file` is used only in messages. A script with any error does not run at all.
    package static func read(
        file: String,
        _ bytes: [UInt8],
        limits: ScriptLimits = ScriptLimits()
    ) -> Result<Script, ScriptErrors> {
        var parser = ScriptParser(file: file, limits: limits)
        let script = parser.parse(bytes)
        // Stop after syntax errors, because the nodes of an unparsed line would be falsely reported as unknown.
        guard parser.errors.isEmpty else { return .failure(ScriptErrors(list: parser.errors)) }
        let errors = script.scenarios.flatMap { scenario in
            var check = ScenarioCheck(scenario, file: file, limits: limits)
            return check.errors()
        }
        guard errors.isEmpty else {
            return .failure(ScriptErrors(list: Array(errors.prefix(limits.errorsMax))))
        }
        return .success(script)
    }
}

/// The errors of one script file.
package struct ScriptErrors: Error, Hashable, Sendable {
    /// The errors in line order, of which there is at least one.
    package let list: [ScriptError]
}
