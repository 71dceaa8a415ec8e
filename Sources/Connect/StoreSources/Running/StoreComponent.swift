import AgentCore
package import ConnectSupport
import Foundation
package import HTTPSupport
import Ledger
import LedgerClient
package import Logging
import NIOCore
import NIOHTTP1
import ProcessSupport
import SQLiteSupport
import ServiceLifecycle
import StoreAgent
import Synchronization

/// One store in the connector: an agent without tills, and the loop that feeds it from the store's database.
package final class StoreComponent: Component {
    package let name: String
    private let settings: SourceSettings
    private let directory: LockedAgentDirectory
    private let cluster: GRPCClusterConnection
    private let client: EstoqueClient
    private let destination: AgentDestination
    private let inbox: DebeziumInbox
    /// The inboxes of the section's other locations, which get the same events.
    private let otherInboxes = Mutex<[DebeziumInbox]>([])
    private let logger: Logger
    private let problem = Mutex<String?>(AgentUnavailability.notReady.problem)

    /// The largest body from Debezium, which holds a full batch of wide rows with their schemas.
    private static let bodyBytesMax = 16 << 20

    package static func all(_ stores: [SourceSettings], logger: Logger) throws -> [StoreComponent] {
        let all = try stores.map { try StoreComponent($0, logger: logger) }
        for one in all {
            let others = all.filter { $0 !== one && $0.settings.section == one.settings.section }
            one.otherInboxes.withLock { $0 = others.map(\.inbox) }
        }
        return all
    }

    private init(_ settings: SourceSettings, logger: Logger) throws {
        name = settings.name
        self.settings = settings
        var logger = logger
        logger[metadataKey: "location"] = "\(settings.location)"
        self.logger = logger
        let actor = Ledger.Actor(unchecked: settings.location.text)
        var link = settings.cluster
        link.options.spreadBy = settings.location.text
        // With more, calls on a slow link would time out behind the change feed.
        link.options.aheadBytesMax = 32 << 10
        let binding = LedgerBinding(in: settings.directory)
        cluster = GRPCClusterConnection(at: settings.location, binding: binding) { [link] in
            var options = link.options
            options.usesFirstSKUs = true
            return EstoqueClient(nodes: link.nodes, actor: actor, options: options)
        }
        client = link.client(actor: actor)
        do {
            try FileManager.default.createDirectory(
                atPath: settings.directory,
                withIntermediateDirectories: true
            )
            directory = try AgentDirectory(settings.directory).take()
            let rows = try directory.open(settings.location)
            if try rows.head().cluster == nil { binding.reset() }
            let agent = try AgentService(
                rows: rows,
                codec: ProtobufFactCodec(),
                cluster: cluster,
                settings: .forSource
            )
            destination = AgentDestination(settings, agent: agent, client: client, logger: logger)
        } catch {
            throw CommandFailure("\(settings.name) can't start: \(error)")
        }
        inbox = DebeziumInbox(settings, destination: destination)
    }

    package func run() async throws {
        try await cancelWhenGracefulShutdown { [self] in
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await self.destination.agent.serve() }
                group.addTask {
                    var loop = SourceLoop(self.settings, destination: self.destination)
                    await loop.run(reporting: self.report)
                }
                try await group.next()
                group.cancelAll()
            }
        }
        await cluster.close()
        await client.close()
        directory.release()
    }

    private func report(_ problem: String?) {
        let before = self.problem.withLock { current in
            defer { current = problem }
            return current
        }
        guard problem != before else { return }
        if let problem {
            logger.warning(
                "the store has a problem",
                metadata: ["problem": "\(Printable.text(problem))"]
            )
        } else {
            logger.notice("the store's source is being read")
        }
    }

    /// The problem if Debezium has stopped, which the reader can't tell from a quiet store.
    private var silence: String? {
        get async {
            let patience = max(settings.refresh, .seconds(15))
            guard settings.usesDebezium, await inbox.lastHeard + patience < .now else { return nil }
            return
                "Debezium sends nothing: check that it runs, and that heartbeat.interval.ms is set"
        }
    }

    package func status() async -> ComponentStatus {
        guard let agent = try? await destination.agent.status() else {
            return ComponentStatus(problem: "the store's agent has stopped", metrics: [])
        }
        let (counts, health) = destination.state.withLock { ($0.counts, $0.health) }
        let failure = problem.withLock { $0 } ?? agent.linkProblem
        let problems =
            [failure, await silence].compactMap(\.self) + health.problems(at: settings.location)
        func metric(_ name: String, _ help: String, _ value: some BinaryInteger) -> Metric {
            Metric("store_\(name)", help, ["location": settings.location.text], Double(value))
        }
        return ComponentStatus(
            problem: problems.isEmpty ? nil : problems.joined(separator: "; "),
            metrics: [
                metric(
                    "rows_total",
                    "New movements and changed balances that were read.",
                    counts.rows
                ),
                metric("quarantined_rows_total", "Rows that made no sense.", counts.quarantined),
                metric(
                    "open_quarantined_rows",
                    "Quarantined rows that have been neither booked nor dismissed.",
                    health.quarantinedRows
                ),
                metric(
                    "differing_items",
                    "Items whose balance in the store its movements don't explain.",
                    health.comparison.differing.count
                ),
                metric(
                    "corrected_items_total",
                    "Corrections of the ledger to the store's balance.",
                    counts.corrected
                ),
                metric("silent_tables", "Tables that get no events.", health.silentTables.count),
                metric("halted", "1 if the store waits for a recount.", health.isHalted ? 1 : 0),
                metric(
                    "waiting_facts",
                    "Facts that the ledger has not acknowledged yet.",
                    agent.head.outboxDepth
                ),
                metric(
                    "connected",
                    "1 if the store's agent reaches the cluster.",
                    agent.isCutOff ? 0 : 1
                ),
            ]
        )
    }

    /// Accepts Debezium's events at `/debezium/STORE/SECRET`.
    package func respond(to request: HTTPRequest, path: [String]) async throws -> HTTPResponse? {
        guard let secret = settings.debeziumSecret,
            path.starts(with: ["debezium", settings.location.text])
        else {
            return nil
        }
        guard path.count == 3, Self.isSame(path[2], secret) else {
            return .text(
                403,
                "The path must end in the secret from the store's debeziumSecretFile."
            )
        }
        guard request.method == .POST else {
            return .text(405, "Debezium's events are sent with POST.")
        }
        var body = Data()
        while let chunk = try await request.nextBodyChunk() {
            body.append(contentsOf: chunk.readableBytesView)
            guard body.count <= Self.bodyBytesMax else {
                return .text(
                    413,
                    "The body exceeds 16 MiB: lower debezium.sink.http.batch.max-size."
                )
            }
        }
        do {
            guard try await inbox.receive(body, sharedWith: otherInboxes.withLock({ $0 })) else {
                return .text(400, "The body is not JSON: set debezium.format.value=json.")
            }
        } catch {
            return .text(503, "The events can't be stored: \(error).")
        }
        return HTTPResponse(status: 204)
    }

    /// Compares in a time that doesn't depend on where the texts differ.
    private static func isSame(_ given: String, _ secret: String) -> Bool {
        given.utf8.count == secret.utf8.count
            && zip(given.utf8, secret.utf8).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
    }
}

extension AgentStatus {
    /// The reason why facts don't reach the ledger, or nil if they do or no call has failed yet.
    var linkProblem: String? {
        guard isCutOff else { return nil }
        switch registrationRefusal {
        case .storeTaken?:
            return """
                another agent runs this store. Stop it, and run: estoque store takeover \(head.location) --instance \
                \(head.instance)
                """
        case .locationNotFound?:
            return "the ledger has no location \(head.location): create it first"
        default: return callFailure.map { "the cluster can't be reached: \($0)" }
        }
    }
}
