import Foundation
import Testing

@testable import ArgumentParser
@testable import CLI
@testable import Lab
@testable import Server

@Suite struct `Command line help` {
    private static func commands(_ root: any ParsableCommand.Type) -> [any ParsableCommand.Type] {
        [root] + root.configuration.subcommands.flatMap(commands)
    }

    /// Returns the arguments of each example command in the help texts, split as a shell would split them.
    private static func examples(_ root: any ParsableCommand.Type) -> [[String]] {
        let lines = commands(root).flatMap {
            $0.configuration.discussion.replacing("\\\n", with: " ").split(separator: "\n")
        }
        return lines.compactMap { $0.wholeMatch(of: /(?:Examples?:)? *estoque(?:-lab)? (.*)/)?.1 }
            .map { $0.matches(of: /'([^']*)'|(\S+)/).map { String($0.1 ?? $0.2 ?? "") } }
    }

    /// ArgumentParser checks this only if it was compiled with `DEBUG`, which `cluster/build` leaves out.
    @Test func `no command declares a name twice, or arguments that can't be parsed`() {
        for command in Self.commands(Estoque.self) + Self.commands(Laboratory.self) {
            #expect(throws: Never.self, "\(command)") { try command._validate(parent: nil) }
        }
    }

    @Test func `every example in the help texts parses as a valid command`() {
        let roots: [(any ParsableCommand.Type, atLeast: Int)] = [
            (Estoque.self, 80), (Laboratory.self, 10),
        ]
        for (root, atLeast) in roots {
            let examples = Self.examples(root)
            #expect(examples.count >= atLeast)
            for words in examples {
                #expect(throws: Never.self, "\(words)") { try root.parseAsRoot(words) }
            }
        }
    }

    @Test func `the help of node start lists exactly the keys of the settings file`() throws {
        let list = try #require(
            NodeStart.configuration.discussion.firstMatch(of: /with the keys ([^.]*)\./)
        )
        let keys = try NodeOptions.parse([]).flags.keys
        #expect(Set(list.1.components(separatedBy: ", ")) == Set(keys))
    }
}
