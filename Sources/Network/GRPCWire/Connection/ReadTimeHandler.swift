import NIOCore

/// Notes when a client's socket has bytes.
///
/// It stands before TLS, which tells nothing of a record until it is whole: on a slow line that takes seconds.
final class ReadTimeHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let wire: WireConnection

    init(for wire: WireConnection) { self.wire = wire }

    func channelReadComplete(context: ChannelHandlerContext) {
        wire.liveness.readAt = .now()
        context.fireChannelReadComplete()
    }
}
