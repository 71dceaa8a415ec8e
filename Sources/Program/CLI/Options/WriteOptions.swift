import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

/// The options that all write commands share: the connection, the actor and the request id.
struct WriteOptions: ParsableArguments {
    @OptionGroup var connection: ConnectionOptions

    @OptionGroup var author: ActorOption

    @Option(
        name: .customLong("request-id"),
        help: ArgumentHelp(
            "An id for this request. Repeating a request with the same id does not apply it twice.",
            discussion: "Default: a new UUID, which is printed with the answer.",
            valueName: "id"
        )
    )
    var requestID: RequestID?

    @Flag(help: "Show what the answer would be, and change nothing. A refusal still exits with 1.")
    var validateOnly = false

    /// Sends the command and prints its answer.
    ///
    /// Also prints `secret`, such as a new token, which the ledger never sees.
    func run(
        _ command: Command,
        alsoPrinting secret: (name: String, text: String)? = nil
    ) async throws {
        try await run(alsoPrinting: secret) { _ in command }
    }

    /// Makes the request for a command, and checks its fields.
    func request(_ command: (RequestID) -> Command) throws -> Request {
        let id = requestID ?? .mint()
        let request = Request(
            id: id,
            actor: author.resolved,
            command: command(id)
        )
        let violations = request.validate()
        guard violations.isEmpty else {
            throw ValidationError(
                violations.map { "\($0.field) \($0.description)" }.joined(separator: "; ")
            )
        }
        return request
    }

    /// Opens a connection, sends the request, and closes the connection again.
    func send(_ request: Request) async throws -> Answer {
        try await connection.withClient(actor: request.actor) { try await send(request, to: $0) }
    }

    /// Sends a request or, with `--validate-only`, dry-runs it.
    func send(_ request: Request, to client: EstoqueClient) async throws -> Answer {
        validateOnly ? try await client.validate(request) : try await client.send(request)
    }

    /// Builds a command from the request id, sends it, and prints its answer.
    func run(
        alsoPrinting secret: (name: String, text: String)? = nil,
        _ command: (RequestID) -> Command
    ) async throws {
        let request = try request(command)
        let answer = try await send(request)
        var report = Report(answer, to: request)
        if let secret {
            report.json =
                report.json + .object([.init(name: secret.name, value: .string(secret.text))])
            report.notes.append("\(secret.name): \(secret.text)")
        }
        report.print(as: connection.output)
    }
}
