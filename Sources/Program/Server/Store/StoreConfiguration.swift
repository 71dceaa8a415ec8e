import AgentCore
import ArgumentParser
import CLIArguments
import HTTPCommon
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import RaftTransport
import SecureWire

/// The validated settings of a store's agent.
package struct StoreConfiguration {
    var location: LocationID
    var data: String
    var nodes: [NodeAddress]
    var rpc: PeerAddress
    var http: PeerAddress
    var settings: AgentSettings
    var takesOver: Bool
    /// The value of `--access`, or nil if the agent enforces roles when its cluster does.
    var access: AccessMode?
    var acceptedHosts: AcceptedHosts
    /// The TLS configuration for the link to the cluster and for tills on other machines, or nil for plaintext.
    var wire: SecureWire?
    /// The bearer token with which the agent identifies itself to the cluster, if any.
    var token: BearerToken?
    var log: LogSettings
}

/// The flags of a store's agent.
package struct StoreOptions: ParsableArguments {
    /// The values of `--policy`, which decides about a sale beyond the allotment while the store is offline.
    enum Policy: String, ExpressibleByArgument, CaseIterable {
        case block
        case overdraw
    }

    @Option(help: "The store's location.")
    var location: LocationID

    @Option(help: "The directory for the agent's database. It is created if it doesn't exist.")
    var data: String

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp(
            "A node's gRPC address. For several, separate them with commas or repeat the option.",
            valueName: "host:port"
        ),
        transform: NodeList.init
    )
    var node: [NodeList]

    @Option(
        help: ArgumentHelp(
            """
            The address on which to serve tills by gRPC. For tills on other machines, use this machine's address in \
            the shop's network.
            """,
            valueName: "host:port"
        )
    )
    var rpcAddress = "127.0.0.1:7070"

    @Option(
        help: ArgumentHelp(
            "The address on which to serve tills by HTTP, and the till page.",
            valueName: "host:port"
        )
    )
    var httpAddress = "127.0.0.1:8090"

    @Option(
        help: """
            What to do with a sale beyond the allotment while offline: refuse it (block), or accept and flag it \
            (overdraw).
            """
    )
    var policy: Policy = .block

    @Option(
        help: ArgumentHelp(
            """
            Keep small allotments instead of the whole shelf: when an item's allotment falls to LOW units, request \
            enough to reach HIGH. These are minimums: for items that sell, the agent uses 2 and 8 hours of sales.
            """,
            valueName: "low/high"
        )
    )
    var onShortage: String?

    @Option(
        name: .customLong("patience"),
        help: "How long to wait for an answer before the cluster counts as unreachable, 1s to 60s."
    )
    var callTimeout = DurationArgument(.seconds(10))

    @Option(
        help: """
            open: anyone who can reach a port may sell. roles: callers may do only what 'estoque access' has granted \
            (default: as the cluster does). Beyond loopback, an agent needs either --certificates with --access \
            roles, or --access open.
            """
    )
    var access: AccessMode?

    @Option(
        help: """
            The host names at which browsers reach this agent while it has no roles, such as till.example. IP \
            addresses, localhost and the name in --http-address always work.
            """
    )
    var hostNames: String?

    @Option(
        help: """
            The one-time code from the back office's "Connect a till". The agent exchanges it for its role, and keeps \
            its credentials in --data, so later starts work with or without the code.
            """,
        transform: { text in
            guard let code = TillCode(text) else {
                throw ValidationError("it is incomplete; copy the whole command again")
            }
            return code
        }
    )
    var code: TillCode?

    @OptionGroup var certificates: CertificateOptions

    @OptionGroup var token: TokenOptions

    @Flag(
        help:
            "If this database is new, take over the store from another agent. The other agent is then fenced."
    )
    var takeOver = false

    @Option(help: "trace, debug, info, notice, warning, error or critical.")
    var logLevel = "notice"

    @Option(help: "text or json.")
    var logFormat = "text"

    /// Validates the flags and returns the agent's configuration.
    ///
    /// Each error names the flag that is wrong.
    package func resolve() throws -> StoreConfiguration {
        var nodes: [NodeAddress] = []
        for address in node.flatMap(\.addresses) where !nodes.contains(address) {
            nodes.append(address)
        }
        guard (1...Self.nodesMax).contains(nodes.count) else {
            throw ValidationError("--node must name 1 to \(Self.nodesMax) nodes")
        }
        guard !data.isEmpty else { throw ValidationError("--data must not be empty") }
        let log = try LogSettings(level: logLevel, format: logFormat)
        guard (Self.callTimeoutMin...Self.callTimeoutMax).contains(callTimeout.duration) else {
            throw ValidationError("--patience must be between 1s and 60s")
        }
        let rpc = try NodeConfiguration.address(rpcAddress, "--rpc-address")
        let http = try NodeConfiguration.address(httpAddress, "--http-address")
        guard rpc != http || rpc.port == 0 else {
            throw ValidationError("--rpc-address and --http-address must not be the same")
        }
        var settings = AgentSettings()
        settings.policy = policy == .block ? .block : .overdraw
        settings.callTimeout = Milliseconds(UInt64(callTimeout.duration / Duration.milliseconds(1)))
        settings.watermarks = try onShortage.map(Self.watermarks)
        let saved = TillCredentials(directory: data)
        let wire = try certificates.read(saved: saved.certificates)?.wire
        try AccessMode.check(
            access,
            hasTLS: wire != nil,
            exposed: [rpc, http].filter { !LoopbackHost.isLoopback($0.host) }.map(\.description)
        )
        return StoreConfiguration(
            location: location,
            data: data,
            nodes: nodes,
            rpc: rpc,
            http: http,
            settings: settings,
            takesOver: takeOver,
            access: access,
            acceptedHosts: try AcceptedHosts(flag: hostNames, own: [http.host]),
            wire: wire,
            token: try token.read(saved: saved.tokenFile),
            log: log
        )
    }

    /// Exchanges the one-time code, if there is one, and returns the configuration with the credentials that it gave.
    package func resolveWithCode() async throws -> StoreConfiguration {
        if let code {
            do {
                try await TillCredentials(directory: data).redeem(code, for: resolve())
            } catch let failure as CommandFailure {
                throw failure
            } catch {
                throw CommandFailure("the till can't connect: \(error)")
            }
        }
        return try resolve()
    }

    private static let nodesMax = 16
    private static let callTimeoutMin = Duration.seconds(1)
    private static let callTimeoutMax = Duration.seconds(60)

    private static func watermarks(_ onShortage: String) throws -> AllotmentWatermarks {
        let parts = onShortage.split(separator: "/", omittingEmptySubsequences: false)
        let max = AllotmentWatermarks().highMax
        guard parts.count == 2, let low = Quantity(parts[0]), let high = Quantity(parts[1]),
            low >= 0, low < high, high <= max
        else {
            throw ValidationError(
                "--on-shortage '\(Printable.text(onShortage))' must be LOW/HIGH, such as 2/8: "
                    + "0 ≤ LOW < HIGH ≤ \(max)"
            )
        }
        return AllotmentWatermarks(lowMin: low, highMin: high)
    }

    package init() {}
}
