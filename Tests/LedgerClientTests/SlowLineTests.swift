import GRPCWire
import Ledger
import LedgerAPI
import LedgerClient
import NIOCore
import NIOPosix
import TestSupport
import Testing

/// Tests answers that take longer to cross a slow link than the attempt timeout.
struct SlowLineTests {
    private static var answer: ProtoGetDigestResponse {
        var answer = ProtoGetDigestResponse()
        answer.digest = String(repeating: "a", count: 60_000)
        return answer
    }

    /// A proxy that forwards requests at once and responses at 20 kB/s, dropping everything after `bytesMax`.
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

    /// Runs `body` with a client of one node behind a slow link and one direct node; returns each node's read count.
    private func withLine(
        bytesMax: Int = .max,
        change: (inout ClientOptions) -> Void = { _ in },
        _ body: (EstoqueClient, _ slow: FakeNode) async throws -> Void
    ) async throws -> [Int] {
        let reads: [String: @Sendable (Int) -> Result<[UInt8], GRPCStatus>] = [
            ServicePath.getDigest: { _ in .success(Self.answer.wireBytes) }
        ]
        let nodes = [
            try await FakeNode.start(reads: reads), try await FakeNode.start(reads: reads),
        ]
        let line = try await Line.start(to: nodes[0].address, bytesMax: bytesMax)
        defer { line.close(promise: nil) }
        let slow = NodeAddress(host: "127.0.0.1", port: try #require(line.localAddress?.port))
        var options = ClientOptions()
        change(&options)
        try await withClient(of: nodes, knowing: [slow, nodes[1].address], options: options) {
            try await body($0, nodes[0])
        }
        return nodes.map(\.reads.count)
    }

    private func isAnswered(_ client: EstoqueClient, within timeout: Duration) async -> Bool {
        let question = ProtoGetDigestRequest()
        return (try? await client.ask(question, timeout: timeout))
            == Self.answer
    }

    @Test func `the client waits past the attempt timeout while an answer is still arriving`()
        async throws
    {
        let asked = try await withLine { client, _ in
            #expect(await isAnswered(client, within: .seconds(30)))
        }
        #expect(asked == [1, 0])
    }

    @Test func `the client retries on another node when an answer stops arriving`() async throws {
        let asked = try await withLine(bytesMax: 30_000) { client, _ in
            #expect(await isAnswered(client, within: .seconds(10)))
        }
        #expect(asked == [1, 1])
    }

    @Test(arguments: [false, true])
    func `an arriving answer outlasts the call's timeout only with waitsForArrivingAnswer`(
        isWanted: Bool
    ) async throws {
        let asked = try await withLine {
            $0.waitsForArrivingAnswer = isWanted
        } _: { client, _ in
            #expect(await isAnswered(client, within: .seconds(2)) == isWanted)
        }
        #expect(asked == [1, 0])
    }

    @Test func `a small flow-control window lets a later answer overtake a large one`() async throws
    {
        _ = try await withLine {
            $0.aheadBytesMax = 8 << 10
        } _: { client, slow in
            async let isLongAnswered = isAnswered(client, within: .seconds(30))
            try await eventually("it is on its way") { slow.reads.count == 1 }
            _ = try await client.send(Sample.sell, timeout: .seconds(2))
            #expect(await isLongAnswered)
        }
    }
}
