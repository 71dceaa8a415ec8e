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

/// A node that is alone and keeps its ledger in memory: the production rules behind the services.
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
    /// How many entries the log has, so to say.
    var position: Position { state.withLock { $0.ledger.header.position } }

    /// How many it was given.
    var chores: Int { state.withLock { $0.chores } }

    func runBackgroundTask(_ work: @escaping @Sendable () -> Void) {
        state.withLock { $0.chores += 1 }
        work()
    }

    /// Lets time pass.
    func advance(by duration: Milliseconds) {
        state.withLock { $0.clock += duration.rawValue * 1_000 }
    }

    /// The log time of the last entry.
    var logTime: LogTime { state.withLock { $0.ledger.header.logTime } }

    /// Changes a level past the rules, to what would take millions of commands.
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

    /// Answers all further facts as overloaded.
    func refuseFacts() { state.withLock { $0.refusesFacts = true } }

    var lastSubmission: (options: SubmitOptions, deadline: NIODeadline)? {
        state.withLock { $0.lastSubmission }
    }

    /// What the ledger holds.
    func reading<Value: Sendable>(_ body: (inout InMemoryLedgerState) -> Value) -> Value {
        state.withLock { body(&$0.ledger) }
    }

    /// The lists of stores by what is asked.
    var lists: [StoreTable: StoreList] {
        get { state.withLock { $0.lists } }
        set { state.withLock { $0.lists = newValue } }
    }

    /// Has something done first by whichever thread submits.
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

    // MARK: - What no test here asks for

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

/// Serves a shop over the production rules, and gives `body` a client of it.
func withShop(
    limits: LedgerServiceLimits = LedgerServiceLimits(),
    _ body: (EstoqueClient, LedgerBackedNode) async throws -> Void
) async throws {
    let node = LedgerBackedNode()
    try await serving(node, books: node, limits: limits) { client in
        for command in Shop.stocking {
            _ = try await client.send(command)
            // Holds of a millisecond are over by then.
            node.advance(by: Milliseconds(2))
        }
        try await body(client, node)
    }
}
