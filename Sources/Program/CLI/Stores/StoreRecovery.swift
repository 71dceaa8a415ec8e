import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient
import ProcessSupport
import SQLiteSupport
import StoreAgent

/// The options that name a store and its agent's data directory.
struct StoreDataOptions: ParsableArguments {
    @Option(help: "The store's location.")
    var location: LocationID

    @Option(help: "The directory of the agent's database.")
    var data: String

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        guard !data.isEmpty else { throw ValidationError("--data must not be empty") }
    }

    /// Runs `body` with a connected client, and converts a `DatabaseError` into a `CommandFailure`.
    func run<Value>(
        _ body: (EstoqueClient) async throws -> Value
    ) async throws -> Value {
        do {
            return try await connection.withClient(actor: CommandLineActor.current(), body)
        } catch let error as DatabaseError {
            throw CommandFailure("failed: \(error)")
        }
    }
}

struct StoreReprovision: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reprovision",
        abstract:
            "Give a store's agent a new database, which takes over the store in the next epoch.",
        discussion: """
            Use this if the agent's database is lost, damaged, forked or an outdated copy. The old database moves to \
            the subdirectory old-N, and is never deleted. The old epoch's allotments stay frozen until a stock count \
            or 'estoque store revoke' settles them. Stop the store's agent first, and run this command as the agent's \
            user. If the command is interrupted, run it again.

            Example: estoque store reprovision --data /var/lib/estoque-store --location store-7
            """
    )

    @OptionGroup var options: StoreDataOptions

    func run() async throws {
        let report = try await options.run { client in
            try await Reprovisioning(AgentDirectory(options.data), of: options.location)
                .run(client)
        }
        let agent = report.agent
        var table = Table(("LOCATION", .left), ("EPOCH", .right), ("INSTANCE", .left))
        table.add("\(agent.location)", "\(agent.epoch)", "\(agent.instance)")
        Report(
            json: [
                "location": .string(agent.location.text),
                "epoch": .integer(Int64(agent.epoch)),
                "instance": .string(agent.instance.text),
                "kept": .text(report.oldDirectory),
            ],
            tables: [table],
            notes: report.oldDirectory.map { ["The old database is kept in \($0)"] } ?? []
        ).print(as: options.connection.output)
    }
}

struct StoreSalvage: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "salvage",
        abstract: "Send the cluster the unreported facts from a store's old database.",
        discussion: """
            The facts are quarantined, and change no stock until an admin replays them: see 'estoque store \
            quarantine'. It is safe to run the command again.

            Example: estoque store salvage --data /var/lib/estoque-store/old-1 --location store-7
            """
    )

    @OptionGroup var options: StoreDataOptions

    func run() async throws {
        let report = try await options.run { client in
            try await Salvage(AgentDirectory(options.data), of: options.location).run(client)
        }
        let table = Table(
            of: [report],
            .left("LOCATION") { _ in "\(options.location)" },
            .right("EPOCH") { "\($0.epoch)" },
            .right("TOLD") { "\($0.submittedCount)" },
            .right("LAST") { "\($0.last)" }
        )
        Report(
            json: [
                "location": .string(options.location.text),
                "epoch": .integer(Int64(report.epoch)),
                "told": .number(report.submittedCount),
                "lastSequence": .number(report.last),
            ],
            tables: [table],
            notes: report.submittedCount == 0
                ? ["The cluster already had every fact in this database."] : []
        ).print(as: options.connection.output)
    }
}
