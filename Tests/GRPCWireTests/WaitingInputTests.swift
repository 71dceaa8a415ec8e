import NIOCore
import NIOEmbedded
import NIOPosix
import NetSupport
import Testing

@testable import GRPCWire

@Suite(.timeLimit(.minutes(5))) struct WaitingInputTests {
    private static let piece = 4 << 10

    /// Fake connections on a real event loop, which processes one chunk for each group after each poll.
    private final class Connections {
        let groups: WaitingInput.Groups
        var channels: [String: EmbeddedChannel] = [:]
        var pieces: [(name: String, bytes: ByteBuffer)] = []
        var onPiece: () -> Void = {}
        /// The number of reads requested from the sockets.
        var reads = 0

        init(on loop: any EventLoop) { groups = WaitingInput.Groups(on: loop, budget: .zero) }

        var order: [String] { pieces.map(\.name) }

        func receive(_ bytes: [UInt8], at name: String) {
            let channel =
                channels[name]
                ?? EmbeddedChannel(handlers: [
                    Socket(all: self), WaitingInput(in: groups), Taker(name: name, all: self),
                ])
            channels[name] = channel
            // Fire the same events as a socket's channel does.
            channel.pipeline.syncOperations.fireChannelRead(NIOAny(ByteBuffer(bytes: bytes)))
            channel.pipeline.syncOperations.fireChannelReadComplete()
            channel.read()
        }

        func receive(_ count: Int, at name: String) {
            receive(Array(repeating: 0, count: count), at: name)
        }
    }

    private final class Socket: ChannelOutboundHandler {
        typealias OutboundIn = NIOAny
        unowned let all: Connections

        init(all: Connections) { self.all = all }

        func read(context: ChannelHandlerContext) { all.reads += 1 }
    }

    private final class Taker: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        let name: String
        unowned let all: Connections

        init(name: String, all: Connections) {
            self.name = name
            self.all = all
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            all.pieces.append((name, unwrapInboundIn(data)))
        }

        func channelReadComplete(context: ChannelHandlerContext) { all.onPiece() }
    }

    /// Runs `begin` on an event loop, waits until `isOver`, and returns the result of `look`.
    private func play<Result: Sendable>(
        _ begin: @escaping @Sendable (Connections) -> Void,
        until isOver: @escaping @Sendable (Connections) -> Bool,
        then look: @escaping @Sendable (Connections) -> Result
    ) async throws -> Result {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let result = loop.makePromise(of: Result.self)
        loop.execute {
            let all = Connections(on: loop)
            func wait() {
                guard isOver(all) else { return RunQueue.of(loop).afterNextPoll(wait) }
                result.succeed(look(all))
                for channel in all.channels.values { _ = try? channel.finish() }
            }
            begin(all)
            wait()
        }
        return try await result.futureResult.get()
    }

    @Test func `a short call on an idle connection doesn't wait behind all the busy connections`()
        async throws
    {
        let order = try await play { all in
            for number in 0..<20 { all.receive(4 * Self.piece, at: "busy-\(number)") }
            all.onPiece = { [unowned all] in
                // Wait until every busy connection has had a turn, so that none is left in the idle group.
                guard Set(all.order.dropLast()).count == 20, all.channels["till"] == nil
                else { return }
                all.receive(100, at: "till")
            }
        } until: {
            $0.pieces.count == 81
        } then: {
            $0.order
        }
        let lastBegun = try #require(
            (0..<20).compactMap { order.firstIndex(of: "busy-\($0)") }.max()
        )
        #expect(try #require(order.firstIndex(of: "till")) <= lastBegun + 3)
    }

    @Test func `a busy connection doesn't wait behind many short calls on other connections`()
        async throws
    {
        let order = try await play { all in
            all.receive(2 * Self.piece, at: "shop")
            for number in 0..<200 { all.receive(100, at: "till-\(number)") }
        } until: {
            $0.pieces.count == 202
        } then: {
            $0.order
        }
        #expect(order.lastIndex(of: "shop") == 1)
    }

    @Test func `input keeps its order, and reading pauses while too much is buffered`() async throws
    {
        let bytes = (0..<40_000).map { UInt8($0 % 251) }
        let (taken, reads) = try await play { all in
            for start in stride(from: 0, to: bytes.count, by: 8_000) {
                all.receive(Array(bytes[start..<start + 8_000]), at: "shop")
            }
            #expect(all.reads == 3)
        } until: {
            $0.pieces.count == 10
        } then: {
            ($0.pieces.flatMap(\.bytes.readableBytesView), $0.reads)
        }
        #expect(taken == bytes)
        #expect(reads == 4)
    }

    @Test func `the buffered input of a closed connection is discarded`() async throws {
        let order = try await play { all in
            all.receive(3 * Self.piece, at: "gone")
            all.receive(3 * Self.piece, at: "stays")
            all.channels["gone"]?.pipeline.fireChannelInactive()
        } until: {
            $0.order.count { $0 == "stays" } == 3
        } then: {
            $0.order
        }
        #expect(order == ["gone", "gone", "stays", "stays", "stays"])
    }
}
