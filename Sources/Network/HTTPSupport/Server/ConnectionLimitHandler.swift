package import NIOCore
package import NIOHTTP1
package import NetSupport

/// Keeps a connection of the till or staff server within that server's limits on connections and buffered bytes.
package final class ConnectionLimitHandler: ChannelDuplexHandler {
    package typealias InboundIn = HTTPServerRequestPart
    package typealias OutboundIn = HTTPServerResponsePart

    private static let retryDelay = TimeAmount.milliseconds(100)
    /// Linux's `TCP_USER_TIMEOUT` socket option.
    private static let userTimeoutOption = NIOBSDSocket.Option(rawValue: 18)

    private let limiter: ConnectionLimiter
    private let connection: TrackedConnection
    private let share: BufferShare
    private var unanswered = 0
    private var isReceiving = false
    private var retryTimer: Scheduled<Void>?

    /// Creates the handler; the connection is closed if its peer accepts no response bytes for `sendTimeout`.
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
        // This is needed because the idle timeout doesn't run during a response. It fails only on a closed socket.
        try? channel.syncOptions?.setOption(
            .tcpOption(Self.userTimeoutOption),
            value: SocketOptionValue(clamping: sendTimeout.nanoseconds / 1_000_000)
        )
        #endif
    }

    package func handlerAdded(context: ChannelHandlerContext) { acquireSlot() }

    package func handlerRemoved(context: ChannelHandlerContext) { retryTimer?.cancel() }

    /// Retries until it gets a slot; meanwhile this connection is served, but the listener accepts no others.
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
        // Clamp at zero, because a request that can't be parsed gets a response without having been counted.
        case .end: note(unanswered: max(unanswered - 1, 0), isReceiving: isReceiving)
        }
        context.write(data, promise: promise)
    }

    private func note(unanswered: Int, isReceiving: Bool) {
        (self.unanswered, self.isReceiving) = (unanswered, isReceiving)
        connection.isServingRequest = unanswered > 0 || isReceiving
    }
}
