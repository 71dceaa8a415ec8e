import Dispatch
import GRPCWire
import Glibc
import NIOCore
import NIOPosix
import NetSupport
import Testing

/// Tests that connections on one event loop take turns, however much one of them sends.
@Suite
struct FairnessTests {
    private static let calls = 400

    /// Returns all of a connection's calls as one block of bytes, as a fast client would send them.
    private func burst(_ path: String) -> [UInt8] {
        let fields = RawPeer.requestHeaders.map { ($0.0, $0.0 == ":path" ? path : $0.1) }
        return (0..<Self.calls).flatMap { number in
            let stream = UInt32(2 * number + 1)
            return RawPeer.headers(stream, fields)
                + RawPeer.message(stream, Array(repeating: 1, count: 100))
        }
    }

    /// Order matters because NIO closes the oldest stream in constant time, and any other in linear time.
    @Test
    func `calls that are sent in one batch are handled and answered in order`()
        async throws
    {
        let handled = Probe<Int?>()
        let answered = Probe<Int>()
        var router = GRPCRouter()
        router.unary(EchoServer.unary) { request, call in
            handled.note(Int(String(buffer: request)))
            call.respond(request)
        }
        try await EchoServer.run(router: router) { _, client in
            client.eventLoop.execute {
                for number in 0..<Self.calls {
                    client.startUnary(EchoServer.unary, ByteBuffer(string: "\(number)")) { _ in
                        answered.note(number)
                    }
                }
            }
            try await answered.wait { $0.count == Self.calls }
            #expect(answered.elements == Array(0..<Self.calls))
            #expect(handled.elements == Array(0..<Self.calls))
        }
    }

    @Test
    func `connections with many queued calls are served in short, alternating turns`() async throws
    {
        let handled = Probe<String>()
        var router = GRPCRouter()
        let paths = ["/test.Turns/A", "/test.Turns/B"]
        for path in paths {
            router.unary(path) { request, call in
                handled.note(path)
                call.respond(request)
            }
        }
        try await withBursts(to: paths, router) {
            let order = try await handled.wait { $0.count == 2 * Self.calls }
            var longest = 0
            var run = 0
            for (index, path) in order.enumerated() {
                run = index > 0 && order[index - 1] == path ? run + 1 : 1
                longest = max(longest, run)
            }
            // A call is about 250 bytes here, so one turn must be much less than a quarter of a burst.
            #expect(longest < Self.calls / 4, "\(longest) calls of one connection in a row")
        }
    }

    @Test func `the event loop polls its sockets again before it has served all buffered calls`()
        async throws
    {
        let (handled, atLook) = (Probe<Void>(), Probe<Int>())
        var router = GRPCRouter()
        router.unary(EchoServer.unary) { request, call in
            handled.note(())
            call.respond(request)
            guard handled.elements.count == 1 else { return }
            RunQueue.of(call.eventLoop).afterNextPoll { atLook.note(handled.elements.count) }
            // Use up the time budget of the group for idle connections.
            usleep(UInt32(RunQueue.budget.nanoseconds / 1_000) + 1)
        }
        try await withBursts(to: Array(repeating: EchoServer.unary, count: 30), router) {
            let counts = try await atLook.wait { !$0.isEmpty }
            // There are 30 connections, each with a burst of 400 calls.
            #expect(counts[0] < 2 * Self.calls)
        }
    }

    /// Sends a burst to each path on its own connection, while the server's loop is blocked until all are sent.
    private func withBursts(
        to paths: [String],
        _ router: GRPCRouter,
        _ check: () async throws -> Void
    ) async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let server = try await GRPCServer.start(
            on: group,
            host: "127.0.0.1",
            port: 0,
            router: router
        )
        var peers: [RawPeer] = []
        for _ in paths {
            let peer = try await RawPeer.connect(to: server)
            peer.send(RawPeer.preface)
            _ = try await peer.frame { $0.type == RawPeer.Frame.settings && $0.flags == 0 }
            peer.send(RawPeer.frame(RawPeer.Frame.settings, 1, 0, []))
            // Wait until the window can hold the whole burst, and the server has read the settings acknowledgement.
            _ = try await peer.frame {
                $0.type == RawPeer.Frame.windowUpdate && $0.streamID == 0
            }
            peer.send(RawPeer.frame(RawPeer.Frame.ping, 0, 0, Array(repeating: 0, count: 8)))
            _ = try await peer.frame { $0.type == RawPeer.Frame.ping && $0.flags == 1 }
            peers.append(peer)
        }

        let isHeld = DispatchSemaphore(value: 0)
        group.next().execute { isHeld.wait() }
        for (peer, path) in zip(peers, paths) { try await peer.sendWhole(burst(path)) }
        isHeld.signal()

        try await check()

        for peer in peers { try await peer.close() }
        await server.shutdown(within: .zero)
        try await group.shutdownGracefully()
    }
}
