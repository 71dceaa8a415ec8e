import GRPCWire
import NIOCore
import NIOPosix
import TestSupport
import Testing

@Suite
struct LimitTests {
    private func end(
        of client: GRPCClientConnection,
        _ path: String,
        _ message: ByteBuffer,
        _ metadata: GRPCMetadata = [:]
    ) async -> GRPCCallEnd? {
        do throws(GRPCCallEnd) {
            _ = try await client.call(path, message, metadata: metadata)
            return nil
        } catch {
            return error
        }
    }

    @Test
    func `thousands of calls at once are all answered over few streams`() async throws {
        var limits = GRPCLimits()
        limits.concurrentStreamsMax = 20
        try await EchoServer.run(limits: limits) { _, client in
            let replies = (0..<3_000).map { number in
                client.unary(EchoServer.unary, ByteBuffer(string: "\(number)"))
            }
            for (number, reply) in replies.enumerated() {
                let answer = try await reply.get()
                #expect(answer.message == ByteBuffer(string: "\(number)"))
            }
        }
    }

    @Test
    func `calls beyond the client's queue are refused, and surely did not run`() async throws {
        var limits = GRPCLimits()
        limits.concurrentStreamsMax = 2
        limits.queuedCallsMax = 3
        try await EchoServer.run(limits: limits, clientLimits: limits) { _, client in
            let waiting = (0..<5).map { _ in client.unary(EchoServer.never, ByteBuffer()) }
            let refused = await end(of: client, EchoServer.unary, ByteBuffer())
            #expect(refused?.status.code == .resourceExhausted)
            #expect(refused?.mayHaveRun == false)
            await client.close()
            for reply in waiting {
                await #expect(throws: GRPCCallEnd.self) { try await reply.get() }
            }
        }
    }

    @Test
    func
        `a message over the limit is RESOURCE_EXHAUSTED in either direction, and harms no other call`()
        async throws
    {
        var limits = GRPCLimits()
        limits.receivedMessageBytesMax = 1_000
        let large = ByteBuffer(repeating: 1, count: 1_001)
        try await EchoServer.run(limits: limits) { _, client in
            #expect(
                await end(of: client, EchoServer.unary, large)?.status.code == .resourceExhausted
            )
            #expect(await end(of: client, EchoServer.unary, ByteBuffer()) == nil)
        }
        try await EchoServer.run(clientLimits: limits) { _, client in
            #expect(
                await end(of: client, EchoServer.unary, large)?.status.code == .resourceExhausted
            )
            #expect(await end(of: client, EchoServer.unary, ByteBuffer()) == nil)
        }
    }

    @Test
    func `connections beyond the limit are closed, those before live on`() async throws {
        var limits = GRPCLimits()
        limits.connectionsMax = 1
        limits.overflowConnectionsMax = 0
        try await EchoServer.run(limits: limits) { server, client in
            let status = await #expect(throws: GRPCStatus.self) {
                try await GRPCClientConnection.connect(
                    host: "127.0.0.1",
                    port: server.localAddress.port ?? 0,
                    on: MultiThreadedEventLoopGroup.singleton
                )
            }
            #expect(status?.code == .unavailable)
            #expect(status?.message.contains("too many connections") == true)
            #expect(await end(of: client, EchoServer.unary, ByteBuffer()) == nil)
            #expect(server.connectionCount == 1)
        }
    }

    @Test
    func `some connections beyond the limit are told why, and then closed`() async throws {
        var limits = GRPCLimits()
        limits.connectionsMax = 1
        limits.evictionIdleTime = .hours(1)
        limits.overflowConnectionsMax = 1
        limits.overflowTimeout = .seconds(3)
        var router = EchoServer.router
        router.whenFull = { GRPCStatus(.unavailable, "next door") }
        try await EchoServer.run(limits: limits, router: router) { server, client in
            func connect() async throws -> GRPCClientConnection {
                try await GRPCClientConnection.connect(
                    host: "127.0.0.1",
                    port: server.localAddress.port ?? 0,
                    on: MultiThreadedEventLoopGroup.singleton
                )
            }
            let late = try await connect()
            #expect(
                await end(of: late, EchoServer.unary, ByteBuffer())?.status.message == "next door"
            )
            await #expect(throws: GRPCStatus.self) { try await connect() }
            try await eventually("the first of them is closed") { (try? await connect()) != nil }
            #expect(await end(of: client, EchoServer.unary, ByteBuffer()) == nil)
            #expect(server.connectionCount == 1)
        }
    }

    @Test
    func `an idle connection gives way to a new one with a call, and a busy one stays`()
        async throws
    {
        var limits = GRPCLimits()
        limits.connectionsMax = 2
        limits.evictionIdleTime = .zero
        limits.overflowConnectionsMax = 1
        limits.overflowTimeout = .seconds(60)
        try await EchoServer.run(limits: limits) { server, busy in
            func connect() async throws -> GRPCClientConnection {
                try await GRPCClientConnection.connect(
                    host: "127.0.0.1",
                    port: server.localAddress.port ?? 0,
                    on: MultiThreadedEventLoopGroup.singleton
                )
            }
            _ = busy.unary(EchoServer.never, ByteBuffer())
            #expect(await end(of: busy, EchoServer.unary, ByteBuffer()) == nil)
            let idle = try await connect()
            #expect(await end(of: idle, EchoServer.unary, ByteBuffer()) == nil)
            let late = try await connect()
            #expect(await end(of: idle, EchoServer.unary, ByteBuffer()) == nil)
            try await eventually("the third has a place") {
                await end(of: late, EchoServer.unary, ByteBuffer()) == nil
            }
            try await eventually("the idle one is told") {
                await end(of: idle, EchoServer.unary, ByteBuffer())?.mayHaveRun == false
            }
            #expect(await end(of: busy, EchoServer.unary, ByteBuffer()) == nil)
            #expect(server.connectionCount == 2)
            // It has left its place beyond the limit to the next.
            try await connect().close()
            await late.close()
        }
    }

    @Test
    func `strangers give way, the longest there first, and who is known stays`() async throws {
        var limits = GRPCLimits()
        limits.connectionsMax = 3
        limits.overflowConnectionsMax = 0
        var router = EchoServer.router
        router.admission = { call in
            guard call.metadata["authorization"] != nil else {
                return GRPCStatus(.unauthenticated, "who are you?")
            }
            call.markCallerAuthenticated()
            return nil
        }
        func connect(to server: GRPCServer) async throws -> GRPCClientConnection {
            try await GRPCClientConnection.connect(
                host: "127.0.0.1",
                port: server.localAddress.port ?? 0,
                on: MultiThreadedEventLoopGroup.singleton
            )
        }
        func isServed(_ client: GRPCClientConnection) async -> Bool {
            await end(of: client, EchoServer.unary, ByteBuffer(), ["authorization": "me"]) == nil
        }
        try await EchoServer.run(limits: limits, router: router) { server, known in
            #expect(await isServed(known))
            let first = try await connect(to: server)
            let refusal = await end(of: first, EchoServer.unary, ByteBuffer())
            #expect(refusal?.status.code == .unauthenticated)
            let second = try await connect(to: server)
            let third = try await connect(to: server)
            #expect(await isServed(second))
            #expect(await isServed(third))
            #expect(await !isServed(first))
            #expect(await isServed(known))
            // Nobody is left who would have to go.
            await #expect(throws: GRPCStatus.self) { try await connect(to: server) }
            for client in [first, second, third] { await client.close() }
        }
    }

    @Test
    func `a client that does not read its answers is cut off`() async throws {
        var limits = GRPCLimits()
        limits.pendingOutputBytesMax = 1_000_000
        var router = EchoServer.router
        let cancellations = Probe<StatusCode>()
        router.serverStreaming("/test.L/Flood") { _, call in
            call.onEvent = { event in
                if case .cancelled(let status) = event { cancellations.note(status.code) }
            }
            for _ in 0..<200 { call.send(ByteBuffer(repeating: 1, count: 65_536)) }
        }
        try await EchoServer.run(limits: limits, router: router) { server, client in
            let peer = try await RawPeer.connect(to: server, readsAnswers: false)
            let fields = RawPeer.requestHeaders.map {
                $0.0 == ":path" ? ($0.0, "/test.L/Flood") : $0
            }
            peer.send(RawPeer.preface + RawPeer.headers(1, fields) + RawPeer.message(1, []))
            try await cancellations.wait { $0 == [.unavailable] }
            #expect(await end(of: client, EchoServer.unary, ByteBuffer()) == nil)
            try await peer.close()
        }
    }

    @Test
    func `an answer that is too long fails its call, and no other`() async throws {
        var limits = GRPCLimits()
        limits.pendingOutputBytesMax = 1_000_000
        var router = EchoServer.router
        router.unary("/test.L/Long") { _, call in
            call.respond(ByteBuffer(repeating: 1, count: 20_000_000))
        }
        try await EchoServer.run(limits: limits, router: router) { _, client in
            let status = await end(of: client, "/test.L/Long", ByteBuffer())?.status
            #expect(status?.code == .resourceExhausted)
            #expect(status?.message.hasSuffix("ask for less at once") == true)
            #expect(await end(of: client, EchoServer.unary, ByteBuffer()) == nil)
        }
    }

    @Test(arguments: [
        ([3_000_000, 10], 2, StatusCode.ok),
        ([3_000_000, 600_000, 600_000, 10], 2, .unavailable),
        ([400_000, 400_000, 400_000, 400_000], 3, .unavailable),
    ])
    func
        `long messages arrive as far as they have room, and the connection stays`(
            lengths: [Int],
            arriving: Int,
            code: StatusCode
        ) async throws
    {
        var limits = GRPCLimits()
        limits.pendingOutputBytesMax = 1_000_000
        var router = EchoServer.router
        router.serverStreaming("/test.L/Long") { _, call in
            for length in lengths { call.send(ByteBuffer(repeating: 1, count: length)) }
            call.finish()
        }
        try await EchoServer.run(limits: limits, router: router) { _, client in
            let (arrived, ends) = (Probe<Int>(), Probe<StatusCode>())
            client.onLoop { client in
                let call = client.startCall("/test.L/Long") { event in
                    if case .message(let bytes) = event { arrived.note(bytes.readableBytes) }
                    if case .finished(let end) = event { ends.note(end.status.code) }
                }
                call.send(ByteBuffer())
                call.closeSending()
            }
            try await ends.wait { $0 == [code] }
            try await arrived.wait { $0 == Array(lengths.prefix(arriving)) }
            #expect(await end(of: client, EchoServer.unary, ByteBuffer()) == nil)
        }
    }

    /// A message of 12,000 bytes is whole, but its call isn't.
    @Test(arguments: [1_000_000, 12_000] as [UInt32])
    func `unfinished requests of many streams are bounded together`(length: UInt32) async throws {
        var limits = GRPCLimits()
        limits.bufferedInputBytesMax = 50_000
        try await EchoServer.run(limits: limits) { server, _ in
            let peer = try await RawPeer.connect(to: server)
            var bytes = RawPeer.preface
            for stream in stride(from: UInt32(1), through: 9, by: 2) {
                bytes += RawPeer.headers(stream)
                bytes += RawPeer.message(
                    stream,
                    claimedLength: length,
                    Array(repeating: 1, count: 12_000),
                    endStream: false
                )
            }
            peer.send(bytes)
            let answer = try await peer.frame { $0.type == RawPeer.Frame.headers }
            #expect(answer?.streamID == 9)
            #expect(try peer.decode(answer)["grpc-status"] == "8")
            try await peer.close()
        }
    }
}
