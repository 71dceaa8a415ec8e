import ArgumentParser
import ProcessSupport
import Server

struct StoreRun: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run",
        abstract:
            "Run a store's agent, which serves its tills, until it receives SIGINT or SIGTERM.",
        discussion: """
            Tills call the agent through the same gRPC services as the cluster has, or through a small HTTP API. \
            Staff can open a till page at the HTTP address. The agent sells the store's allotments whether or not it \
            can reach the cluster, and the cluster books each sale exactly once.

            Example: estoque store run --location store-7 --data /var/lib/estoque-store --node \
            10.0.0.1:7011,10.0.0.2:7011,10.0.0.3:7011

            With --certificates, the ports that other machines can reach use TLS too. Loopback ports stay plaintext.

            Once the cluster enforces roles, a till must present a token or a certificate, and may do what 'estoque \
            access' has granted it for this location. The agent itself needs the role store for this location, \
            which --code gives it.
            """
    )

    @OptionGroup var options: StoreOptions

    @Flag(help: ArgumentHelp("Exit when standard input is closed.", visibility: .hidden))
    var exitWithParent = false

    func validate() throws { _ = try options.resolve() }

    func run() async throws {
        if exitWithParent { ParentWatch.begin() }
        try await StoreProcess(options.resolveWithCode()).run()
    }
}
