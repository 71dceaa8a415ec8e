import HummingbirdCore
import Logging
import NIOCore

/// A connection to a port that HTTP/1 shares with gRPC: its first bytes say whose it is.
struct SharedChannel: ServerChildChannel {
    struct Value: ServerChildChannelValue {
        let channel: any Channel
        /// Nil when it is gRPC's; fails when it has ended without a word.
        let http: EventLoopFuture<ConnectionChannel.Value?>
    }

    let http: ConnectionChannel
    let takeHTTP2: ChannelPreparation

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        let loop = channel.eventLoop
        return loop.makeCompletedFuture {
            try http.prepareChannel?(channel)
            let isHTTP2 = loop.makePromise(of: Bool.self)
            // Runs as soon as it is known, before the bytes go on.
            let chosen: EventLoopFuture<ConnectionChannel.Value?> = isHTTP2.futureResult.flatMap {
                guard $0 else { return http.addHandlers(to: channel, logger: logger).map { $0 } }
                return loop.makeCompletedFuture {
                    try takeHTTP2(channel)
                    return nil
                }
            }
            channel.closeFuture.whenComplete { _ in isHTTP2.fail(ChannelError.eof) }
            chosen.whenFailure { _ in channel.close(promise: nil) }
            try channel.pipeline.syncOperations.addHandler(
                PrefaceReader(isHTTP2, within: http.limits.firstRequestTimeout)
            )
            return Value(channel: channel, http: chosen)
        }
    }

    func handle(value: Value, logger: Logger) async {
        // A cancelled server waits for nobody's first word.
        let connection = await withTaskCancellationHandler {
            try? await value.http.get()
        } onCancel: {
            value.channel.close(promise: nil)
        }
        if let connection { await http.handle(value: connection, logger: logger) }
    }
}

/// Holds the first bytes back until they show whether they are the preface of HTTP/2; then it is gone.
private final class PrefaceReader: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer

    /// A method that HTTP/1 keeps free for this (RFC 9113, 3.4).
    private static let preface = "PRI ".utf8

    private let isHTTP2: EventLoopPromise<Bool>
    private var beginning = ByteBuffer()
    private var isKnown = false

    init(_ isHTTP2: EventLoopPromise<Bool>, within patience: TimeAmount) {
        self.isHTTP2 = isHTTP2
        let timer = isHTTP2.futureResult.eventLoop.scheduleTask(in: patience) {
            isHTTP2.fail(ChannelError.connectTimeout(patience))
        }
        isHTTP2.futureResult.whenComplete { _ in timer.cancel() }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !isKnown else { return context.fireChannelRead(data) }
        beginning.writeImmutableBuffer(unwrapInboundIn(data))
        guard beginning.readableBytes >= Self.preface.count else { return }
        isKnown = true
        isHTTP2.succeed(beginning.readableBytesView.starts(with: Self.preface))
        context.fireChannelRead(wrapInboundOut(beginning))
        context.pipeline.syncOperations.removeHandler(context: context, promise: nil)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        isHTTP2.fail(error)
        context.fireErrorCaught(error)
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is ChannelShouldQuiesceEvent || event as? ChannelEvent == .inputClosed {
            isHTTP2.fail(ChannelError.eof)
        }
        context.fireUserInboundEventTriggered(event)
    }
}
