import Foundation
import Ledger
import LedgerAPI
import LedgerClient
import Synchronization
import TestSupport
import Testing

/// A test cluster of node processes on loopback, with a client for each node.
final class Cluster: Sendable {
    /// A node's name, directory and ports, which stay the same across restarts.
    struct Node: Hashable, Sendable {
        let name: String
        let directory: String
        let peerPort: Int
        let rpcPort: Int
        let httpPort: Int

        var rpc: NodeAddress { NodeAddress(host: "127.0.0.1", port: rpcPort) }
        var data: String { directory + "/" + name }
    }

    let directory: TemporaryDirectory
    /// The cluster's initial members.
    let nodes: [Node]
    /// The nodes that may join later, and aren't started at first.
    let spares: [Node]
    private let ports: ReservedPorts
    private let clients: [Node: EstoqueClient]
    private let processes = Mutex<[Node: ChildProcess]>([:])

    private init(size: Int, spares: Int) throws {
        let directory = try TemporaryDirectory()
        let ports = try ReservedPorts(count: 3 * (size + spares))
        let all = (0..<size + spares).map { index in
            Node(
                name: "n\(index + 1)",
                directory: directory.path,
                peerPort: ports.ports[3 * index],
                rpcPort: ports.ports[3 * index + 1],
                httpPort: ports.ports[3 * index + 2]
            )
        }
        nodes = Array(all[..<size])
        self.spares = Array(all[size...])
        clients = Dictionary(
            uniqueKeysWithValues: all.map { node in
                (node, EstoqueClient(nodes: [node.rpc], actor: Actor(unchecked: "auditor")))
            }
        )
        self.directory = directory
        self.ports = ports
    }

    /// Runs `body` with a cluster that is serving, and kills all of its processes afterwards, even if `body` throws.
    static func run(
        size: Int = 3,
        spares: Int = 0,
        _ body: (Cluster) async throws -> Void
    ) async throws {
        let cluster = try Cluster(size: size, spares: spares)
        let result: Result<Void, any Error>
        do {
            for node in cluster.nodes { try cluster.start(node) }
            for node in cluster.nodes { try await cluster.waitUntilServing(node) }
            result = .success(try await body(cluster))
        } catch {
            Issue.record("\(error)\n\(cluster.logTails)")
            result = .failure(error)
        }
        for node in cluster.everyone { cluster.kill(node) }
        for client in cluster.clients.values { await client.close() }
        try result.get()
    }

    /// The initial members and the spares.
    var everyone: [Node] { nodes + spares }

    // MARK: - Processes

    /// Returns the command line that starts a node.
    ///
    /// A joining node also gets `--join` and the cluster id.
    func arguments(_ node: Node, joining cluster: String? = nil) -> [String] {
        [
            "node", "start", "--id", node.name, "--data", node.data,
            "--peer-address", "127.0.0.1:\(node.peerPort)",
            "--rpc-address", "127.0.0.1:\(node.rpcPort)",
            "--http-address", "127.0.0.1:\(node.httpPort)",
            "--members", members, "--log-level", "info",
        ] + (cluster.map { ["--join", "--cluster-id", $0] } ?? [])
    }

    var members: String {
        nodes.map { "\($0.name)=127.0.0.1:\($0.peerPort)" }.joined(separator: ",")
    }

    /// Starts a node that is not running.
    func start(_ node: Node, joining cluster: String? = nil) throws {
        let process = try ChildProcess(
            Estoque.path(),
            arguments(node, joining: cluster),
            output: directory.path(node.name + ".log")
        )
        processes.withLock { $0[node] = process }
    }

    /// The nodes that were started and not killed.
    ///
    /// Some of them may be paused.
    var running: [Node] {
        let started = processes.withLock { Set($0.keys) }
        return everyone.filter { started.contains($0) }
    }

    func process(_ node: Node) throws -> ChildProcess {
        try #require(processes.withLock { $0[node] }, "\(node.name) was never started")
    }

    /// Sends SIGKILL to a node, and waits until its process is gone.
    func kill(_ node: Node) {
        processes.withLock { $0.removeValue(forKey: node) }?.kill()
    }

    func pause(_ node: Node) throws { try process(node).send(SIGSTOP) }
    func resume(_ node: Node) throws { try process(node).send(SIGCONT) }

    /// The last lines of each node's log.
    var logTails: String {
        everyone.map { node in
            let log =
                (try? String(contentsOfFile: directory.path(node.name + ".log"), encoding: .utf8))
                ?? ""
            let tail = log.split(separator: "\n").suffix(20).joined(separator: "\n")
            return "--- \(node.name)\n\(tail)\n"
        }.joined()
    }

    // MARK: - Questions

    /// Returns the client that talks only to this node.
    func client(of node: Node) throws -> EstoqueClient { try #require(clients[node]) }

    /// Returns a client that tries the node at index `first`, and then the others, until `timeout` expires.
    func roamingClient(
        from first: Int,
        actor: String,
        timeout: Duration = .seconds(5)
    ) -> EstoqueClient {
        var options = ClientOptions()
        options.timeout = timeout
        options.attemptTimeout = min(timeout, .seconds(1))
        let order = everyone.indices.map { everyone[($0 + first) % everyone.count].rpc }
        return EstoqueClient(nodes: order, actor: Actor(unchecked: actor), options: options)
    }

    /// Returns the status of a node that must answer.
    ///
    /// The timeout is long, because the node may be starting or short of CPU.
    func status(_ node: Node) async throws -> ProtoGetStatusResponse {
        try await status(node, timeout: .seconds(30))
    }

    /// Returns the status of a node that may be down or paused, or nil if it doesn't answer within a second.
    func statusIfUp(_ node: Node) async -> ProtoGetStatusResponse? {
        try? await status(node, timeout: .seconds(1))
    }

    private func status(_ node: Node, timeout: Duration) async throws -> ProtoGetStatusResponse {
        try await client(of: node).ask(ProtoGetStatusRequest(), of: node.rpc, timeout: timeout)
    }

    /// Waits until a majority of the voters agree on a leader, and returns it.
    func leader() async throws -> Node {
        try await eventually("a leader that a majority follows", within: .seconds(30)) {
            let running = everyone.filter { node in processes.withLock { $0[node] != nil } }
            var statuses: [ProtoGetStatusResponse] = []
            for node in running {
                if let status = await statusIfUp(node) { statuses.append(status) }
            }
            let elected = statuses.first { leader in
                let voters = leader.members.filter(\.voter).map(\.nodeID)
                let supporters = statuses.filter { status in
                    voters.contains(status.nodeID) && status.term == leader.term
                        && status.leaderID == leader.nodeID
                }
                return leader.role == .leader && supporters.count > voters.count / 2
            }
            return elected.flatMap { leader in running.first { $0.name == leader.nodeID } }
        }
    }

    /// Waits until a node has its state and knows a leader.
    func waitUntilServing(_ node: Node) async throws {
        let process = try process(node)
        try await eventually("\(node.name) serves", within: .seconds(30)) {
            try #require(process.ending() == nil, "\(node.name) has ended")
            guard let status = await statusIfUp(node) else { return false }
            return status.ready && status.hasLeaderID
        }
    }

    /// Waits until a node has applied everything that was committed at the time of this call.
    func waitUntilCaughtUp(_ node: Node) async throws {
        try await waitUntilServing(node)
        let goal = try await status(leader()).commitPosition
        try await eventually("\(node.name) has applied \(goal)", within: .seconds(60)) {
            guard let status = await statusIfUp(node) else { return false }
            return status.appliedPosition >= goal
        }
    }

    /// Returns a node's digest at `position` or, if that is nil, at a new position.
    func digest(_ node: Node, at position: UInt64? = nil) async throws -> ProtoGetDigestResponse {
        var request = ProtoGetDigestRequest()
        if let position { request.position = position }
        return try await client(of: node).ask(request, of: node.rpc, timeout: .seconds(20))
    }
}
