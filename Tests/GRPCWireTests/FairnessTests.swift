import Dispatch
import GRPCWire
import Glibc
import NIOCore
import NIOPosix
import NetSupport
import Testing

/// What shares a loop takes turns, however much one of them has to say.
@Suite
struct FairnessTests {
    private static let calls = 400

    /// All calls of one connection in one piece, as a client in a hurry sends them.
    private func burst(_ path: String) -> [UInt8] {
        let fields = RawPeer.requestHeaders.map { ($0.0, $0.0 == ":path" ? path : $0.1) }
        return (0..<Self.calls).flatMap { number in
            let stream = UInt32(2 * number + 1)
            return RawPeer.headers(stream, fields)
                + RawPeer.message(stream, Array(repeating: 1, count: 100))
        }
    }

    /// HTTP/2's tables close the oldest stream at once, and any other in a step for each that is open.
    @Test
    func `calls that are made and answered in one go end in their order, at both ends`()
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
    func `connections with many calls take turns, a little of each at a time`() async throws {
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
            // A call has some 250 bytes here; a quarter of a burst is more than a turn may take.
            #expect(longest < Self.calls / 4, "\(longest) calls of one connection in a row")
        }
    }

    @Test func `the loop looks at its sockets again before it has served all that it found`()
        async throws
    {
        let (handled, atLook) = (Probe<Void>(), Probe<Int>())
        var router = GRPCRouter()
        router.unary(EchoServer.unary) { request, call in
            handled.note(())
            call.respond(request)
            guard handled.elements.count == 1 else { return }
            RunQueue.of(call.eventLoop).afterNextPoll { atLook.note(handled.elements.count) }
            // Uses up the budget of the connections that were idle.
            usleep(UInt32(RunQueue.budget.nanoseconds / 1_000) + 1)
        }
        try await withBursts(to: Array(repeating: EchoServer.unary, count: 30), router) {
            let counts = try await atLook.wait { !$0.isEmpty }
            // A connection's burst has 400 calls, and there are 30 of them.
            #expect(counts[0] < 2 * Self.calls)
        }
    }

    /// Has a connection send a burst to each path; the server looks up only when all lie before it.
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
            // The whole burst must fit the window, and the acknowledgement be read by then.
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
