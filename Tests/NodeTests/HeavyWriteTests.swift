import Ledger
import NIOCore
import NodeInterface
import Raft
import Synchronization
import TestSupport
import Testing

@testable import Node

/// Tests of concurrent callers whose requests are expensive.
@Suite(.timeLimit(.minutes(5))) struct HeavyWriteTests {
    private static let skus = (0..<300).map { SKU(unchecked: "item-\($0)") }
    private static let shop = LocationID(unchecked: "s1")
    private static let lines = skus.map { StockLine(sku: $0, location: shop, quantity: 100) }

    @Test(arguments: [false, true])
    func `a long batch delays only later requests from the same actor on the same connection`(
        atLeader: Bool
    ) async throws {
        try await NodeCluster.run(3) { cluster in
            let leader = try await cluster.leader()
            let other = try #require(cluster.ids.first { $0 != leader })
            try await cluster.commit(.place("s1"), at: other)
            let node = try await cluster.node(atLeader ? leader : other)
            let order = Mutex<[String]>([])
            let submit = {
                @Sendable (name: String, actors: [String], count: Int, connection: Any.Type) in
                let requests = (0..<count).map {
                    Request(
                        id: RequestID(unchecked: "\(name)-\($0)"),
                        actor: Actor(unchecked: actors[$0 % actors.count]),
                        command: .item("\(name)-\($0)")
                    )
                }
                let options = SubmitOptions(connection: ObjectIdentifier(connection))
                node.submit(requests, options: options, deadline: .now() + .minutes(4)) {
                    index,
                    result in
                    if index == count - 1, case .answered = result {
                        order.withLock { $0.append(name) }
                    }
                }
            }
            node.onLoop { _ in
                // Any two distinct object identifiers can represent two connections.
                submit("batch", ["office", "warehouse"], 8_000, Int.self)
                submit("later", ["warehouse"], 1, Int.self)
                submit("other-actor", ["till"], 1, Int.self)
                submit("other-connection", ["office"], 1, String.self)
            }
            try await eventually("all are done") { order.withLock { $0.count == 4 } }
            #expect(order.withLock { $0 } == ["other-actor", "other-connection", "batch", "later"])
        }
    }

    @Test
    func `dry runs over the byte limit are refused, and finished ones free their bytes`()
        async throws
    {
        let request = Request("asks", .receive(Receive(lines: Self.lines)))
        var entry: [UInt8] = []
        LedgerEntry.encode(request, into: &entry)
        try await NodeCluster.run(3) { [bytes = entry.count] settings in
            settings.limits.dryRunBytesMax = 3 * bytes
        } _: { cluster in
            let node = try await cluster.node(try await cluster.leader())
            for _ in 0..<2 {
                let (tried, refused) = (Tally(), Tally())
                node.onLoop { _ in
                    for _ in 0..<5 {
                        node.validate(request, deadline: .now() + .minutes(1)) { result in
                            if case .success = result { tried.add() }
                            if case .failure(.overloaded) = result { refused.add() }
                        }
                    }
                }
                try await eventually("all are answered") { tried.count + refused.count == 5 }
                #expect([tried.count, refused.count] == [3, 2])
            }
        }
    }
}
