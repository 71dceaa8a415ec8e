import Ledger
import LedgerClient
import LedgerDatabase
import LedgerQueries
import NIOCore
import NIOPosix
import Node
import NodeInterface
import NodeRPC
import Raft
import Replica
import Synchronization

/// A single node that keeps its ledger in memory, and applies the production rules.
final class LedgerBackedNode: LedgerNode {
    private struct State {
        var ledger = InMemoryLedgerState()
        var clock: UInt64 = 1_700_000_000_000_000
        var refusesFacts = false
        var lastSubmission: (options: SubmitOptions, deadline: NIODeadline)?
        var lists: [StoreTable: StoreList] = [:]
        var onSubmit: (@Sendable () -> Void)?
        var chores = 0
    }

    let eventLoop: any EventLoop = MultiThreadedEventLoopGroup.singleton.next()
    private let state = Mutex(State())

    var status: NodeStatus { .sample }
    var metrics: NodeMetrics { NodeMetrics(samples: []) }
    /// The position of the last applied request.
    var position: Position { state.withLock { $0.ledger.header.position } }

    /// The number of background tasks that the node has been given.
    var chores: Int { state.withLock { $0.chores } }

    func runBackgroundTask(_ work: @escaping @Sendable () -> Void) {
        state.withLock { $0.chores += 1 }
        work()
    }

    /// Advances the node's clock.
    func advance(by duration: Milliseconds) {
        state.withLock { $0.clock += duration.rawValue * 1_000 }
    }

    /// The log time of the last entry.
    var logTime: LogTime { state.withLock { $0.ledger.header.logTime } }

    /// Edits a stock level directly, bypassing the rules, to reach a value that would take millions of commands.
    func rewrite(_ sku: SKU, at location: LocationID, _ body: (inout StockLevel) -> Void) {
        state.withLock { state in
            guard let item = state.ledger.itemKey(sku),
                let place = state.ledger.locationKey(location)
            else { preconditionFailure("no \(sku) or no \(location)") }
            let key = LevelKey(location: place, item: item)
            var level = state.ledger.level(key)
            body(&level)
            state.ledger.setLevel(level, key: key)
        }
    }

    /// Makes the node refuse all further submissions of facts as overloaded.
    func refuseFacts() { state.withLock { $0.refusesFacts = true } }

    var lastSubmission: (options: SubmitOptions, deadline: NIODeadline)? {
        state.withLock { $0.lastSubmission }
    }

    /// Runs `body` with the ledger's state.
    func reading<Value: Sendable>(_ body: (inout InMemoryLedgerState) -> Value) -> Value {
        state.withLock { body(&$0.ledger) }
    }

    /// The results that the node returns for store list queries, by table.
    var lists: [StoreTable: StoreList] {
        get { state.withLock { $0.lists } }
        set { state.withLock { $0.lists = newValue } }
    }

    /// Sets a closure that runs at the start of each `submit`, on the calling thread.
    func onSubmit(_ work: @escaping @Sendable () -> Void) { state.withLock { $0.onSubmit = work } }

    func submit(
        _ requests: [Request],
        options: SubmitOptions,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        state.withLock { $0.onSubmit }?()
        let refusesFacts = state.withLock { state in
            state.lastSubmission = (options, deadline)
            return state.refusesFacts
        }
        if refusesFacts, case .submitFacts? = requests.first?.command {
            return completion(0, .overloaded)
        }
        apply(requests, completion)
    }

    private func apply(
        _ requests: [Request],
        _ completion: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        for (index, request) in requests.enumerated() {
            let answer = state.withLock { state in
                state.clock += 1
                let position = Position(state.ledger.header.position.rawValue + 1)
                let stamp = LogTime(microseconds: state.clock)
                var changes = LedgerChanges()
                return LedgerRules.apply(
                    .request(request, stamp: stamp),
                    at: position,
                    to: &state.ledger,
                    changes: &changes
                ).answer
            }
            completion(index, answer.map(SubmitResult.answered) ?? .unknown)
        }
    }

    func validate(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Answer, NodeInterface.ReadFailure>) -> Void
    ) {
        completion(
            .success(state.withLock { LedgerRules.validate(request, on: &$0.ledger) })
        )
    }

    func find<Row>(
        _ lookup: Lookup<Row>,
        consistency: NodeInterface.Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<Row?>, NodeInterface.ReadFailure>) -> Void
    ) {
        let read: Stamped<Row?> = stamped { ledger in
            var rows = ledger
            return lookup.find(in: &rows)
        }
        completion(.success(read))
    }

    func stamped<Value: Sendable>(
        _ read: (inout InMemoryLedgerState) -> Value
    ) -> Stamped<Value> {
        state.withLock { state in
            let value = read(&state.ledger)
            return Stamped(
                value: value,
                stamp: ReadStamp(
                    position: state.ledger.header.position,
                    staleness: .zero,
                    node: "n1",
                    role: .leader
                )
            )
        }
    }

    // MARK: - Unused by these tests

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

    func administer(
        _ request: AdminRequest,
        deadline: NIODeadline,
        completion: @escaping @Sendable (AdminResult) -> Void
    ) {
        completion(.noLeader)
    }

    func leaderStatus(
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    ) {
        completion(nil)
    }

    func status(
        of node: NodeID,
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    ) {
        completion(nil)
    }

    func digest(
        at position: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<LedgerDigest, QueryFailure>) -> Void
    ) {
        completion(.failure(.read(.notReady)))
    }
}

/// Serves the test shop with the production rules, and passes `body` a client and the node.
func withShop(
    limits: LedgerServiceLimits = LedgerServiceLimits(),
    _ body: (EstoqueClient, LedgerBackedNode) async throws -> Void
) async throws {
    let node = LedgerBackedNode()
    try await serving(node, books: node, limits: limits) { client in
        for command in Shop.stocking {
            _ = try await client.send(command)
            // Let the hold with a lifetime of one millisecond expire.
            node.advance(by: Milliseconds(2))
        }
        try await body(client, node)
    }
}
