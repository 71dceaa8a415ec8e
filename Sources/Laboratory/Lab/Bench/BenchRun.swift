import CLI
import CLIArguments
import CLIOutput
import LedgerClient
import ProcessSupport

/// A complete benchmark run, which starts a cluster if needed, stocks it, applies the load and audits the ledger.
struct BenchRun: Sendable {
    let plan: BenchPlan
    /// The addresses of a running cluster, or nil to start a local one.
    let addresses: [NodeAddress]?
    let localNodes: Int
    let directory: String?
    /// The client certificates for the running cluster.
    let certificates: ClientCertificates?
    /// Whether the local nodes use TLS.
    let isSecure: Bool

    func run() async throws -> BenchReport {
        guard let addresses else { return try await runLocally() }
        let probe = ClusterProbe(addresses, certificates: certificates)
        do {
            let report = try await Interruption.ending { try await measure(probe, local: nil) }
            await probe.close()
            return report
        } catch {
            await probe.close()
            throw (error as? EstoqueError).map(CommandFailure.init) ?? error
        }
    }

    private func runLocally() async throws -> BenchReport {
        try await Interruption.ending {
            log("starting \(localNodes) nodes")
            let cluster = try await LocalCluster.start(
                nodes: localNodes,
                directory: directory,
                isSecure: isSecure
            )
            do {
                let report = try await measure(cluster.probe, local: cluster)
                await cluster.stop(keepingFiles: !report.booksBalance)
                if !report.booksBalance {
                    Terminal.err("the nodes' logs and data are in \(cluster.directory.path)")
                }
                return report
            } catch is CancellationError {
                await cluster.stop()
                throw CancellationError()
            } catch {
                let dead = cluster.nodes.indices.filter { cluster.pid($0) == nil }
                await cluster.stop(keepingFiles: true)
                throw cluster.failure("\(error)", showing: dead)
            }
        }
    }

    private func measure(_ probe: ClusterProbe, local: LocalCluster?) async throws -> BenchReport {
        var options = ClientOptions()
        options.certificates = probe.certificates
        let client = EstoqueClient(
            nodes: probe.addresses,
            actor: LoadNames.actor,
            options: options
        )
        do {
            let report = try await measure(client, probe, local)
            await client.close()
            return report
        } catch {
            await client.close()
            throw error
        }
    }

    private func measure(
        _ client: EstoqueClient,
        _ probe: ClusterProbe,
        _ local: LocalCluster?
    ) async throws -> BenchReport {
        let run = BenchStock.newRun()
        let stock = BenchStock(plan, run: run)
        log("receiving stock: \(stock.levelCount) levels")
        try await BenchSetup(stock: stock, client: client).run()
        if plan.stores > 0 { log("connecting the agents of \(plan.stores) stores") }
        let stores = try await BenchStores.start(plan.stores, run: run, at: probe, client)
        let measured: BenchMeasurement
        do {
            let duration = DurationArgument(plan.duration)
            log("\(plan.mode.rawValue), \(plan.clients) clients, \(duration)")
            measured = try await BenchMeasurement.take(
                plan,
                stock: stock,
                probe: probe,
                local: local
            )
        } catch {
            await stores.stop()
            throw error
        }
        await stores.stop()
        log("auditing the ledger")
        let audit = await BenchAudit(stock: stock, client: client, probe: probe)
            .check(measured.tally)
        for problem in audit.problems { Terminal.err("audit: \(problem)") }
        if let refusal = measured.tally.firstRefusal { Terminal.err("first refusal: \(refusal)") }
        if let retry = measured.tally.firstRetry { Terminal.err("first retry: \(retry)") }
        return BenchReport(
            plan,
            measured,
            unknown: audit.unknown,
            booksBalance: audit.problems.isEmpty
        )
    }

    /// Prints a progress message, if standard error is a terminal.
    private func log(_ text: String) {
        if Terminal.errIsTerminal { Terminal.err("bench: \(text)") }
    }
}
