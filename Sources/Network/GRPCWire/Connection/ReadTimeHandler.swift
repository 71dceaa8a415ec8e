import NIOCore

/// Records when a client's socket last received bytes.
///
/// The handler sits before TLS, which delivers nothing until a record is complete. On a slow link that takes seconds.
final class ReadTimeHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let wire: WireConnection

    init(for wire: WireConnection) { self.wire = wire }

    func channelReadComplete(context: ChannelHandlerContext) {
        wire.liveness.readAt = .now()
        context.fireChannelReadComplete()
    }
}
