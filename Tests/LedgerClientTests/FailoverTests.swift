import GRPCWire
import Ledger
import LedgerAPI
import LedgerClient
import NIOCore
import NIOPosix
import TestSupport
import Testing

@Suite struct FailoverTests {
    static let delay = Milliseconds(1)

    @Test(arguments: Way.allCases)
    func `a command that fails on one node is retried on another with the same id`(
        way: Way
    ) async throws {
        let first = try await FakeNode.start { _, _ in
            .result(.failed(.noQuorum(retryDelay: Self.delay)))
        }
        let second = try await FakeNode.start()
        try await withClient(of: [first, second]) { client in
            let answer = try await way.sender(of: client).send(Sample.sell)
            #expect(answer == FakeNode.answer(0))
            #expect(first.requests.count == 1)
            #expect(first.requests == second.requests)
            // The node that answered is now the preferred one.
            _ = try await way.sender(of: client).send(Sample.sell)
            #expect(first.requests.count == 1)
            #expect(second.requests.count == 2)
            #expect(second.requests[0].id != second.requests[1].id)
        }
    }

    @Test(arguments: Way.allCases)
    func `a command skips an unreachable node`(way: Way) async throws {
        let gone = try await FakeNode.start()
        await gone.stop()
        let here = try await FakeNode.start()
        try await withClient(of: [here], knowing: [gone.address, here.address]) { client in
            _ = try await way.sender(of: client).send(Sample.sell)
            #expect(here.requests.count == 1)
        }
    }

    @Test func `nodes that name each other as leader don't make the client retry in a tight loop`()
        async throws
    {
        let first = try await FakeNode.start { _, _ in
            .result(.failed(.notLeader(hint: "n2", retryDelay: Self.delay)))
        }
        let second = try await FakeNode.start { _, _ in
            .result(.failed(.notLeader(hint: "n1", retryDelay: Self.delay)))
        }
        var options = ClientOptions()
        options.timeout = .milliseconds(600)
        options.backoffBase = .milliseconds(50)
        try await withClient(of: [first, second], options: options) { client in
            let error = await #expect(throws: EstoqueError.self) {
                try await client.send(Sample.sell)
            }
            #expect(error?.reason == .notLeader)
            #expect(error?.isOutcomeUnknown == false)
            let requests = first.requests + second.requests
            #expect(requests.count < 100)
            #expect(Set(requests.map(\.id)) == [error?.requestID])
        }
    }

    @Test func `a command isn't retried with too little time left, so its outcome stays known`()
        async throws
    {
        let delays = [Self.delay, Milliseconds(8_000)]
        let node = try await FakeNode.start { _, number in
            number < 2 ? .result(.failed(.overloaded(retryDelay: delays[number]))) : .silence
        }
        var options = ClientOptions()
        options.timeout = .seconds(10)
        options.lastAttemptMin = options.timeout
        try await withClient(of: [node], options: options) { client in
            let error = await #expect(throws: EstoqueError.self) {
                try await client.send(Sample.sell)
            }
            #expect(error?.isOutcomeUnknown == false)
            #expect(node.requests.count == 2)
        }
    }

    @Test(arguments: Way.allCases)
    func `a command that times out on one node is retried on another with the same id`(
        way: Way
    ) async throws {
        let silent = try await FakeNode.start { _, _ in .silence }
        let second = try await FakeNode.start()
        var options = ClientOptions()
        options.attemptTimeout = .seconds(1)
        try await withClient(of: [silent, second], options: options) { client in
            let answer = try await way.sender(of: client).send(Sample.sell)
            #expect(answer == FakeNode.answer(0))
            #expect(silent.requests == second.requests)
        }
    }

    @Test(arguments: Way.allCases)
    func `the outcome is unknown if no node answers before the timeout`(way: Way) async throws {
        let silent = try await FakeNode.start { _, _ in .silence }
        var options = ClientOptions()
        options.timeout = .seconds(1)
        try await withClient(of: [silent], options: options) { client in
            let error = await #expect(throws: EstoqueError.self) {
                try await way.sender(of: client).send(Sample.sell)
            }
            #expect(error?.code == .deadlineExceeded)
            #expect(error?.reason == .outcomeUnknown)
            #expect(error?.isOutcomeUnknown == true)
            #expect(error?.requestID == silent.requests.first?.id)
        }
    }

    @Test(arguments: Way.allCases)
    func `a command is retried on another node when its connection breaks`(way: Way) async throws {
        let silent = try await FakeNode.start { _, _ in .silence }
        let second = try await FakeNode.start()
        try await withClient(of: [silent, second]) { client in
            async let answer = way.sender(of: client).send(Sample.sell)
            try await eventually("the first node got it") { silent.requests.count == 1 }
            await silent.stop()
            #expect(try await answer == FakeNode.answer(0))
            #expect(silent.requests == second.requests)
        }
    }

    @Test(arguments: Way.allCases)
    func `a command is retried with the same id when the node is overloaded`(way: Way) async throws
    {
        let node = try await FakeNode.start { _, number in
            number < 2
                ? .result(.failed(.overloaded(retryDelay: Self.delay)))
                : .result(.answered(FakeNode.answer(number)))
        }
        try await withClient(of: [node]) { client in
            let answer = try await way.sender(of: client).send(Sample.sell)
            #expect(answer == FakeNode.answer(2))
            #expect(Set(node.requests.map(\.id)).count == 1)
        }
    }

    @Test(arguments: Way.allCases)
    func `a malformed command isn't retried`(way: Way) async throws {
        let violation = FieldViolation(field: "lines", description: "must not be empty")
        let invalid = InvalidRequest(violations: [violation])
        let node = try await FakeNode.start { _, _ in .result(.failed(Problem(invalid))) }
        try await withClient(of: [node, try await FakeNode.start()]) { client in
            let error = await #expect(throws: EstoqueError.self) {
                try await way.sender(of: client).send(Sample.sell)
            }
            #expect(error?.code == .invalidArgument)
            #expect(error?.problem.violations == [violation])
            #expect(error?.isOutcomeUnknown == false)
            #expect(node.requests.count == 1)
        }
    }

    @Test func `cancelling the caller's task stops the retries`() async throws {
        let node = try await FakeNode.start { _, _ in
            .result(.failed(.noQuorum(retryDelay: Milliseconds(60_000))))
        }
        var options = ClientOptions()
        options.timeout = .seconds(600)
        try await withClient(of: [node], options: options) { client in
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask {
                    let error = await #expect(throws: EstoqueError.self) {
                        try await client.send(Sample.sell)
                    }
                    #expect(error?.reason == .cancelled)
                    // The earlier attempt may have been applied.
                    #expect(error?.isOutcomeUnknown == true)
                }
                try await eventually("the node was asked") { node.requests.count == 1 }
                group.cancelAll()
            }
        }
    }

    @Test func `a closed client fails calls without sending them`() async throws {
        let node = try await FakeNode.start()
        try await withClient(of: [node]) { client in
            _ = try await client.send(Sample.sell)
            await client.close()
            let error = await #expect(throws: EstoqueError.self) {
                try await client.send(Sample.sell)
            }
            #expect(error?.message == "the client is closed")
            #expect(node.requests.count == 1)
        }
    }
}

/// Tests of establishing connections.
@Suite struct ConnectTests {
    /// Runs `body` with a listener that accepts connections but never sends anything.
    private func withMutePort(_ body: (NodeAddress) async throws -> Void) async throws {
        let listener = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .bind(host: "127.0.0.1", port: 0).get()
        let port = listener.localAddress?.port ?? 0
        let result: Result<Void, any Error>
        do {
            result = .success(try await body(NodeAddress(host: "127.0.0.1", port: port)))
        } catch {
            result = .failure(error)
        }
        try await listener.close().get()
        try result.get()
    }

    @Test func `calls to a node that never completes the handshake fail by their deadline`()
        async throws
    {
        try await withMutePort { mute in
            var options = ClientOptions()
            options.connectTimeout = .seconds(600)
            try await withClient(of: [], knowing: [mute], options: options) { client in
                let errors = await withTaskGroup(of: EstoqueError?.self) { group in
                    for _ in 0..<5 {
                        group.addTask {
                            await #expect(throws: EstoqueError.self) {
                                try await client.send(Sample.sell, timeout: .milliseconds(200))
                            }
                        }
                    }
                    return await group.reduce(into: []) { $0.append($1) }
                }
                #expect(errors.map { $0?.reason } == Array(repeating: .unreachable, count: 5))
                #expect(errors.allSatisfy { $0?.isOutcomeUnknown == false })
            }
        }
    }

    @Test func `concurrent callers share one connection`() async throws {
        let node = try await FakeNode.start()
        try await withClient(of: [node]) { client in
            try await withThrowingTaskGroup(of: Void.self) { group in
                for _ in 0..<20 { group.addTask { _ = try await client.send(Sample.sell) } }
                try await group.waitForAll()
            }
            #expect(node.requests.count == 20)
            #expect(node.server.connectionCount == 1)
        }
    }
}
