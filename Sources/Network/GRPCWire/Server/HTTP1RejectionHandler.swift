import NIOCore

/// Answers an HTTP/1 request on a gRPC port with an error that points to the HTTP address.
///
/// The server's HTTP/2 preface would corrupt that response, so it is held back until the client's first bytes arrive.
/// The handler removes itself if they are not HTTP/1.
final class HTTP1RejectionHandler: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private static let methods = ["GET ", "HEAD", "POST", "PUT ", "PATC", "DELE", "OPTI"]
    private static let message =
        "This port speaks gRPC. For browsers and curl, use the node's HTTP address (--http-address).\n"

    private let coalescer: OutboundCoalescer

    init(holding coalescer: OutboundCoalescer) {
        self.coalescer = coalescer
        coalescer.isHeld = true
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let beginning = unwrapInboundIn(data).readableBytesView.prefix(4)
        guard Self.methods.contains(where: { beginning.elementsEqual($0.utf8) }) else {
            coalescer.isHeld = false
            context.fireChannelRead(data)
            context.pipeline.syncOperations.removeHandler(context: context, promise: nil)
            return
        }
        let answer = """
            HTTP/1.1 400 Bad Request\r
            content-type: text/plain; charset=utf-8\r
            content-length: \(Self.message.utf8.count)\r
            connection: close\r
            \r
            \(Self.message)
            """
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: answer)), promise: nil)
        context.close(promise: nil)
    }
}
