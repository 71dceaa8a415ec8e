package import ArgumentParser
package import CLIOutput
import Foundation
package import Ledger
package import LedgerAPI
package import LedgerClient
import ProcessSupport

/// The options that every client command shares: nodes, timeout, credentials and output format.
package struct ConnectionOptions: ParsableArguments {
    /// The environment variable that is used if `--node` is not given.
    package static let nodeVariable = "ESTOQUE_NODE"

    @Option(
        help: ArgumentHelp(
            "A node's gRPC address. With several, separated by commas, the next is tried when one fails.",
            discussion:
                """
                Default: $ESTOQUE_NODE, or else 127.0.0.1:7011 (as in cluster/local) if it answers, or else \
                127.0.0.1:7001.
                """,
            valueName: "host:port"
        ),
        transform: NodeList.init
    )
    var node: NodeList?

    @Option(
        name: .customLong("timeout"),
        help: ArgumentHelp(
            "How long to keep trying, such as 500ms or 1m.",
            discussion:
                """
                Default: 5s, extended while an answer is arriving. For imports, 30s without any answer. For cluster \
                changes, 10m.
                """,
            valueName: "duration"
        ),
        transform: Arguments.positiveDuration
    )
    package var chosenTimeout: Duration?

    // These two are not option groups, because nested groups slow each command's start in a debug build.
    @Option(help: CertificateOptions.help) var certificates: String?
    @Option(help: TokenOptions.help) var tokenFile: String?

    @Option(help: "The output format: table for people, json for programs.")
    package var output: OutputFormat = .table

    package init() {}

    /// The value of `--timeout`, or the default of five seconds.
    package var timeout: Duration { chosenTimeout ?? .seconds(5) }

    package func readCertificates() throws -> ClientCertificates? {
        try CertificateOptions.read(certificates)
    }

    package func readToken() throws -> BearerToken? { try TokenOptions.read(tokenFile) }

    /// Returns the nodes to contact: from `--node`, or else from the environment, or else the node on this machine.
    package func nodes() throws -> [NodeAddress] {
        if let node { return node.addresses }
        let variable = ProcessInfo.processInfo.environment[Self.nodeVariable] ?? ""
        guard !variable.isEmpty else { return [DefaultNode.find()] }
        do {
            return try Arguments.nodes(variable)
        } catch {
            throw ValidationError("\(Self.nodeVariable): \(error)")
        }
    }

    /// Runs `body` with a connected client, for a command that prints one report.
    ///
    /// With JSON output, a failure is printed as JSON too.
    package func withClient<Value>(
        actor: Ledger.Actor = CommandLineActor.fallback,
        timeout: Duration? = nil,
        attemptTimeout: Duration = ClientOptions().attemptTimeout,
        isHurried: Bool = false,
        _ body: (EstoqueClient) async throws -> Value
    ) async throws -> Value {
        try await output.reportingFailures {
            try await streaming(
                actor: actor,
                timeout: timeout,
                attemptTimeout: attemptTimeout,
                isHurried: isHurried,
                body
            )
        }
    }

    /// Runs `body` with a connected client, for a command that prints results as they arrive.
    package func streaming<Value>(
        actor: Ledger.Actor = CommandLineActor.fallback,
        timeout: Duration? = nil,
        attemptTimeout: Duration = ClientOptions().attemptTimeout,
        isHurried: Bool = false,
        _ body: (EstoqueClient) async throws -> Value
    ) async throws -> Value {
        let timeout = timeout ?? self.timeout
        var options = ClientOptions()
        options.timeout = timeout
        options.isHurried = isHurried
        options.waitsForArrivingAnswer = chosenTimeout == nil
        options.attemptTimeout = min(attemptTimeout, timeout)
        options.connectTimeout = min(options.connectTimeout, timeout)
        options.certificates = try readCertificates()
        options.token = try readToken()
        let client = EstoqueClient(nodes: try nodes(), actor: actor, options: options)
        return try await client.closing(after: body)
    }
}

extension EstoqueClient {
    /// Runs `body` and then closes the client.
    ///
    /// An `EstoqueError` is rethrown as a `CommandFailure`.
    package func closing<Value>(
        after body: (EstoqueClient) async throws -> Value
    ) async throws -> Value {
        do {
            let value = try await body(self)
            await close()
            return value
        } catch {
            await close()
            guard let error = error as? EstoqueError else { throw error }
            throw CommandFailure(error)
        }
    }
}

/// The value of `--node`: a comma-separated list of node addresses.
package struct NodeList: Sendable {
    /// The addresses, without duplicates and never empty.
    package var addresses: [NodeAddress]

    package init(_ text: String) throws { addresses = try Arguments.nodes(text) }
}

/// The default actor that the journal records when `--actor` is not given.
package enum CommandLineActor {
    package static let fallback = Ledger.Actor(unchecked: "cli")

    /// Returns `$USER` if it is a valid actor name, and `cli` otherwise.
    package static func current(
        _ environment: [String: String] = ProcessInfo.processInfo.environment
    ) -> Ledger.Actor {
        environment["USER"].flatMap { Ledger.Actor($0) } ?? fallback
    }
}
