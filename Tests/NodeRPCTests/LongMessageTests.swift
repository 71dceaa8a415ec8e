import Dispatch
import GRPCWire
import Ledger
import LedgerAPI
import LedgerClient
import NIOCore
import NIOPosix
import NodeRPC
import Testing

/// Tests of messages that are too long to be decoded on the node's loop.
@Suite(.serialized) struct LongMessageTests {
    private let node = LedgerBackedNode()

    /// Returns a request that renames one item, so that the item's version shows the order of execution.
    private func renaming(_ number: Int, isValid: Bool = true) -> Request {
        let title = String(repeating: "x", count: isValid ? 400 : 600) + "\(number)"
        let command = Command.upsertItem(UpsertItem(sku: Shop.tea, title: title))
        return Request(id: .mint(), actor: Ledger.Actor(unchecked: "admin"), command: command)
    }

    private func sessionMessage(_ tags: Range<Int>) -> ByteBuffer {
        var bytes: [UInt8] = []
        for tag in tags { SessionCodec.append(renaming(tag), tag: UInt64(tag), to: &bytes) }
        return ByteBuffer(bytes: bytes)
    }

    private func connected(
        limits: LedgerServiceLimits = LedgerServiceLimits(),
        _ body: (GRPCServer, GRPCClientConnection) async throws -> Void
    ) async throws {
        var router = GRPCRouter()
        LedgerServices(node: node, queries: nil, limits: limits).register(in: &router)
        let (group, host) = (MultiThreadedEventLoopGroup.singleton, "127.0.0.1")
        let server = try await GRPCServer.start(on: group, host: host, port: 0, router: router)
        let port = server.localAddress.port ?? 0
        let client = try await GRPCClientConnection.connect(host: host, port: port, on: group)
        await #expect(throws: Never.self) { try await body(server, client) }
        await client.close()
        await server.shutdown(within: .zero)
    }

    /// Runs a session, and returns each command's result in tag order, the final status and the longest response's
    /// size.
    private func session(
        _ messages: [ByteBuffer],
        ends: Bool = true,
        on client: GRPCClientConnection
    ) async -> (words: [String], end: StatusCode, longestMessage: Int) {
        await withCheckedContinuation { continuation in
            client.onLoop { client in
                var results: [TaggedResult] = []
                var longest = 0
                let call = client.startCall(ServicePath.session, deadline: .now() + .seconds(60)) {
                    if case .message(let bytes) = $0 {
                        results += SessionCodec.results(from: bytes.readableBytesSpan) ?? []
                        longest = max(longest, bytes.readableBytes)
                    } else if case .finished(let end) = $0 {
                        let words = results.sorted { $0.tag < $1.tag }.map(\.word)
                        continuation.resume(returning: (words, end.status.code, longest))
                    }
                }
                for message in messages { call.send(message) }
                if ends { call.closeSending() }
            }
        }
    }

    @Test(arguments: [(10, true), (200, false)])
    func `a batch is answered in order, and is decoded on the event loop only if it is short`(
        count: Int,
        isOnLoop: Bool
    ) async throws {
        node.onSubmit { #expect((MultiThreadedEventLoopGroup.currentEventLoop != nil) == isOnLoop) }
        var bytes: [UInt8] = []
        for index in 0..<count {
            SessionCodec.append(renaming(index, isValid: index.isMultiple(of: 2)), to: &bytes)
        }
        try await connected { _, client in
            let answer = try await client.call(ServicePath.batch, ByteBuffer(bytes: bytes))
            let results = SessionCodec.results(from: answer.message.readableBytesSpan)
            #expect(results?.map(\.tag) == Array(0..<UInt64(count)))
            #expect(results?.map(\.word) == (1...count / 2).flatMap { ["\($0)", "malformed"] })
        }
    }

    @Test
    func `answers that don't fit in a batch's response can be fetched by retrying those requests`()
        async throws
    {
        var limits = LedgerServiceLimits()
        limits.batchAnswerBytesMax = 200
        let requests = (0..<30).map { renaming($0) }
        try await connected(limits: limits) { _, client in
            var versions: [String] = []
            var rounds = 0
            while versions.count < requests.count, rounds < requests.count {
                var bytes: [UInt8] = []
                let asked = requests.dropFirst(versions.count)
                for request in asked { SessionCodec.append(request, to: &bytes) }
                let answer = try await client.call(ServicePath.batch, ByteBuffer(bytes: bytes))
                let results = SessionCodec.results(from: answer.message.readableBytesSpan) ?? []
                #expect(results.count == asked.count)
                let told = results.prefix { Int($0.word) != nil }
                #expect(results.dropFirst(told.count).allSatisfy { $0.word == "outcome_unknown" })
                versions += told.map(\.word)
                rounds += 1
            }
            #expect(versions == (1...30).map { "\($0)" })
            #expect(rounds > 2)
        }
    }

    @Test
    func `a session splits one turn's answers into several messages if they exceed the size limit`()
        async throws
    {
        var limits = LedgerServiceLimits()
        limits.sessionMessageBytesMax = 100
        try await connected(limits: limits) { _, client in
            let (words, end, longest) = await session([sessionMessage(0..<30)], on: client)
            #expect(words == (1...30).map { "\($0)" })
            #expect(end == .ok)
            #expect((100..<200).contains(longest))
        }
    }

    @Test func `a short session message never overtakes an earlier long one`() async throws {
        let messages = [0..<200, 200..<201, 201..<400, 400..<401].map(sessionMessage)
        try await connected { _, client in
            let (words, end, _) = await session(messages, on: client)
            #expect(words == (1...401).map { "\($0)" })
            #expect(end == .ok)
        }
    }

    @Test
    func
        `a session refuses commands over its in-flight limit, and accepts more once they are answered`()
        async throws
    {
        var limits = LedgerServiceLimits()
        limits.commandsInFlightMax = 150
        try await connected(limits: limits) { _, client in
            let words = await session([0..<200, 200..<350].map(sessionMessage), on: client).words
            var expected = (1...300).map { "\($0)" }
            expected.insert(contentsOf: repeatElement("overloaded", count: 50), at: 150)
            #expect(words == expected)
        }
    }

    @Test func `a server that shuts down still answers the session message that it is submitting`()
        async throws
    {
        let (submitting, begun) = AsyncStream<Void>.makeStream()
        let gate = DispatchSemaphore(value: 0)
        node.onSubmit {
            begun.finish()
            #expect(gate.wait(timeout: .now() + 10) == .success)
        }
        let message = sessionMessage(0..<200)
        try await connected { server, client in
            async let answered = session([message], ends: false, on: client)
            for await _ in submitting {}
            async let down: Void = server.shutdown(within: .seconds(30))
            // Once new calls are refused, the session has been notified of the shutdown.
            while (try? await client.call("/estoque.v1.ClusterService/GetStatus", ByteBuffer()))
                != nil
            {}
            gate.signal()
            let (words, end, _) = await answered
            #expect(words == (1...200).map { "\($0)" })
            #expect(end == .unavailable)
            await down
        }
    }

    @Test(arguments: [ServicePath.batch, ServicePath.getItem, CommandMethod.sell.path])
    func `an undecodable long message gets the same error as a short one`(path: String) async throws
    {
        try await connected { _, client in
            var statuses: [GRPCStatus?] = []
            for count in [10, 100_000] {
                let end = await #expect(throws: GRPCCallEnd.self) {
                    try await client.call(path, ByteBuffer(repeating: 0xFF, count: count))
                }
                statuses.append(end?.status)
            }
            #expect(statuses[0]?.code == .invalidArgument)
            #expect(statuses[1] == statuses[0])
        }
    }
}

extension TaggedResult {
    /// The item's new version, or the reason why the command failed.
    fileprivate var word: String {
        switch result {
        case .failed(let problem): problem.reason.rawValue.lowercased()
        case .answered(let answer):
            if case .version(let version) = answer.outcome { "\(version)" } else { "\(answer)" }
        }
    }
}
