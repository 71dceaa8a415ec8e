import ArgumentParser
import CLI

/// What shows, measures and tries the product; people type it as commands of `estoque`.
@main
struct Laboratory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "estoque",
        abstract: "The laboratory of Estoque.",
        version: Estoque.configuration.version,
        subcommands: [
            DemoCommand.self, BenchCommand.self, SimulateCommand.self, ReplayCommand.self,
            AgentsCommand.self,
        ]
    )

    static func main() async { await Estoque.start(Self.self) }
}
