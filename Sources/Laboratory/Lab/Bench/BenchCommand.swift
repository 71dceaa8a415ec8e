import ArgumentParser
import CLIArguments
import LedgerClient
import ProcessSupport

/// The load generator.
struct BenchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bench",
        abstract: "Measure a cluster's reservation throughput and latency.",
        discussion: """
            Each client reserves one unit with a new request id, waits for the answer, and repeats (a closed loop). \
            By default, three nodes are started on this machine and stopped afterwards. Use --node to measure a \
            running cluster instead.

            Modes:
              unary    one call for each reservation, as a till sends it
              session  clients share streams, and concurrent requests are sent together
              batch    --batch reservations in each call, as an import sends them

            After one second of warm-up, the benchmark measures for --duration. Then it audits the ledger: it must \
            hold exactly the acknowledged reservations, no level may have more reserved than on hand, and all nodes \
            must have the same digest. The exit code is 0 only if the audit passes.

            Examples:
              estoque bench
              estoque bench --mode session --clients 256 --duration 10s
              estoque bench --clients 500 --connections 500 --rate 2000
              estoque bench --mode batch --batch 64 --clients 4 --hot --output json
              estoque bench --node 10.0.0.1:7011,10.0.0.2:7011,10.0.0.3:7011

            In a running cluster, the benchmark leaves items named bench-… behind. Their holds expire after ten \
            minutes.
            """
    )

    @Option(name: .long, help: "Start this many nodes on this machine (default: 3).")
    var local: Int?

    @Option(name: .long, help: "Measure a running cluster at these gRPC addresses, as HOST:PORT,…")
    var node: String?

    @OptionGroup var certificates: CertificateOptions

    @Flag(name: .long, help: "Use TLS for the local nodes, with generated certificates.")
    var secure = false

    @Option(
        name: .long,
        help: "The directory for the local nodes' files (default: a temporary directory)."
    )
    var data: String?

    @Option(name: .long, help: "How reservations are sent: unary, session or batch.")
    var mode = BenchMode.unary

    @Option(
        name: .long,
        help: "The number of concurrent clients (default: 64, or 4 with --mode batch)."
    )
    var clients: Int?

    @Option(
        name: .long,
        help: "The number of reservations in each call of --mode batch (default: 64)."
    )
    var batch: Int?

    @Flag(name: .long, help: "Make all clients reserve the same SKU at the same location.")
    var hot = false

    @Option(name: .long, help: "The number of SKUs.")
    var skus = 1_000

    @Option(name: .long, help: "The number of locations, each of which stocks all SKUs.")
    var locations = 10

    @Option(
        name: .long,
        help: "The maximum reservations per second for all clients together (default: no limit)."
    )
    var rate: Int?

    @Option(
        name: .long,
        help: """
            The number of idle store agents to keep connected. Each downloads the catalogue first, so keep --skus \
            small.
            """
    )
    var stores = 0

    @Option(name: .long, help: "How long to measure, such as 500ms, 5s or 2m.")
    var duration = DurationArgument(.seconds(5))

    @Option(
        name: .long,
        help: """
            The number of HTTP/2 connections to the leader, or to each node with --spread (default: one per 1000 \
            clients).
            """
    )
    var connections: Int?

    @Flag(name: .long, help: "Send to all nodes in turn, so that followers forward to the leader.")
    var spread = false

    @Option(name: .long, help: "The output format: table or json.")
    var output = BenchOutput.table

    /// Builds the benchmark's plan from the flags, and throws if they are invalid.
    func plan() throws -> BenchPlan {
        var plan = BenchPlan()
        plan.mode = mode
        plan.clients = clients ?? (mode == .batch ? 4 : 64)
        if let batch {
            guard mode == .batch else {
                throw ValidationError("--batch requires --mode batch")
            }
            plan.batch = batch
        } else if mode == .batch {
            plan.batch = 64
        }
        plan.isHot = hot
        plan.skus = skus
        plan.locations = locations
        plan.stores = stores
        plan.duration = duration.duration
        plan.rate = rate
        // A single connection costs the nodes least, as long as it allows a stream for every client.
        let callsPerConnection = 1_000
        plan.connections =
            connections ?? (max(1, plan.clients) + callsPerConnection - 1) / callsPerConnection
        plan.isSpread = spread
        try plan.validate()
        return plan
    }

    func validate() throws {
        _ = try plan()
        _ = try addresses()
        if let local {
            guard node == nil else {
                throw ValidationError("use either --local or --node, not both")
            }
            try BenchPlan.check(local, "--local", BenchPlan.Bounds.nodes)
        }
        guard !secure || node == nil else {
            throw ValidationError(
                "--secure applies only to local nodes, and cannot be used with --node"
            )
        }
        guard data == nil || node == nil else {
            throw ValidationError(
                "--data applies only to local nodes, and cannot be used with --node"
            )
        }
    }

    private func addresses() throws -> [NodeAddress]? { try node.map(Self.addresses) }

    static func addresses(_ list: String) throws -> [NodeAddress] {
        try list.split(separator: ",", omittingEmptySubsequences: false).map { text in
            guard let address = NodeAddress(String(text)) else {
                throw ValidationError("--node: '\(text)' must be HOST:PORT")
            }
            return address
        }
    }

    func run() async throws {
        let bench = BenchRun(
            plan: try plan(),
            addresses: try addresses(),
            localNodes: local ?? 3,
            directory: data,
            certificates: node == nil ? nil : try certificates.read(),
            isSecure: secure
        )
        let report = try await bench.run()
        switch output {
        case .json: Terminal.out(try report.json())
        case .table: Terminal.out(report.table)
        }
        guard report.booksBalance else {
            throw CommandFailure("the books do not balance")
        }
    }
}

/// The output format of the benchmark's report.
enum BenchOutput: String, CaseIterable, ExpressibleByArgument, Sendable {
    case table
    case json
}
