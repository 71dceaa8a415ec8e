import ArgumentParser
import CLI
import CLIOutput
import Ledger
import LedgerClient
import ProcessSupport
import SystemPackage
import Tabular

/// The `estoque replay` command, which uses real orders as a load and then audits the ledger.
struct ReplayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Replay the orders of the Online Retail data set on a temporary local cluster.",
        discussion: """
            Starts three nodes on this machine, receives enough stock for the file's orders, and replays the file \
            (doi.org/10.24432/C5BW33) through a Session. Each invoice is one atomic reservation of all its lines, \
            which is then confirmed and fulfilled. Cancellations become returns, and other negative lines become \
            adjustments. At the end, all nodes must have the same state, with nothing left reserved. --totals writes \
            the final stock of each item at each location, so that you can compare it with another program's sums, as \
            'Benchmarks/run online-retail' does.

            Example: estoque replay online-retail.csv.xz --totals totals.csv --output json
            """
    )

    @Argument(
        help: "The CSV file, which may be compressed with gzip or xz.",
        completion: .file(extensions: ["csv", "xz", "gz"])
    )
    var file: String

    @Option(name: .long, help: "The number of nodes to start.")
    var local = 3

    @Option(name: .long, help: "The number of invoices in flight at once.")
    var invoicesAtOnce = 1_000

    @Option(
        name: .long,
        help: "Write sku, location, on_hand and reserved of each level to this file."
    )
    var totals: String?

    @Option(name: .long, help: "The output format: table or json.")
    var output: OutputFormat = .table

    @OptionGroup var text: EncodingOption

    func validate() throws {
        try BenchPlan.check(local, "--local", BenchPlan.Bounds.nodes)
        try BenchPlan.check(invoicesAtOnce, "--invoices-at-once", 1...5_000)
        guard file != "-" else {
            throw ValidationError(
                "the input is read more than once, so it must be a file and not standard input"
            )
        }
    }

    func run() async throws {
        let file = RetailFile(path: file, encoding: text.encoding)
        let (local, count, totals) = (local, invoicesAtOnce, totals)
        let report = try await Interruption.ending {
            let cluster = try await LocalCluster.start(nodes: local)
            do {
                let report = try await Self.replay(
                    file,
                    on: cluster,
                    invoicesAtOnce: count,
                    totals: totals
                )
                await cluster.stop()
                return report
            } catch {
                await cluster.stop()
                throw (error as? EstoqueError).map(CommandFailure.init)
                    ?? (error as? ByteSourceError).map { CommandFailure($0.description) }
                    ?? (error as? FileError).map { CommandFailure($0.description) } ?? error
            }
        }
        for problem in report.problems { Terminal.err("audit: \(problem)") }
        Report(json: report.json, tables: report.tables, notes: report.notes).print(as: output)
        guard report.problems.isEmpty else {
            throw CommandFailure("the books do not balance")
        }
    }

    private static func replay(
        _ file: RetailFile,
        on cluster: LocalCluster,
        invoicesAtOnce: Int,
        totals: String?
    ) async throws -> ReplayReport {
        let client = cluster.client()
        do {
            let run = ReplayRun(
                session: client.session,
                file: file,
                invoicesAtOnce: invoicesAtOnce
            )
            let start = ContinuousClock.now
            let skus = try await run.prepare()
            let played = ContinuousClock.now
            let timeBefore = cluster.processorTime()
            let (tally, linesRead, refused) = try await run.play { tally in
                guard Terminal.errIsTerminal else { return }
                Terminal.rewriteLine("\(tally.orders) orders, \(tally.lines) lines")
            }
            let elapsed = ContinuousClock.now - played
            if Terminal.errIsTerminal { Terminal.rewriteLine("") }
            let serverTime = cluster.processorTime() - timeBefore
            let audit = ReplayAudit(client: client, probe: cluster.probe)
            let (levels, problems) = try await audit.check(skus, tally, totals: totals)
            await client.close()
            return ReplayReport(
                tally: tally,
                linesRead: linesRead,
                refused: refused,
                setup: played - start,
                elapsed: elapsed,
                serverTime: serverTime,
                levels: levels,
                problems: problems
            )
        } catch {
            await client.close()
            throw error
        }
    }
}
