package import ArgumentParser
package import CLIOutput
import Foundation
package import Ledger
package import LedgerClient
import ProcessSupport

/// Which cluster, and how long to wait for it.
package struct ConnectionOptions: ParsableArguments {
    /// The variable of the environment that stands in for `--node`.
    package static let nodeVariable = "ESTOQUE_NODE"

    @Option(
        help: ArgumentHelp(
            "A node's gRPC address; several with commas between, then the next is asked when one fails.",
            discussion:
                "Default: $ESTOQUE_NODE, or 127.0.0.1:7011 as cluster/local has it, or 127.0.0.1:7001.",
            valueName: "host:port"
        ),
        transform: NodeList.init
    )
    var node: NodeList?

    @Option(
        name: .customLong("timeout"),
        help: ArgumentHelp(
            "How long to try, such as 500ms or 1m.",
            discussion:
                "Default: 5s, and for as long as an answer is arriving; for imports 30s without any answer; "
                + "for changes of the cluster 10m.",
            valueName: "duration"
        ),
        transform: Arguments.positiveDuration
    )
    package var chosenTimeout: Duration?

    @OptionGroup package var certificates: CertificateOptions

    @OptionGroup package var token: TokenOptions

    @Option(help: "table for people, json for programs.")
    package var output: OutputFormat = .table

    package init() {}

    /// How long a command tries.
    package var timeout: Duration { chosenTimeout ?? .seconds(5) }

    /// The nodes asked for: from the flag, from the environment, or the one that runs here.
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

    /// Connects for the time of `body`, which ends with one report; failures are told in the form asked for.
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

    /// Connects for the time of `body`, which prints as it goes.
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
        options.certificates = try certificates.read()
        options.token = try token.read()
        let client = EstoqueClient(nodes: try nodes(), actor: actor, options: options)
        return try await client.closing(after: body)
    }
}

extension EstoqueClient {
    /// What the client throws in `body` becomes the command's failure.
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

/// Addresses of nodes, with commas between.
package struct NodeList: Sendable {
    /// At least one, each once.
    package var addresses: [NodeAddress]

    /// Reads `HOST:PORT,HOST:PORT`.
    package init(_ text: String) throws { addresses = try Arguments.nodes(text) }
}

/// Who the journal says has asked, when nobody says otherwise.
package enum CommandLineActor {
    package static let fallback = Ledger.Actor(unchecked: "cli")

    /// The user's name, where it can stand in the journal.
    package static func current(
        _ environment: [String: String] = ProcessInfo.processInfo.environment
    ) -> Ledger.Actor {
        environment["USER"].flatMap { Ledger.Actor($0) } ?? fallback
    }
}
