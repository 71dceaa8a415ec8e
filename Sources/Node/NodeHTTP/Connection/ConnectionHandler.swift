import Access
import ChangeFeed
import HTTPCommon
import HTTPSupport
import LedgerAPI
import NIOCore
import NIOHTTP1
import NetSupport
import NodeRoutes

/// Sits between the HTTP parser and the ``ResponderHandler``: it answers reads itself, passes other requests on, and
/// enforces the limits on clients.
///
/// It handles one request at a time. Input that arrives meanwhile waits in `backlog`, and the socket isn't read until
/// the backlog is empty. A read's reply bypasses the encoder and is written as raw bytes in the loop turn that parsed
/// the request, with no task and no thread hop.
/// The phases and their transitions:
/// ```
///  idle ──▶ collecting ──▶ idle                          answered at once
///   │            ├───────▶ waiting ──▶ idle              answered later by the node
///   │            ├──────────┴▶ compressing ──▶ idle      a large reply is gzipped on another thread
///   │            ╰───────▶ watching ──▶ idle             a long poll is answered; a stream ends by lingering
///   ├──▶ delegated ──▶ idle                              answered by the responder
///   ╰── any ──▶ lingering                                the last reply is sent, and the peer should close
/// ```
/// The handler is confined to its connection's event loop.
final class ConnectionHandler: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    /// An input from the connection; events are processed in the order of arrival.
    enum Event {
        case part(HTTPServerRequestPart)
        case malformed(HTTPProblem)
        case inputClosed

        /// The approximate memory that the event uses beyond its text; a short request grows twentyfold when parsed.
        var overheadBytes: Int {
            if case .part(.head(let head)) = self { 256 + 48 * head.headers.count } else { 64 }
        }
    }

    enum Phase {
        /// Between requests.
        case idle
        /// A read's head has arrived, but not its end.
        case collecting(RequestContext, RequestTarget, body: ByteBuffer)
        /// The node is working on the read.
        case waiting(RequestContext, ReadRequest)
        /// The reply is ready, and another thread is compressing its body.
        case compressing(RequestContext, Reply)
        /// The responder is handling the request.
        case delegated(RequestContext, Delegation)
        /// The request is a change feed watcher, and the `FeedHub` writes the response.
        case watching(RequestContext, Watcher)
        /// The server has closed its side, and discards any further input.
        case lingering
    }

    /// The progress of a request that was delegated to the responder.
    struct Delegation {
        var requestEnded = false
        var responseEnded = false
        var status = 0
    }

    let eventLoop: any EventLoop
    let service: ReadService
    let metrics: HTTPMetrics
    let limits: HTTPLimits
    let feed: Feed
    let connection: TrackedConnection
    private let limiter: ConnectionLimiter
    private let share: BufferShare

    var phase = Phase.idle
    /// The body bytes received so far for the current request, charged to the buffer budget.
    var bodyBytes = 0 {
        didSet { share.add(bodyBytes - oldValue) }
    }
    private var backlog = CircularBuffer<Event>()
    /// The memory of all events queued since the backlog was last empty, charged to the buffer budget.
    private var backlogBytes = 0 {
        didSet { share.add(backlogBytes - oldValue) }
    }
    /// Numbers the requests, so that a late result isn't mistaken for that of a later request.
    var nextRequestNumber: UInt64 = 0
    var isQuiescing = false
    var admission = AdmissionClass.served
    /// The peer's IP address; if it is a trusted proxy, each request may come from a different client.
    private(set) var peer: IPAddress?
    var date = HTTPDate()
    var deadline = NIODeadline.distantFuture
    var timer: Scheduled<Void>?
    var timerAt = NIODeadline.distantFuture
    /// Whether an event stream's head has been sent, after which this connection can serve nothing else.
    var isStreaming = false
    /// When the access of the stream's caller was last checked.
    var admittedAt = NIODeadline.uptimeNanoseconds(0)
    private var isDraining = false
    private var isReadHeld = false
    private var needsFlush = false
    private var isCounted = false
    private(set) var context: ChannelHandlerContext?
    /// The encoder's context; writing to it sends raw bytes towards the socket, bypassing the encoder.
    private var encoder: ChannelHandlerContext?

    init(
        channel: any Channel,
        service: ReadService,
        metrics: HTTPMetrics,
        limits: HTTPLimits,
        feed: Feed,
        limiter: ConnectionLimiter,
        buffers: BufferBudget
    ) {
        eventLoop = channel.eventLoop
        self.service = service
        self.metrics = metrics
        self.limits = limits
        self.feed = feed
        self.limiter = limiter
        connection = TrackedConnection(channel)
        share = BufferShare(of: buffers, for: connection)
    }

    // MARK: The channel's life

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        encoder = try? context.pipeline.syncOperations.context(
            handlerType: HTTPResponseEncoder.self
        )
        if context.channel.isActive { becameActive() }
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        closed()
        self.context = nil
        encoder = nil
    }

    func channelActive(context: ChannelHandlerContext) {
        becameActive()
        context.fireChannelActive()
    }

    func channelInactive(context: ChannelHandlerContext) {
        closed()
        context.fireChannelInactive()
    }

    private func becameActive() {
        guard !isCounted else { return }
        isCounted = true
        peer = context?.remoteAddress.flatMap { IPAddress($0) }
        let connections = metrics.connectionOpened()
        if !limiter.acquireHTTPSlot(connection) {
            admission = AdmissionClass(beyondLimit: connections, limits)
        }
        switch admission {
        case .served: setDeadline(.now() + limits.firstRequestTimeout)
        case .spare: setDeadline(.now() + limits.lingerTimeout)
        case .rejected:
            metrics.connectionWasRefused()
            refuse(HTTPProblem(.tooManyConnections))
        }
    }

    private func closed() {
        timer?.cancel()
        timer = nil
        backlog.removeAll()
        switch phase {
        case .collecting(let current, _, _), .waiting(let current, _),
            .compressing(let current, _):
            record(current, status: nil, at: .now())
        case .delegated(let current, let delegated):
            // A request that was answered before its body ended has already been recorded.
            if !delegated.responseEnded { record(current, status: nil, at: .now()) }
        case .watching(let current, let watcher):
            forget(watcher)
            if !isStreaming { record(current, status: nil, at: .now()) }
        case .idle, .lingering: break
        }
        phase = .lingering
        if isCounted {
            isCounted = false
            metrics.connectionClosed()
        }
    }

    // MARK: Inbound

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        arrived(.part(unwrapInboundIn(data)))
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        flushIfNeeded()
        context.fireChannelReadComplete()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard let error = error as? HTTPParserError else { return context.fireErrorCaught(error) }
        metrics.requestWasMalformed()
        arrived(.malformed(.malformed(error)))
        flushIfNeeded()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        switch event {
        case ChannelEvent.inputClosed: arrived(.inputClosed)
        case is ChannelShouldQuiesceEvent: quiesce(event)
        default: context.fireUserInboundEventTriggered(event)
        }
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        drain()
        flushIfNeeded()
        if case .watching(_, let watcher) = phase, context.channel.isWritable {
            feed.hub(on: eventLoop).flush(watcher)
        }
        context.fireChannelWritabilityChanged()
    }

    /// Applies backpressure: the socket is read only when the backlog is empty.
    func read(context: ChannelHandlerContext) {
        if backlog.isEmpty { context.read() } else { isReadHeld = true }
    }

    private func arrived(_ event: Event) {
        backlog.append(event)
        drain()
        if let waiting = backlog.last { backlogBytes += waiting.overheadBytes }
    }

    /// Processes queued events for as long as the current phase accepts them.
    ///
    /// It guards against re-entry, because a write can trigger a writability change in the middle of a step.
    func drain() {
        guard !isDraining else { return }
        isDraining = true
        while !backlog.isEmpty, takesEvents { process(backlog.removeFirst()) }
        if backlog.isEmpty { backlogBytes = 0 }
        isDraining = false
        if backlog.isEmpty, isReadHeld {
            isReadHeld = false
            context?.read()
        }
    }

    /// Whether the next event can be processed: the phase accepts it and, between requests, the channel is writable.
    private var takesEvents: Bool {
        switch phase {
        case .idle: context?.channel.isWritable ?? true
        case .collecting, .lingering: true
        case .waiting, .compressing: false
        // A stream is the connection's last response, so further input is read and discarded.
        case .watching: isStreaming
        case .delegated(_, let delegated): !delegated.requestEnded
        }
    }

    /// The client has closed its side, but may still be reading replies.
    func inputClosed() {
        flushIfNeeded()
        guard case .idle = phase, let encoder else {
            context?.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
            return
        }
        // An empty write completes when everything before it has been sent.
        encoder.writeAndFlush(NIOAny(ByteBuffer())).whenComplete { [channel = encoder.channel] _ in
            channel.close(promise: nil)
        }
    }

    private func quiesce(_ event: Any) {
        isQuiescing = true
        switch phase {
        case .collecting: setDeadline(min(deadline, .now() + limits.lingerTimeout))
        case .waiting, .compressing: break
        case .watching(_, let watcher): feed.hub(on: eventLoop).end(watcher)
        // The next handler closes an idle connection, and a busy one after its response.
        case .idle, .delegated, .lingering: context?.fireUserInboundEventTriggered(event)
        }
    }

    // MARK: Outbound

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard case .delegated(let current, var delegated) = phase else {
            promise?.fail(ChannelError.ioOnClosedChannel)
            return
        }
        var part = unwrapOutboundIn(data)
        if case .head(var head) = part {
            delegated.status = Int(head.status.code)
            if isLast(current) { head.headers.replaceOrAdd(name: "connection", value: "close") }
            for (name, value) in current.origin.trace.headers {
                head.headers.add(name: name, value: value)
            }
            part = .head(head)
        }
        guard case .end = part else {
            var promise = promise
            if case .body(let body) = part {
                promise.setOrCascade(to: share.promise(ifLong: body.readableBytes))
            }
            phase = .delegated(current, delegated)
            context.write(wrapOutboundOut(part), promise: promise)
            return
        }
        delegated.responseEnded = true
        phase = .delegated(current, delegated)
        context.write(wrapOutboundOut(part), promise: promise)
        needsFlush = true
        record(current, status: delegated.status, at: .now())
        if isLast(current) {
            linger()
        } else if delegated.requestEnded {
            becomeIdle(at: .now())
            drain()
        }
        flushIfNeeded()
    }

    /// Records a finished request in the metrics and the access log.
    ///
    /// The status is nil if the connection closed before a reply.
    func record(_ current: RequestContext, status: Int?, at now: NIODeadline) {
        if let status {
            metrics.finished(current, status: status, at: now)
        } else {
            metrics.abandoned(current)
        }
        guard let log = service.configuration.requestLog, log.isAccessLogOn, let context else {
            return
        }
        log.finished(
            current.head,
            status: status,
            since: current.startedAt,
            from: current.origin,
            on: context.channel,
            service.configuration.authorizer
        )
    }

    /// Returns whether the connection must close after this request.
    func isLast(_ current: RequestContext) -> Bool {
        isQuiescing || current.isLast || admission != .served
    }

    /// Writes raw bytes, bypassing the HTTP encoder.
    func writeBytes(_ bytes: ByteBuffer) {
        encoder?.write(NIOAny(bytes), promise: share.promise(ifLong: bytes.readableBytes))
        needsFlush = true
    }

    func flushIfNeeded() {
        guard needsFlush else { return }
        needsFlush = false
        context?.flush()
    }

    /// Half-closes the connection and waits for the peer to close.
    ///
    /// A full close with unread input would reset the connection, and the client could lose the reply. The peer has
    /// `clientTimeout` to read the reply, and only then does the short linger timeout start.
    func linger() {
        phase = .lingering
        bodyBytes = 0
        setDeadline(.now() + limits.clientTimeout)
        needsFlush = false
        context?.flush()
        let isOut = eventLoop.makePromise(of: Void.self)
        let handler = NIOLoopBound(self, eventLoop: eventLoop)
        isOut.futureResult.whenComplete { _ in handler.value.replyWasReceived() }
        context?.close(mode: .output, promise: isOut)
    }

    private func replyWasReceived() {
        guard isCounted else { return }
        let timeout = admission == .rejected ? limits.refusalTimeout : limits.lingerTimeout
        setDeadline(min(deadline, .now() + timeout))
    }
}
