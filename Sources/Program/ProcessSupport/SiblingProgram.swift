import CProgram
import Foundation

/// Lets `estoque` and `estoque-lab` find each other, as git finds its commands.
package enum SiblingProgram {
    private static let laboratoryCommands = ["demo", "bench", "simulate", "replay"]

    /// Finds a program in this program's own directory, or else in `PATH`.
    package static func path(of name: String) -> String? {
        let own = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
            .deletingLastPathComponent()
        let others = ProcessInfo.processInfo.environment["PATH"]?.split(separator: ":") ?? []
        return ([own.path] + others.map(String.init)).map { "\($0)/\(name)" }
            .first(where: FileManager.default.isExecutableFile)
    }

    /// Replaces this process with `estoque-lab` if the arguments name one of that program's commands.
    package static func execLaboratoryIfNeeded(_ arguments: [String]) throws {
        guard let noun = arguments.first(where: { $0 != "help" }), laboratoryCommands.contains(noun)
        else { return }
        guard let program = path(of: "estoque-lab") else {
            throw CommandFailure(
                """
                \(noun) needs estoque-lab, which is neither beside this program nor in PATH: install the package \
                estoque-lab, or build it the same way as this program, with --product estoque-lab
                """
            )
        }
        estoque_become(program, ([program] + arguments).map { strdup($0) } + [nil])
        throw CommandFailure("\(program) can't be started: \(String(cString: strerror(errno)))")
    }
}
