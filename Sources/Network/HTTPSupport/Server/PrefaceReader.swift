import NIOCore

/// Detects from its first bytes whether a connection on a shared port uses HTTP/1 or gRPC.
///
/// It holds those bytes back until the protocol's handlers are in place, and then removes itself.
final class PrefaceReader: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer

    /// HTTP/2 begins with a method that HTTP/1 reserves for this purpose (RFC 9113, 3.4).
    private static let preface = "PRI ".utf8

    private let timeout: TimeAmount
    private let http1: ChannelPreparation
    private let http2: ChannelPreparation
    private var timer: Scheduled<Void>?
    private var firstBytes = ByteBuffer()
    private var isDecided = false

    init(
        timeout: TimeAmount,
        http1: @escaping ChannelPreparation,
        http2: @escaping ChannelPreparation
    ) {
        self.timeout = timeout
        self.http1 = http1
        self.http2 = http2
    }

    func handlerAdded(context: ChannelHandlerContext) {
        timer = context.eventLoop.scheduleTask(in: timeout) { [channel = context.channel] in
            channel.close(promise: nil)
        }
    }

    func handlerRemoved(context: ChannelHandlerContext) { timer?.cancel() }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !isDecided else { return context.fireChannelRead(data) }
        firstBytes.writeImmutableBuffer(unwrapInboundIn(data))
        guard firstBytes.readableBytes >= Self.preface.count else { return }
        isDecided = true
        let setUp = firstBytes.readableBytesView.starts(with: Self.preface) ? http2 : http1
        do {
            try setUp(context.channel)
        } catch {
            return context.close(promise: nil)
        }
        context.fireChannelRead(wrapInboundOut(firstBytes))
        context.pipeline.syncOperations.removeHandler(context: context, promise: nil)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        if isDecided { context.fireErrorCaught(error) } else { context.close(promise: nil) }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if !isDecided, event is ChannelShouldQuiesceEvent || event as? ChannelEvent == .inputClosed
        {
            context.close(promise: nil)
        }
        context.fireUserInboundEventTriggered(event)
    }
}
