import CLI
import Foundation
import FreePorts
import Ledger
import LedgerClient
import ProcessSupport
import Server

/// A store whose agent runs as a child process, and reaches the nodes through a `Relay` that the demo can cut.
final class DemoStore: Sendable {
    let location: LocationID
    /// The address of the agent's HTTP API for tills.
    let http: NodeAddress
    let relay: Relay
    let salesLog = StoreSalesLog()
    /// The path of the agent's log file.
    let log: String
    private let agent: ChildProcess

    private static let stopTimeout = Duration.seconds(5)
    private static let startTimeout = Duration.seconds(30)
    /// The agent's timeout for calls to the cluster, which is short so that a viewer soon sees it go offline.
    private static let timeout = "2s"

    private init(
        at location: LocationID,
        _ http: NodeAddress,
        _ relay: Relay,
        _ log: String,
        _ agent: ChildProcess
    ) {
        self.location = location
        self.http = http
        self.relay = relay
        self.log = log
        self.agent = agent
    }

    /// Starts the agent of a store that already exists in the catalogue.
    static func start(at location: LocationID, of cluster: LocalCluster) async throws -> DemoStore {
        let relay = try Relay(to: cluster.rpcAddresses)
        try await relay.open()
        let addresses = try FreePorts.take(2).map { NodeAddress(host: "127.0.0.1", port: $0) }
        let log = "\(cluster.directory.path)/\(location).log"
        let agent = try cluster.launch(
            [
                "store", "run", "--exit-with-parent",
                "--location", location.text,
                "--data", "\(cluster.directory.path)/\(location)",
                "--node", relay.addresses.map { "\($0)" }.joined(separator: ","),
                "--rpc-address", "\(addresses[0])",
                "--http-address", "\(addresses[1])",
                "--patience", timeout,
                // The demo's tills, and whoever opens their pages, have no tokens.
                "--access", "open",
            ] + (cluster.clientFolder.map { ["--certificates", $0] } ?? []),
            output: log
        )
        return DemoStore(at: location, addresses[1], relay, log, agent)
    }

    var isRunning: Bool { agent.isRunning }

    /// Fetches the agent's status, or returns nil if it doesn't answer.
    func status() async -> AgentReport? {
        guard let answer = try? await HTTPExchange(address: http).get("/v1/status"),
            answer.status == 200
        else { return nil }
        return try? JSONDecoder().decode(AgentReport.self, from: Data(answer.body))
    }

    /// Waits until the agent is connected and has an allotment to sell from.
    func waitForAllotment() async throws {
        let deadline = ContinuousClock.now + Self.startTimeout
        while ContinuousClock.now < deadline, isRunning {
            if let status = await status(), status.state == "CONNECTED", status.unitsAllotted > 0 {
                return
            }
            try await Task.sleep(for: .milliseconds(20))
        }
        let commandOutput = (try? String(contentsOfFile: log, encoding: .utf8)) ?? ""
        let last = commandOutput.split(separator: "\n").suffix(5).map { "\n    \($0)" }.joined()
        throw CommandFailure(
            "the agent of \(location) received no allotment; its log ends with:\(last)"
        )
    }

    /// Stops the agent and its relay.
    func stop() async {
        await agent.stop(within: Self.stopTimeout)
        await relay.cut()
    }
}

/// All stores with an agent.
struct DemoStores: Sendable {
    let stores: [DemoStore]

    /// Starts an agent for each location, and stops them all if one fails to start.
    static func start(
        at locations: [LocationID],
        of cluster: LocalCluster,
        keepingOnline share: UInt8
    ) async throws -> DemoStores {
        var stores: [DemoStore] = []
        let client = cluster.client()
        do {
            for location in locations {
                let store = try await DemoStore.start(at: location, of: cluster)
                stores.append(store)
                try await store.waitForAllotment()
                try await setOnlineShare(share, at: location, client)
            }
        } catch {
            await client.close()
            await DemoStores(stores: stores).stop()
            throw error
        }
        await client.close()
        return DemoStores(stores: stores)
    }

    /// Keeps `share` percent of a store's stock out of its agent's allotment, for online orders.
    private static func setOnlineShare(
        _ share: UInt8,
        at location: LocationID,
        _ client: EstoqueClient
    ) async throws {
        let page = PageRequest(
            minPosition: try await client.newestPosition(),
            timeout: .seconds(20)
        )
        guard let agent = try await client.stores(at: location, page).value.rows.first?.agent else {
            throw CommandFailure("no agent is registered at \(location)")
        }
        var settings = agent.settings
        settings.onlineShare = share
        _ = try await client.registerStore(
            RegisterStore(location: location, instance: agent.instance, settings: settings)
        )
    }

    func stop() async {
        await withTaskGroup { group in
            for store in stores { group.addTask { await store.stop() } }
        }
    }
}

extension EstoqueClient {
    /// Returns the latest position, which list queries must wait for because a node's database lags behind its answers.
    func newestPosition() async throws(EstoqueError) -> Position {
        guard let sku = DemoCatalogue.products.first?.sku else { return Position(0) }
        return try await item(sku, .linearizable, timeout: .seconds(20)).position
    }
}
