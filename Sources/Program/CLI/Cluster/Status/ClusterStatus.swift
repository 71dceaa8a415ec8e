import ArgumentParser
import CLIArguments
import CLIOutput
import LedgerClient

struct ClusterStatus: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract:
            "Show each member's role, term, position, lag, staleness and connection, and any change in progress.",
        discussion: """
            The command queries every node given with --node about itself, and the leader (through any of them) about \
            the other members. Term and staleness are known only to the node itself, so they are missing for nodes \
            that are not in --node. Below the table are the cluster id, which a new node needs to join, and any \
            membership change in progress. The JSON output has all details. The exit code is 69 if no node answers.

            Example: estoque cluster status --node 10.0.0.1:7011,10.0.0.2:7011,10.0.0.3:7011
            """
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let clusterReports = try await connection.withClusterAdmin { admin in
            let clusterReports = await admin.clusterReports()
            guard !clusterReports.reports.isEmpty else { throw clusterReports.silence }
            return clusterReports
        }
        let view = ClusterView(clusterReports)
        Report(json: view.json, tables: [view.table], notes: view.notes)
            .print(as: connection.output)
    }
}

extension ConnectionOptions {
    /// Runs `body` with a `ClientClusterAdmin` that is connected to the nodes in `--node`.
    func withClusterAdmin<Value>(
        _ body: (ClientClusterAdmin) async throws -> Value
    ) async throws -> Value {
        let addresses = try nodes()
        // Keep status queries short: an admin of a failing cluster shouldn't have to wait for dead nodes.
        let timeout = min(timeout, .seconds(2))
        return try await withClient { client in
            try await body(
                ClientClusterAdmin(client: client, addresses: addresses, timeout: timeout)
            )
        }
    }
}
