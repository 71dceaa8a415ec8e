import ArgumentParser
import CLIArguments
import CLIOutput
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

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
    func run(_ command: Command) async throws {
        let request = try request { _ in command }
        Report(try await send(request), to: request).print(as: connection.output)
    }

    /// Sends a command with quantities, which `command` converts once the measures of the items are known.
    ///
    /// `check` can stop the command before it is sent.
    func run(
        naming skus: [SKU],
        _ command: (Measures, RequestID) throws -> Command,
        check: (Request, Measures, EstoqueClient) async throws -> Void = { _, _, _ in }
    ) async throws {
        // Report wrong usage without a node, as far as that is possible without the measures.
        if let ofPieces = try? command(Measures(), .mint()) { _ = try request { _ in ofPieces } }
        let report = try await connection.withClient(actor: author.resolved) { client in
            let measures = try await client.measures(of: skus)
            let request = try request { try command(measures, $0) }
            try await check(request, measures, client)
            return Report(try await send(request, to: client), to: request)
        }
        report.print(as: connection.output)
    }

    /// Makes the request for a command, and checks its fields.
    func request(_ command: (RequestID) throws -> Command) throws -> Request {
        let id = requestID ?? .mint()
        let request = Request(
            id: id,
            actor: author.resolved,
            command: try command(id)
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
        try await Self.require(request.command.featureVersion, of: client)
        return validateOnly ? try await client.validate(request) : try await client.send(request)
    }

    /// Fails at a node that is too old for a command, because it would skip the fields that it doesn't know.
    private static func require(_ version: FeatureVersion, of client: EstoqueClient) async throws {
        guard version > .oldestWritten else { return }
        let status = try await client.ask(ProtoGetStatusRequest())
        guard status.supportedFeatureVersion < version.rawValue else { return }
        throw CommandFailure(
            "\(status.nodeID) runs an older release, which lacks this command; upgrade all nodes first"
        )
    }
}
