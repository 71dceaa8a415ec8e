import GRPCWire
import Ledger
import LedgerAPI
import LedgerClient
import NIOCore
import NIOPosix
import Node
import NodeInterface
import NodeRPC
import Raft
import Replica
import Synchronization

/// A fake node that records admin requests, and answers them with a result that the test sets.
final class FakeNode: LedgerNode {
    struct State: Sendable {
        var result = AdminResult.noLeader
        var asked: [AdminRequest] = []
        /// The time left until each admin request's deadline when it arrived.
        var timeLeft: [TimeAmount] = []
        var status = NodeStatus.sample
        var leaderStatus: NodeStatus?
    }

    let eventLoop: any EventLoop = MultiThreadedEventLoopGroup.singleton.next()
    private let state = Mutex(State())

    func with<T: Sendable>(_ body: (inout State) -> T) -> T { state.withLock { body(&$0) } }

    var status: NodeStatus { with { $0.status } }
    var metrics: NodeMetrics { NodeMetrics(samples: []) }

    func administer(
        _ request: AdminRequest,
        deadline: NIODeadline,
        completion: @escaping @Sendable (AdminResult) -> Void
    ) {
        let result = with { state in
            state.asked.append(request)
            state.timeLeft.append(deadline - .now())
            return state.result
        }
        eventLoop.execute { completion(result) }
    }

    func leaderStatus(
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    ) {
        completion(with { $0.leaderStatus })
    }

    func status(
        of node: NodeID,
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    ) {
        completion(nil)
    }

    // MARK: - Unused by these tests

    func submit(
        _ requests: [Request],
        options: SubmitOptions,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        for index in requests.indices { completion(index, .noLeader) }
    }

    func items(
        _ skus: [SKU],
        consistency: NodeInterface.Consistency,
        deadline: NIODeadline,
        completion:
            @escaping @Sendable (Result<Stamped<[ItemView?]>, NodeInterface.ReadFailure>) -> Void
    ) {
        completion(.failure(.notReady))
    }

    func itemsInView(_ skus: [SKU]) -> Stamped<[ItemView?]>? { nil }

    func find<Row>(
        _ lookup: Lookup<Row>,
        consistency: NodeInterface.Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<Row?>, NodeInterface.ReadFailure>) -> Void
    ) {
        completion(.failure(.notReady))
    }

    func validate(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Answer, NodeInterface.ReadFailure>) -> Void
    ) {
        completion(.failure(.notReady))
    }

    func digest(
        at position: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<LedgerDigest, QueryFailure>) -> Void
    ) {
        completion(.failure(.read(.notReady)))
    }
}

extension NodeStatus {
    /// The status of a healthy leader.
    static var sample: NodeStatus {
        NodeStatus(
            id: "n1",
            role: .leader,
            term: 3,
            leader: "n1",
            commit: Position(9),
            applied: Position(9),
            stored: Position(7),
            logFirst: Position(1),
            logLast: Position(10),
            staleness: .microseconds(1_500),
            isReady: true,
            writeRefusal: nil,
            members: []
        )
    }
}

/// Serves a node's gRPC services, and passes `body` a client that is connected to them.
func serving(
    _ node: any LedgerNode,
    books: (any LedgerQueryService)? = nil,
    limits: LedgerServiceLimits = LedgerServiceLimits(),
    timeout: Duration = .seconds(10),
    isHurried: Bool = false,
    _ body: (EstoqueClient) async throws -> Void
) async throws {
    var router = GRPCRouter()
    LedgerServices(node: node, queries: books, limits: limits).register(in: &router)
    let server = try await GRPCServer.start(
        on: MultiThreadedEventLoopGroup.singleton,
        host: "127.0.0.1",
        port: 0,
        router: router
    )
    var options = ClientOptions()
    options.timeout = timeout
    options.attemptTimeout = timeout
    options.isHurried = isHurried
    let client = EstoqueClient(
        nodes: [NodeAddress(host: "127.0.0.1", port: server.localAddress.port ?? 0)],
        actor: Ledger.Actor(unchecked: "admin"),
        options: options
    )
    let result: Result<Void, any Error>
    do {
        result = .success(try await body(client))
    } catch {
        result = .failure(error)
    }
    await client.close()
    await server.shutdown(within: .zero)
    try result.get()
}
