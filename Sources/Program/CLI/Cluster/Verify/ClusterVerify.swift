import ArgumentParser
import CLIArguments
import CLIOutput
import LedgerAPI
import LedgerClient
import ProcessSupport

struct ClusterVerify: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Check each node's whole ledger, and that all nodes have the same state.",
        discussion: """
            Every node given with --node checks its own database against the ledger's invariants: each stock figure \
            equals the sum of its journal movements, each reservation is covered, nothing was returned twice, and so \
            on. Then the nodes' digests are compared at one log position. Each violation is listed with its node, its \
            invariant and the affected record. A big ledger takes minutes, and the nodes keep serving meanwhile. A \
            node that does not respond within --timeout is reported and skipped.

            Exit codes: 0 all checks passed, 1 a check failed or access was denied, 69 a node did not answer or knows \
            no leader.

            Example: estoque cluster verify --node 10.0.0.1:7011,10.0.0.2:7011,10.0.0.3:7011
            """
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let nodes = try connection.nodes()
        let check = ClusterCheck(
            nodes: nodes,
            certificates: try connection.readCertificates(),
            token: try connection.readToken(),
            timeout: connection.timeout
        )
        let result = await check.run { node, progress in
            guard Terminal.errIsTerminal else { return }
            let percent = progress.total > 0 ? progress.done * 100 / progress.total : 0
            Terminal.rewriteLine("\(node): \(progress.phase), \(percent) %")
        }
        if Terminal.errIsTerminal { Terminal.rewriteLine("") }
        Report(json: result.json, tables: result.tables, notes: result.notes)
            .print(as: connection.output)
        if let failure = result.failure { throw failure }
    }
}
