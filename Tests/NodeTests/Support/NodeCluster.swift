import FreePorts
import Ledger
import Logging
import NIOCore
import NIOPosix
import NodeInterface
import Raft
import RaftTransport
import Replica
import Synchronization
import TestSupport
import Testing

@testable import Node

/// A cluster of real nodes in this process, with event loops, loopback sockets and a temporary directory.
actor NodeCluster {
    let ids: [NodeID]
    private let directory: TemporaryDirectory
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
    let members: [(id: NodeID, address: PeerAddress)]
    private let change: @Sendable (inout NodeSettings) -> Void
    private var nodes: [NodeID: ReplicaNode] = [:]
    private var requestCount = 0
    /// The halts that the nodes have reported.
    let halts = Halts()

    init(
        _ count: Int,
        change: @escaping @Sendable (inout NodeSettings) -> Void = { _ in }
    ) throws {
        directory = try TemporaryDirectory()
        let ports = try FreePorts.take(count)
        members = try (0..<count).map { place in
            let id = try #require(NodeID("n\(place + 1)"))
            return (id, PeerAddress(host: "127.0.0.1", port: ports[place]))
        }
        ids = members.map(\.id)
        self.change = change
    }

    /// Starts a cluster, runs a test on it, and stops it.
    static func run(
        _ count: Int = 3,
        change: @escaping @Sendable (inout NodeSettings) -> Void = { _ in },
        _ body: (NodeCluster) async throws -> Void
    ) async throws {
        let cluster = try NodeCluster(count, change: change)
        do {
            for id in cluster.ids { try await cluster.start(id) }
            try await body(cluster)
        } catch {
            await cluster.shutdown()
            throw error
        }
        await cluster.shutdown()
    }

    nonisolated func data(_ id: NodeID) -> String { "\(directory.path)/\(id)" }

    func settings(_ id: NodeID) throws -> NodeSettings {
        let address = try #require(members.first { $0.id == id }).address
        var settings = NodeSettings(
            id: id,
            dataDirectory: data(id),
            peerListen: address,
            members: members,
            clusterName: "test"
        )
        change(&settings)
        return settings
    }

    func start(_ id: NodeID) async throws {
        var logger = Logger(label: "node.\(id)")
        logger.logLevel = .critical
        nodes[id] = try await ReplicaNode.start(
            try settings(id),
            on: group.next(),
            logger: logger
        ) { [halts] halt in
            halts.add(id, halt)
        }
    }

    func stop(_ id: NodeID) async {
        await nodes.removeValue(forKey: id)?.shutdown()
    }

    func node(_ id: NodeID) throws -> ReplicaNode { try #require(nodes[id]) }

    func shutdown() async {
        for id in ids { await stop(id) }
        try? await group.shutdownGracefully()
    }

    /// Waits until all running nodes are ready and agree on a leader, and returns that leader.
    func leader() async throws -> NodeID {
        var found: NodeID?
        try await eventually("a leader") {
            let all = nodes.values.map(\.status)
            found = all.first { $0.role == .leader }?.id
            return found != nil && all.allSatisfy { $0.leader == found && $0.isReady }
        }
        return try #require(found)
    }

    // MARK: - Requests

    private func nextRequest(_ command: Command) -> Request {
        requestCount += 1
        return Request("request-\(requestCount)", command)
    }

    /// Submits a command once, and returns any result, including `unknown` and refusals.
    func submit(
        _ command: Command,
        at id: NodeID,
        within limit: TimeAmount = .seconds(30)
    ) async throws -> SubmitResult {
        await submit(nextRequest(command), to: try node(id), within: limit)
    }

    private func submit(
        _ request: Request,
        to node: ReplicaNode,
        within limit: TimeAmount
    ) async -> SubmitResult {
        await withCheckedContinuation { continuation in
            node.submit([request], deadline: .now() + limit) { _, result in
                continuation.resume(returning: result)
            }
        }
    }

    /// Submits a command, and retries with the same id until it is answered, as clients do.
    ///
    /// Retries are needed because a brief disk stall may cause a leader change.
    @discardableResult
    func commit(_ command: Command, at id: NodeID) async throws -> Answer {
        try await commit(nextRequest(command), at: id)
    }

    @discardableResult
    func commit(_ request: Request, at id: NodeID) async throws -> Answer {
        let node = try node(id)
        return try await eventually("an answer to \(request.id)") {
            await submit(request, to: node, within: .seconds(30)).answer
        }
    }

    /// Creates an item and the location s1, and commits `count` receipts of one unit each.
    func fill(_ count: Int, at id: NodeID, item: String = "tea") async throws {
        for command in [Command.item(item), .place("s1")] { try await commit(command, at: id) }
        let node = try node(id)
        let requests = (0..<count).map { _ in nextRequest(.receive(1, item, at: "s1")) }
        let left = Mutex((count: count, unanswered: [Int]()))
        await withCheckedContinuation { continuation in
            node.submit(requests, deadline: .now() + .seconds(60)) { index, result in
                let isDone = left.withLock { left in
                    if result.answer == nil { left.unanswered.append(index) }
                    left.count -= 1
                    return left.count == 0
                }
                if isDone { continuation.resume() }
            }
        }
        for index in left.withLock({ $0.unanswered }) {
            try await commit(requests[index], at: id)
        }
    }

    /// Waits until a node has applied and published every acknowledged write.
    ///
    /// Comparing statuses can't prove that, because they lag by a tick, and two outdated ones are equal too.
    func catchUp(_ id: NodeID) async throws {
        let node = try node(id)
        try await eventually("\(id) has caught up") {
            await withCheckedContinuation { continuation in
                node.items(
                    [SKU(unchecked: "-")],
                    consistency: .linearizable,
                    deadline: .now() + .seconds(5)
                ) { continuation.resume(returning: (try? $0.get()) != nil) }
            }
        }
    }

    func digest(_ id: NodeID, at position: Position?) async throws -> LedgerDigest {
        let node = try node(id)
        return try await withCheckedContinuation { continuation in
            node.digest(at: position, deadline: .now() + .seconds(60)) {
                continuation.resume(returning: $0)
            }
        }.get()
    }

    /// Returns whether the node reports that it has no such digest and never will.
    func lacksDigest(_ id: NodeID, at position: Position?) async throws -> Bool {
        do {
            _ = try await digest(id, at: position)
            return false
        } catch QueryFailure.notKept {
            return true
        }
    }

    /// Expects all running nodes to have the same ledger at one position.
    func expectEqualDigests(_ sourceLocation: SourceLocation = #_sourceLocation) async throws {
        let leader = try await leader()
        let expected = try await digest(leader, at: nil)
        for id in ids where nodes[id] != nil && id != leader {
            let found = try await digest(id, at: expected.position)
            #expect(found == expected, "\(id)", sourceLocation: sourceLocation)
        }
    }

    /// Returns the value of one of a node's metrics, which may lag slightly.
    func metric(_ name: String, of id: NodeID) throws -> Double {
        try #require(try node(id).metrics.samples.first { $0.name == name }, "\(name)").value
    }

    /// Waits until one of a node's metrics satisfies a condition.
    func waitForMetric(
        _ name: String,
        of id: NodeID,
        _ isSo: (Double) -> Bool
    ) async throws {
        let node = try node(id)
        try await eventually("\(name) of \(id)") {
            node.metrics.samples.first { $0.name == name }.map { isSo($0.value) } ?? false
        }
    }
}

/// A thread-safe list of the halts that nodes have reported.
final class Halts: Sendable {
    private let list = Mutex<[(NodeID, ReplicaHalt)]>([])

    func add(_ id: NodeID, _ halt: ReplicaHalt) { list.withLock { $0.append((id, halt)) } }

    var all: [(NodeID, ReplicaHalt)] { list.withLock { $0 } }
}

extension SubmitResult {
    var answer: Answer? {
        if case .answered(let answer) = self { answer } else { nil }
    }
}
