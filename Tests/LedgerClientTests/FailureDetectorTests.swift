import Dispatch
import Ledger
import LedgerClient
import NIOCore
import NIOPosix
import TestSupport
import Testing

/// Tests failover from nodes that stop responding, with timeouts too long to be the cause.
struct FailureDetectorTests {
    private static let pause = Duration.milliseconds(30)

    /// A thread for nodes that can be frozen, so that their connections neither respond nor close.
    private final class Machine: Sendable {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        private let thaw = DispatchSemaphore(value: 0)

        func frozen(_ body: () async throws -> Void) async throws {
            defer { thaw.signal() }
            await withCheckedContinuation { continuation in
                group.next().execute { [thaw] in
                    continuation.resume()
                    thaw.wait()
                }
            }
            try await body()
        }
    }

    private func patient(asksOnce: Bool) -> ClientOptions {
        var options = ClientOptions()
        options.timeout = .seconds(60)
        options.attemptTimeout = options.timeout
        options.connectTimeout = options.timeout
        options.failureDetectorDelay = Self.pause
        if asksOnce {
            options.backoffBase = .seconds(1_000_000_000)
            options.backoffMax = options.backoffBase
        }
        return options
    }

    /// Runs `body` with two nodes; the first runs on the `Machine`, and optionally the second and the client too.
    private func withTwoNodes(
        secondThere: Bool = false,
        clientThere: Bool = false,
        holdsAnswers: Bool = false,
        asksOnce: Bool = false,
        _ body: (EstoqueClient, [FakeNode], Machine) async throws -> Void
    ) async throws {
        let machine = Machine()
        let nodes = [
            try await FakeNode.start(on: machine.group, holdsAnswers: holdsAnswers),
            try await FakeNode.start(on: secondThere ? machine.group : .singleton),
        ]
        try await withClient(
            of: nodes,
            options: patient(asksOnce: asksOnce),
            on: clientThere ? machine.group : .singleton
        ) { try await body($0, nodes, machine) }
        try await machine.group.shutdownGracefully()
    }

    /// Opens a connection to this node, with a query that the fake node doesn't implement.
    private func connect(_ client: EstoqueClient, to node: FakeNode) async {
        _ = try? await client.leaderStatus(through: node.address, timeout: .seconds(60))
    }

    @Test(arguments: Way.allCases)
    func `the client leaves a node that stops responding for the next one`(way: Way) async throws {
        try await withTwoNodes(asksOnce: true) { client, nodes, machine in
            await connect(client, to: nodes[0])
            try await machine.frozen {
                let error = await #expect(throws: EstoqueError.self) {
                    try await way.sender(of: client).send(Sample.sell)
                }
                #expect(error?.message == "\(nodes[0].address) has stopped responding")
                #expect(error?.isOutcomeUnknown == true)
                _ = try await way.sender(of: client).send(Sample.sell)
                #expect(nodes[1].requests.count == 1)
            }
        }
    }

    @Test func `all callers waiting for a connection to a frozen node move to another node`()
        async throws
    {
        try await withTwoNodes { client, nodes, machine in
            try await machine.frozen {
                try await withThrowingTaskGroup { group in
                    for _ in 0..<5 { group.addTask { try await client.send(Sample.sell) } }
                    try await group.waitForAll()
                }
                #expect(nodes[1].requests.count == 5)
            }
        }
    }

    @Test func `with five nodes, a frozen node is detected even if the next one is frozen too`()
        async throws
    {
        let machine = Machine()
        var nodes: [FakeNode] = []
        for place in 0..<5 {
            nodes.append(try await FakeNode.start(on: place < 2 ? machine.group : .singleton))
        }
        try await withClient(of: nodes, options: patient(asksOnce: true)) { client in
            await connect(client, to: nodes[0])
            try await machine.frozen {
                let error = await #expect(throws: EstoqueError.self) {
                    try await client.send(Sample.sell)
                }
                #expect(error?.message == "\(nodes[0].address) has stopped responding")
            }
        }
        try await machine.group.shutdownGracefully()
    }

    @Test func `the client waits for a node that is slow but alive`() async throws {
        try await withTwoNodes(secondThere: true, clientThere: true, holdsAnswers: true) {
            client,
            nodes,
            _ in
            await connect(client, to: nodes[0])
            async let answer = client.session.send(Sample.sell)
            try await eventually("it has the command") { nodes[0].heldCount == 1 }
            try await Task.sleep(for: Self.pause * 10)
            nodes[0].releaseAnswers()
            _ = try await answer
            #expect(nodes.map(\.requests.count) == [1, 0])
        }
    }

    @Test func `the client stays with a silent node if no other node responds either`() async throws
    {
        try await withTwoNodes(secondThere: true) { client, nodes, machine in
            await connect(client, to: nodes[0])
            var answer: Task<Answer, any Error>?
            try await machine.frozen {
                answer = Task { try await client.send(Sample.sell) }
                try await Task.sleep(for: Self.pause * 10)
            }
            _ = try await answer?.value
            #expect(nodes.map(\.requests.count) == [1, 0])
        }
    }
}
