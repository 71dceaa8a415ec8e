import Foundation
import Ledger
import LedgerClient
import Synchronization
import TestSupport
import Testing

/// A store agent's process, with methods that call it as a till does.
final class StoreAgentProcess: Sendable {
    /// The status that the agent reports.
    struct Status: Decodable, Sendable {
        let state: String
        let epoch: UInt32
        let outboxDepth: Int
        let sequence: UInt64
        let unitsAllotted: Int64
    }

    /// An item's stock as the agent reports it.
    struct Stock: Decodable, Sendable {
        let onHand: Int64
        let allotted: Int64
    }

    static let location = LocationID(unchecked: "store-7")
    let data: String
    private let cluster: Cluster
    private let ports: ReservedPorts
    private let process = Mutex<ChildProcess?>(nil)

    /// Prepares an agent for the cluster, without starting it.
    init(of cluster: Cluster) throws {
        self.cluster = cluster
        data = cluster.directory.path("store-7")
        ports = try ReservedPorts(count: 2)
    }

    var rpc: NodeAddress { NodeAddress(host: "127.0.0.1", port: ports.ports[0]) }
    var httpPort: Int { ports.ports[1] }
    var nodes: String { cluster.nodes.map { "\($0.rpc)" }.joined(separator: ",") }

    /// Starts the agent on its existing data directory, and waits until it answers.
    func start() async throws {
        let started = try ChildProcess(
            Estoque.path(),
            [
                "store", "run", "--location", Self.location.text, "--data", data,
                "--node", nodes, "--rpc-address", "\(rpc)",
                "--http-address", "127.0.0.1:\(httpPort)",
            ],
            output: cluster.directory.path("store-7.log")
        )
        process.withLock { $0 = started }
        try await eventually("the agent answers", within: .seconds(30)) {
            try #require(started.ending() == nil, "the agent has ended: \(started.output)")
            return await status() != nil
        }
    }

    /// Sends SIGKILL to the agent, and waits until it is gone.
    func kill() { process.withLock { $0.take() }?.kill() }

    /// Stops the agent with SIGTERM, and returns how it ended.
    func stop() async throws -> ChildProcess.Ending {
        let running = try #require(process.withLock { $0.take() })
        running.send(SIGTERM)
        return try await running.end()
    }

    func status() async -> Status? { await decoded("/v1/status") }
    func stock(_ sku: SKU) async -> Stock? { await decoded("/v1/items/\(sku)") }

    private func decoded<Value: Decodable>(_ path: String) async -> Value? {
        guard let answer = await HTTPAnswer.get(path, port: httpPort), answer.status == 200
        else { return nil }
        return try? JSONDecoder().decode(Value.self, from: answer.body)
    }

    /// Waits until the agent's status satisfies a condition, and returns that status.
    @discardableResult
    func wait(
        _ what: String,
        _ isSo: (Status) -> Bool
    ) async throws -> Status {
        try await eventually(what, within: .seconds(60)) {
            guard let status = await status(), isSo(status) else { return nil }
            return status
        }
    }

    /// Sells an item through the agent's HTTP API.
    func sell(_ quantity: Int64, of sku: SKU, key: String) async throws -> HTTPAnswer {
        let answer = await HTTPAnswer.post(
            "/v1/sales",
            "{\"lines\":[{\"sku\":\"\(sku)\",\"quantity\":\(quantity)}]}",
            headers: ["Idempotency-Key: \(key)"],
            port: httpPort
        )
        return try #require(answer, "the agent answers")
    }
}
