import GRPCWire
import LedgerAPI
import LedgerClient
import NIOCore
import NIOPosix
import Testing

/// An answer that takes a line longer than an attempt may last.
struct SlowLineTests {
    private static let text = String(repeating: "a", count: 60_000)

    /// Passes questions on at once and answers at 20 kB a second, of which it loses all beyond `bytesMax`.
    private final class Line: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        private let other: any Channel
        private let isSlow: Bool
        private var left: Int
        private var freeAt = NIODeadline.now()

        init(to other: any Channel, isSlow: Bool, bytesMax: Int = .max) {
            self.other = other
            self.isSlow = isSlow
            left = bytesMax
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            var bytes = unwrapInboundIn(data)
            while left > 0, bytes.readableBytes > 0,
                let piece = bytes.readSlice(length: min(bytes.readableBytes, 1_000))
            {
                left -= piece.readableBytes
                let microseconds = isSlow ? 50 * Int64(piece.readableBytes) : 0
                freeAt = max(freeAt, .now()) + .microseconds(microseconds)
                context.eventLoop.scheduleTask(deadline: freeAt) { [other] in
                    other.writeAndFlush(piece, promise: nil)
                }
            }
        }

        func channelInactive(context: ChannelHandlerContext) { other.close(promise: nil) }

        static func start(to node: NodeAddress, bytesMax: Int) async throws -> any Channel {
            try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .childChannelInitializer { near in
                    ClientBootstrap(group: near.eventLoop)
                        .channelInitializer { far in
                            far.eventLoop.makeCompletedFuture {
                                try far.pipeline.syncOperations.addHandler(
                                    Line(to: near, isSlow: true, bytesMax: bytesMax)
                                )
                            }
                        }
                        .connect(host: node.host, port: node.port)
                        .flatMapThrowing { far in
                            try near.pipeline.syncOperations.addHandler(
                                Line(to: far, isSlow: false)
                            )
                        }
                }
                .bind(host: "127.0.0.1", port: 0)
                .get()
        }
    }

    /// Asks a node behind such a line, and then one beside it; gives how often each was asked.
    private func ask(
        timeout: Duration,
        waitsForArrivingAnswer: Bool = false,
        bytesMax: Int = .max
    ) async throws -> (isAnswered: Bool, asked: [Int]) {
        var answer = ProtoGetDigestResponse()
        answer.digest = Self.text
        let reads: [String: @Sendable (Int) -> Result<[UInt8], GRPCStatus>] = [
            ServicePath.getDigest: { [bytes = answer.wireBytes] _ in .success(bytes) }
        ]
        let nodes = [
            try await FakeNode.start(reads: reads), try await FakeNode.start(reads: reads),
        ]
        let line = try await Line.start(to: nodes[0].address, bytesMax: bytesMax)
        defer { line.close(promise: nil) }
        let slow = NodeAddress(host: "127.0.0.1", port: try #require(line.localAddress?.port))
        var options = ClientOptions()
        options.waitsForArrivingAnswer = waitsForArrivingAnswer
        var found: ProtoGetDigestResponse?
        try await withClient(of: nodes, knowing: [slow, nodes[1].address], options: options) {
            found = try? await $0.ask(
                ServicePath.getDigest,
                ProtoGetDigestRequest(),
                timeout: timeout
            )
        }
        return (found == answer, nodes.map(\.reads.count))
    }

    @Test func `is waited for while it arrives`() async throws {
        #expect(try await ask(timeout: .seconds(30)) == (true, [1, 0]))
    }

    @Test func `is asked for elsewhere when it stops arriving`() async throws {
        #expect(try await ask(timeout: .seconds(10), bytesMax: 30_000) == (true, [1, 1]))
    }

    @Test(arguments: [false, true])
    func `outlasts the time of its call only where that is wanted`(isWanted: Bool) async throws {
        let found = try await ask(timeout: .seconds(2), waitsForArrivingAnswer: isWanted)
        #expect(found == (isWanted, [1, 0]))
    }
}
