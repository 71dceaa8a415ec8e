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
    func `thousands of concurrent calls are all answered over a few streams`() async throws {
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
    func `a call over the client's queue limit is refused, and is reported as not having run`()
        async throws
    {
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
    func `a connection over the limit is closed, and existing connections keep working`()
        async throws
    {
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
    func `an overflow connection gets the server-full error for its calls, and is then closed`()
        async throws
    {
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
            try await eventually("the overflow connection is closed") {
                (try? await connect()) != nil
            }
            #expect(await end(of: client, EchoServer.unary, ByteBuffer()) == nil)
            #expect(server.connectionCount == 1)
        }
    }

    @Test
    func
        `a full server evicts an idle connection for a new one that makes a call, but never a busy one`()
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
            try await eventually("the third connection has a slot") {
                await end(of: late, EchoServer.unary, ByteBuffer()) == nil
            }
            try await eventually("the idle connection is evicted") {
                await end(of: idle, EchoServer.unary, ByteBuffer())?.mayHaveRun == false
            }
            #expect(await end(of: busy, EchoServer.unary, ByteBuffer()) == nil)
            #expect(server.connectionCount == 2)
            // The late connection has freed its overflow slot for the next one.
            try await connect().close()
            await late.close()
        }
    }

    @Test
    func
        `a full server evicts the oldest unauthenticated connection, and keeps authenticated ones`()
        async throws
    {
        var limits = GRPCLimits()
        limits.connectionsMax = 3
        limits.overflowConnectionsMax = 0
        var router = EchoServer.router
        router.authenticatesCallers = { true }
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
            // All remaining connections are authenticated, so none can be evicted.
            await #expect(throws: GRPCStatus.self) { try await connect(to: server) }
            for client in [first, second, third] { await client.close() }
        }
    }

    @Test
    func `a client that doesn't read its responses is disconnected`() async throws {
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
    func `an oversized response fails only its own call`() async throws {
        var limits = GRPCLimits()
        limits.pendingOutputBytesMax = 1_000_000
        var router = EchoServer.router
        router.unary("/test.L/Long") { _, call in
            call.respond(ByteBuffer(repeating: 1, count: 20_000_000))
        }
        try await EchoServer.run(limits: limits, router: router) { _, client in
            let status = await end(of: client, "/test.L/Long", ByteBuffer())?.status
            #expect(status?.code == .resourceExhausted)
            #expect(status?.message.hasSuffix("request less at once") == true)
            #expect(await end(of: client, EchoServer.unary, ByteBuffer()) == nil)
        }
    }

    @Test(arguments: [
        ([3_000_000, 10], 2, StatusCode.ok),
        ([3_000_000, 600_000, 600_000, 10], 2, .unavailable),
        ([400_000, 400_000, 400_000, 400_000], 3, .unavailable),
    ])
    func
        `a stream fails when its large messages overflow the buffer, but the connection survives`(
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

    /// With a length of 12,000 the message is complete, but its call hasn't ended, so it still counts.
    @Test(arguments: [1_000_000, 12_000] as [UInt32])
    func `incomplete requests on many streams share one limit for the connection`(
        length: UInt32
    ) async throws {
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
