import GRPCWire
import Ledger
import LedgerAPI
import Synchronization
import TestSupport
import Testing

@testable import LedgerClient

/// Clients spread over the nodes, and each keeps only one connection.
@Suite struct SpreadTests {
    private let nodes = (1...4).map { NodeAddress(host: "10.0.0.\($0)", port: 7_002) }

    private func firsts(of nodes: [NodeAddress]) -> [String: NodeAddress] {
        let names = (0..<1_000).map { "store-\($0)" }
        return Dictionary(
            uniqueKeysWithValues: names.map { ($0, NodeOrder.nodes(nodes, for: $0)[0]) }
        )
    }

    @Test func `clients with different names spread evenly over the nodes`() {
        let firsts = firsts(of: nodes)
        for node in nodes {
            let count = firsts.values.count { $0 == node }
            #expect((200...300).contains(count), "\(node)")
        }
        // The order in which the nodes are listed doesn't matter.
        #expect(self.firsts(of: nodes.reversed()) == firsts)
        #expect(NodeOrder.nodes(nodes, for: nil) == nodes)
        // A removed node's clients spread over all the others, and no other client moves.
        let left = self.firsts(of: Array(nodes.dropFirst()))
        let moved = firsts.filter { left[$0.key] != $0.value }
        #expect(moved.values.allSatisfy { $0 == nodes[0] })
        for node in nodes.dropFirst() {
            let count = moved.keys.count { left[$0] == node }
            #expect((50...120).contains(count), "\(node)")
        }
    }

    /// Runs `body` with two nodes, and options that prefer the first, which fails commands while the switch is on.
    private func withTwoNodes(
        _ body: (_ nodes: [FakeNode], _ isAway: Switch, _ options: ClientOptions) async throws ->
            Void
    ) async throws {
        let isAway = Switch()
        let nodes = [
            try await FakeNode.start { _, number in
                isAway.isOn
                    ? .result(.failed(.noQuorum(retryDelay: Milliseconds(1))))
                    : .result(.answered(FakeNode.answer(number)))
            },
            try await FakeNode.start(),
        ]
        var options = ClientOptions()
        options.settleTime = .milliseconds(50)
        options.spreadBy = (0..<1_000).map { "store-\($0)" }.first { name in
            NodeOrder.nodes(nodes.map(\.address), for: name)[0] == nodes[0].address
        }
        try await body(nodes, isAway, options)
    }

    private final class Switch: Sendable {
        private let state = Atomic(true)
        var isOn: Bool { state.load(ordering: .relaxed) }
        func turnOff() { state.store(false, ordering: .relaxed) }
    }

    @Test
    func
        `after a failover the client closes its old connection, and later returns to its first node`()
        async throws
    {
        try await withTwoNodes { nodes, isAway, options in
            var options = options
            options.homeAfter = .milliseconds(400)
            try await withClient(of: nodes, options: options) { client in
                _ = try await client.send(Sample.sell)
                #expect(nodes.map(\.requests.count) == [1, 1])
                try await eventually("one connection is left") {
                    nodes.map(\.server.connectionCount) == [0, 1]
                }
                isAway.turnOff()
                try await eventually("it is home again") {
                    nodes.map(\.server.connectionCount) == [1, 0]
                }
                _ = try await client.send(Sample.sell)
                #expect(nodes.map(\.requests.count) == [2, 1])
            }
        }
    }

    @Test func `the client keeps its connection to a node that a caller requested explicitly`()
        async throws
    {
        let named = try await FakeNode.start()
        try await withTwoNodes { nodes, _, options in
            try await withClient(
                of: nodes + [named],
                knowing: nodes.map(\.address),
                options: options
            ) {
                client in
                // The fake node doesn't implement this query, but the call opens a connection.
                _ = try? await client.leaderStatus(through: named.address, timeout: .seconds(1))
                _ = try await client.send(Sample.sell)
                try await eventually("the first is let go of") {
                    nodes.map(\.server.connectionCount) == [0, 1]
                }
                #expect(named.server.connectionCount == 1)
            }
        }
    }
}
