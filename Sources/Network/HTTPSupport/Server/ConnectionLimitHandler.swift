package import NIOCore
package import NIOHTTP1
package import NetSupport

/// Keeps a connection of the till or staff server within that server's limits on connections and buffered bytes.
package final class ConnectionLimitHandler: ChannelDuplexHandler {
    package typealias InboundIn = HTTPServerRequestPart
    package typealias OutboundIn = HTTPServerResponsePart

    private static let retryDelay = TimeAmount.milliseconds(100)
    /// `TCP_USER_TIMEOUT` of Linux.
    private static let userTimeoutOption = NIOBSDSocket.Option(rawValue: 18)

    private let limiter: ConnectionLimiter
    private let connection: TrackedConnection
    private let share: BufferShare
    private var unanswered = 0
    private var isReceiving = false
    private var retryTimer: Scheduled<Void>?

    /// The connection ends when its peer has taken no byte of an answer for the time of `sendTimeout`.
    package init(
        for channel: any Channel,
        limiter: ConnectionLimiter,
        buffers: BufferBudget,
        sendTimeout: TimeAmount
    ) {
        self.limiter = limiter
        connection = TrackedConnection(channel)
        share = BufferShare(of: buffers, for: connection)
        #if os(Linux)
        // The idle timeout doesn't run during a response. A socket that refuses this has ended.
        try? channel.syncOptions?.setOption(
            .tcpOption(Self.userTimeoutOption),
            value: SocketOptionValue(clamping: sendTimeout.nanoseconds / 1_000_000)
        )
        #endif
    }

    package func handlerAdded(context: ChannelHandlerContext) { acquireSlot() }

    package func handlerRemoved(context: ChannelHandlerContext) { retryTimer?.cancel() }

    /// It is served without one too; but the server accepts nobody else until another has left.
    private func acquireSlot() {
        guard !limiter.acquireHTTPSlot(connection) else { return }
        retryTimer = connection.channel.eventLoop.assumeIsolated().scheduleTask(in: Self.retryDelay)
        {
            self.acquireSlot()
        }
    }

    package func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head: note(unanswered: unanswered + 1, isReceiving: true)
        case .body: break
        case .end: note(unanswered: unanswered, isReceiving: false)
        }
        context.fireChannelRead(data)
    }

    package func write(
        context: ChannelHandlerContext,
        data: NIOAny,
        promise: EventLoopPromise<Void>?
    ) {
        var promise = promise
        switch unwrapOutboundIn(data) {
        case .head: break
        case .body(let body): promise.setOrCascade(to: share.promise(ifLong: body.readableBytes))
        // What can't be parsed is answered too.
        case .end: note(unanswered: max(unanswered - 1, 0), isReceiving: isReceiving)
        }
        context.write(data, promise: promise)
    }

    private func note(unanswered: Int, isReceiving: Bool) {
        (self.unanswered, self.isReceiving) = (unanswered, isReceiving)
        connection.isServingRequest = unanswered > 0 || isReceiving
    }
}
