import AgentCore
import CLI
import Foundation
import Ledger
import LedgerClient
import ProcessSupport
import Server
import StoreAgent

/// The store agents that run in this process during a benchmark, each with its own database, thread and connection.
final class BenchStores: Sendable {
    private typealias Service = AgentService<ProtobufFactCodec>

    private struct Store: Sendable {
        let agent: Service
        let cluster: GRPCClusterConnection
        let directory: LockedAgentDirectory
        let work: Task<Void, Never>
    }

    private let stores: [Store]
    private let files: URL

    /// The number of agents that start at once, which is limited because each downloads the catalogue first.
    private static let startedTogether = 20
    private static let startTimeout = Duration.seconds(300)

    private init(_ stores: [Store], _ files: URL) {
        self.stores = stores
        self.files = files
    }

    /// Starts `count` agents, and waits until all are connected.
    static func start(
        _ count: Int,
        run: String,
        at probe: ClusterProbe,
        _ client: EstoqueClient
    ) async throws -> BenchStores {
        let locations = (0..<count).map { LocationID(unchecked: "bench-\(run)-store-\($0)") }
        for chunk in locations.chunks(of: 500) {
            let commands = chunk.map { location in
                Command.upsertLocation(UpsertLocation(id: location, name: location.text))
            }
            for result in try await client.batch(commands.map { Request(client, $0) }) {
                _ = try result.get()
            }
        }
        _ = FileLimit.raise()
        let files = FileManager.default.temporaryDirectory.appending(path: "estoque-stores-\(run)")
        let deadline = ContinuousClock.now + startTimeout
        var stores: [Store] = []
        do {
            for chunk in locations.chunks(of: startedTogether) {
                let new = try chunk.map { try start($0, in: files, probe) }
                stores += new
                for store in new { try await wait(for: store, until: deadline) }
            }
        } catch {
            await BenchStores(stores, files).stop()
            throw error
        }
        return BenchStores(stores, files)
    }

    private static func start(
        _ location: LocationID,
        in files: URL,
        _ probe: ClusterProbe
    ) throws -> Store {
        let directory = try AgentDirectory(files.appending(path: location.text).path).take()
        let (nodes, certificates) = (probe.addresses, probe.certificates)
        let cluster = GRPCClusterConnection(at: location) {
            var options = ClientOptions()
            options.spreadBy = location.text
            options.usesFirstSKUs = true
            options.certificates = certificates
            return EstoqueClient(nodes: nodes, actor: LoadNames.actor, options: options)
        }
        let agent = try Service(
            rows: directory.open(location),
            codec: ProtobufFactCodec(),
            cluster: cluster,
            settings: AgentSettings()
        )
        let work = Task {
            async let _ = StoreProfilePoller(cluster: cluster, agent: agent).run()
            do {
                try await agent.serve()
            } catch {
                Terminal.err("the agent of \(location) stopped: \(error)")
            }
        }
        return Store(agent: agent, cluster: cluster, directory: directory, work: work)
    }

    private static func wait(
        for store: Store,
        until deadline: ContinuousClock.Instant
    ) async throws {
        while true {
            let status = try await store.agent.status()
            if !status.isCutOff, !status.isSyncing, status.head.mirror != nil,
                status.head.outboxDepth == 0
            {
                return
            }
            guard ContinuousClock.now < deadline else {
                throw CommandFailure(
                    "timed out waiting for the agent of \(store.agent.location) to connect and sync"
                )
            }
            try await Task.sleep(for: .milliseconds(20))
        }
    }

    /// Makes each store receive one unit of an item, and returns when the ledger has all those facts.
    func receiveOneUnit(of sku: SKU) async throws {
        for store in stores {
            let line = StockLine(sku: sku, location: store.agent.location, quantity: 1)
            let request = TillRequest(id: .mint(), command: .receive(Receive(lines: [line])))
            guard case .done = try await store.agent.submit(request) else {
                throw CommandFailure(
                    "the agent of \(store.agent.location) did not accept a delivery"
                )
            }
        }
        let deadline = ContinuousClock.now + Self.startTimeout
        for store in stores { try await Self.wait(for: store, until: deadline) }
    }

    /// Stops the agents, and deletes their files.
    func stop() async {
        for store in stores { store.agent.stop() }
        for store in stores {
            await store.work.value
            await store.cluster.close()
            store.directory.release()
        }
        try? FileManager.default.removeItem(at: files)
    }
}

extension Request {
    fileprivate init(_ client: EstoqueClient, _ command: Command) {
        self.init(id: .mint(), actor: client.actor, command: command)
    }
}
