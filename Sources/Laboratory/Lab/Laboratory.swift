import ArgumentParser
import CLI

/// The `estoque-lab` program, which holds the demo, the benchmark and the simulator that users run through `estoque`.
@main
struct Laboratory: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "estoque",
        abstract: "Estoque's demo, benchmark and simulator.",
        version: Estoque.configuration.version,
        subcommands: [
            DemoCommand.self, BenchCommand.self, SimulateCommand.self, ReplayCommand.self,
            AgentsCommand.self,
        ]
    )

    static func main() async { await Estoque.start(Self.self) }
}
