import Raft

/// A file of scenarios, parsed and checked.
package struct Script: Sendable {
    /// The file's name as the user gave it.
    package var file: String
    var scenarios: [Scenario]

    /// An independent cluster and the commands that are run on it.
    struct Scenario {
        var title: String?
        var lines: [Line]
    }

    /// One command, with its line number and text for error messages.
    struct Line {
        let number: Int
        /// The line as it was written, without its comment.
        let text: String
        let command: Command
    }

    /// The kinds of command that a line can hold.
    enum Command {
        case setup(ScriptSetup)
        case step(ScriptStep)
        case expect(ScriptExpectation, isNegated: Bool)
        case show(ScriptShow)
        case table(ScriptTable)
    }
}

/// The subject of a `show` command.
enum ScriptShow: Hashable {
    case nodes([ScriptNodes])
    case network
}
