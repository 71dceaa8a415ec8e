import ArgumentParser
import CLI
import CLIArguments
import Foundation
import Ledger
import LedgerClient
import ProcessSupport

/// Runs the agents of many stores, for a script that measures the nodes meanwhile.
struct AgentsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "agents",
        abstract:
            "Run the agents of many stores in this process, until standard input is closed.",
        discussion: """
            Prints 'connected' once all agents are connected. For each line of standard input, every store receives \
            one unit of an item, and 'told' is printed once the ledger has all those facts.

            Example: estoque-lab agents --stores 1000 --node 127.0.0.1:7011,127.0.0.1:7012,127.0.0.1:7013
            """
    )

    @Option(name: .long, help: "The number of stores, from 1 to 10000.")
    var stores: Int

    @Option(name: .long, help: "The nodes' gRPC addresses, as HOST:PORT,…")
    var node: String

    @OptionGroup var certificates: CertificateOptions

    func validate() throws { try BenchPlan.check(stores, "--stores", 1...10_000) }

    func run() async throws {
        var options = ClientOptions()
        options.certificates = try certificates.read()
        let probe = ClusterProbe(
            try BenchCommand.addresses(node),
            certificates: options.certificates
        )
        let client = EstoqueClient(nodes: probe.addresses, actor: LoadNames.actor, options: options)
        let run = BenchStock.newRun()
        let sku = SKU(unchecked: "bench-\(run)-told")
        _ = try await client.send(
            .upsertItem(UpsertItem(sku: sku, title: "Told", price: 1, currency: "EUR")),
            id: .mint()
        )
        let chain = try await BenchStores.start(stores, run: run, at: probe, client)
        var failure: (any Error)?
        do {
            Terminal.out("connected")
            for await _ in Self.lines {
                try await chain.receiveOneUnit(of: sku)
                Terminal.out("told")
            }
        } catch {
            failure = error
        }
        await chain.stop()
        await client.close()
        await probe.close()
        if let failure { throw failure }
    }

    /// The lines of standard input, read on a separate thread so that the agents keep the cooperative pool.
    private static var lines: AsyncStream<String> {
        AsyncStream { lines in
            Thread.detachNewThread {
                while let line = readLine() { lines.yield(line) }
                lines.finish()
            }
        }
    }
}
