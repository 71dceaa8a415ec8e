import ArgumentParser
import Foundation
import Testing

@testable import CLI
@testable import Lab
@testable import Server

@Suite struct `Command line help` {
    private static func discussions(_ command: any ParsableCommand.Type) -> [String] {
        [command.configuration.discussion] + command.configuration.subcommands.flatMap(discussions)
    }

    /// Returns the arguments of each example command in the help texts, split as a shell would split them.
    private static func examples(_ root: any ParsableCommand.Type) -> [[String]] {
        let lines = discussions(root).flatMap {
            $0.replacing("\\\n", with: " ").split(separator: "\n")
        }
        return lines.compactMap { $0.wholeMatch(of: /(?:Examples?:)? *estoque(?:-lab)? (.*)/)?.1 }
            .map { $0.matches(of: /'([^']*)'|(\S+)/).map { String($0.1 ?? $0.2 ?? "") } }
    }

    /// Parses with the subcommand alone, for speed: a debug build validates all commands below the parser on every
    /// call.
    private static func parse(
        _ words: ArraySlice<String>,
        _ command: any ParsableCommand.Type
    ) throws {
        let named = command.configuration.subcommands.first {
            $0.configuration.commandName == words.first
        }
        if let named { return try parse(words.dropFirst(), named) }
        _ = try command.parseAsRoot(Array(words))
    }

    @Test func `every example in the help texts parses as a valid command`() {
        let roots: [(any ParsableCommand.Type, atLeast: Int)] = [
            (Estoque.self, 80), (Laboratory.self, 10),
        ]
        for (root, atLeast) in roots {
            let examples = Self.examples(root)
            #expect(examples.count >= atLeast)
            for words in examples {
                #expect(throws: Never.self, "\(words)") { try Self.parse(words[...], root) }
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
