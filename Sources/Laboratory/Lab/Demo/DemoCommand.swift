import ArgumentParser
import CLIArguments

/// The `estoque demo` command.
struct DemoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "demo",
        abstract:
            "Run a local cluster with shops that keep selling through a store outage and a leader crash.",
        discussion: """
            Starts real node processes on this machine, with a small catalogue and five weeks of history for the back \
            office, and lets four stores and a web shop sell at the same time. Customers reserve, buy, cancel, abandon \
            their carts, and order more than is in stock. HTTP clients read availability from the followers, and the \
            demo shows each follower's staleness bound.

            Two of the stores sell through an agent ('estoque store run'). One of them is disconnected from all nodes \
            for a third of the time, and keeps selling from its allotment. When it reconnects, it sends its sales to \
            the cluster.

            Halfway through, the leader is killed with SIGKILL, and later restarted. At the end the demo audits the \
            ledger: every retried request gets its original answer; every fact of an agent is booked once, without a \
            conflict; every stock level matches the shops' records; nothing is oversold; and all nodes have the same \
            digest. The exit code is 0 only if the audit passes.

            Without --duration, the store is disconnected after 7 seconds for 15 seconds, and the leader is killed \
            after 10 seconds. The shops then keep selling slowly until Ctrl-C, so that you can explore with a \
            browser, curl and the other commands.

            Examples:
              estoque demo --duration 20s
              estoque demo --nodes 5
            """
    )

    @Option(
        name: .long,
        help: "How long the shops stay open, such as 20s or 2m (default: until Ctrl-C)."
    )
    var duration: DurationArgument?

    @Option(name: .long, help: "The number of nodes, from 1 to 5.")
    var nodes = 3

    @Option(
        name: .long,
        help: "The directory for the nodes' files (default: a temporary directory)."
    )
    var data: String?

    @Flag(
        name: .long,
        help: "Use TLS and access control. The demo prints the credentials to connect with."
    )
    var secure = false

    private static let shortest = Duration.seconds(2)
    private static let longest = Duration.seconds(86_400)

    func validate() throws {
        try BenchPlan.check(nodes, "--nodes", BenchPlan.Bounds.nodes)
        if let duration, !(Self.shortest...Self.longest).contains(duration.duration) {
            throw ValidationError("--duration must be between 2s and 24h")
        }
    }

    func run() async throws {
        try await DemoRun(
            nodes: nodes,
            duration: duration?.duration,
            directory: data,
            isSecure: secure
        ).run()
    }
}
