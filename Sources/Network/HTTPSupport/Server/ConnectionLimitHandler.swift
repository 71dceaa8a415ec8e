package import NIOCore
package import NIOHTTP1
package import NetSupport

/// Keeps a connection of a small server within the places and the memory that all of them share.
package final class ConnectionLimitHandler: ChannelDuplexHandler {
    package typealias InboundIn = HTTPServerRequestPart
    package typealias OutboundIn = HTTPServerResponsePart

    private static let askAgainAfter = TimeAmount.milliseconds(100)
    /// `TCP_USER_TIMEOUT` of Linux.
    private static let deafnessOption = NIOBSDSocket.Option(rawValue: 18)

    private let places: ConnectionLimiter
    private let occupant: TrackedConnection
    private let share: BufferShare
    private var unanswered = 0
    private var isReceiving = false
    private var asking: Scheduled<Void>?

    /// The connection ends when its peer has taken no byte of an answer for the time of `deafness`.
    package init(
        for channel: any Channel,
        places: ConnectionLimiter,
        buffers: BufferBudget,
        deafness: TimeAmount
    ) {
        self.places = places
        occupant = TrackedConnection(channel)
        share = BufferShare(of: buffers, for: occupant)
        #if os(Linux)
        // The idle timeout doesn't run during a response. A socket that refuses this has ended.
        try? channel.syncOptions?.setOption(
            .tcpOption(Self.deafnessOption),
            value: SocketOptionValue(clamping: deafness.nanoseconds / 1_000_000)
        )
        #endif
    }

    package func handlerAdded(context: ChannelHandlerContext) { askForPlace() }

    package func handlerRemoved(context: ChannelHandlerContext) { asking?.cancel() }

    /// It is served without one too; but the server accepts nobody else until another has left.
    private func askForPlace() {
        guard !places.seatHTTP(occupant) else { return }
        asking = occupant.channel.eventLoop.assumeIsolated().scheduleTask(in: Self.askAgainAfter) {
            self.askForPlace()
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
        occupant.isServingRequest = unanswered > 0 || isReceiving
    }
}
