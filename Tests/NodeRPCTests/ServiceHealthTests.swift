import GRPCWire
import LedgerAPI
import NIOCore
import NIOPosix
import Node
import NodeInterface
import Raft
import Testing

@testable import NodeRPC

/// Tests of the statuses that the standard health service reports for a node's services.
@Suite struct ServiceHealthTests {
    private static let names = [
        "", "estoque.v1.StockService", "estoque.v1.BookService", "estoque.v1.LedgerService",
        "estoque.v1.StoreService", "estoque.v1.ClusterService", "grpc.health.v1.Health",
    ]

    /// Refreshes the health at `seconds` from now, and returns whether each service in `names` is serving.
    private func serving(_ health: ServiceHealth, after seconds: Int64) -> [Bool] {
        health.refresh(now: .now() + .seconds(seconds))
        return Self.names.map { health.health.status(of: $0) == .serving }
    }

    private func health(of node: FakeNode) -> ServiceHealth {
        var router = GRPCRouter()
        LedgerServices(node: node, queries: nil).register(in: &router)
        let health = ServiceHealth(of: node)
        health.register(in: &router, on: node.eventLoop)
        for name in router.serviceNames {
            #expect(health.health.status(of: name) != nil, "\(name)")
        }
        return health
    }

    private static let all = [true, true, true, true, true, true, true]
    private static let reading = [true, true, true, false, false, true, true]
    private static let alive = [false, false, false, false, false, true, true]

    @Test func `each service's health reflects whether the node can read and write`() {
        let node = FakeNode()
        let health = health(of: node)
        #expect(serving(health, after: 0) == Self.all)
        node.with { $0.status.writeRefusal = "the log's disk is full" }
        #expect(serving(health, after: 0) == Self.reading)
        node.with {
            $0.status.writeRefusal = nil
            $0.status.isReady = false
        }
        #expect(serving(health, after: 0) == Self.alive)
        node.with { $0.status.isReady = true }
        #expect(serving(health, after: 0) == Self.all)
        health.shutDown()
        #expect(serving(health, after: 0) == Self.names.map { _ in false })
    }

    @Test
    func
        `write services stay healthy during an election, but not after two seconds without a leader`()
    {
        let node = FakeNode()
        let health = health(of: node)
        #expect(serving(health, after: 10) == Self.all)
        node.with { $0.status.leader = nil }
        #expect(serving(health, after: 11) == Self.all)
        #expect(serving(health, after: 12) == Self.reading)
        node.with { $0.status.leader = "n2" }
        #expect(serving(health, after: 13) == Self.all)
    }

    @Test func `an OVERLOADED error names the full disk that caused it`() {
        let node = FakeNode()
        let services = LedgerServices(node: node, queries: nil)
        func message() -> String? {
            guard case .failed(let problem) = services.result(.overloaded),
                problem.reason == .overloaded
            else { return nil }
            return problem.message
        }
        #expect(message() == "the node has too many requests in flight; retry shortly")
        node.with { $0.status.writeRefusal = "the log's disk is full" }
        #expect(message() == "n1 can't write: the log's disk is full")
    }
}
