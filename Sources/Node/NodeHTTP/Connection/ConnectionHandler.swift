import Access
import ChangeFeed
import HTTPCommon
import HTTPSupport
import LedgerAPI
import NIOCore
import NIOHTTP1
import NetSupport

/// Stands between the parser and the ``ResponderHandler`` on each connection: answers the reads at once, lets
/// everything else through, and keeps every client within the limits.
///
/// One exchange is under way at a time; what arrives meanwhile waits in `backlog`, and while that
/// holds anything, nothing more is read from the socket. A read's answer is written as bytes past
/// the encoder, in the same turn of the loop that parsed the request: no task, no hop.
///
/// Phases and their successors:
/// ```
///  idle ──▶ collecting ──▶ idle            answered at once
///   │            ├───────▶ waiting ──▶ idle    answered by the node later
///   │            ╰──────────┴▶ compressing ──▶ idle   a long answer to one who takes it compressed
///   ├──▶ delegated ──▶ idle                 answered by the responder
///   │            ╰───────▶ watching ──▶ idle   a poll is answered; a stream lingers at its end
///   ╰── any ──▶ lingering                  the last answer is out, the peer is to close
/// ```
/// It lives on one event loop and is touched from there only.
final class ConnectionHandler: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    /// What happens to a connection, in the order of its bytes.
    enum Event {
        case part(HTTPServerRequestPart)
        case malformed(HTTPProblem)
        case inputClosed

        /// About what it takes beside its text: short requests grow twentyfold when they are parsed.
        var overheadBytes: Int {
            if case .part(.head(let head)) = self { 256 + 48 * head.headers.count } else { 64 }
        }
    }

    enum Phase {
        /// Between requests.
        case idle
        /// A read's head is here, its end isn't.
        case collecting(RequestContext, RequestTarget, body: ByteBuffer)
        /// The node works on our read.
        case waiting(RequestContext, ReadRequest)
        /// The answer is there; another thread compresses its body.
        case compressing(RequestContext, Reply)
        /// The responder has the request.
        case delegated(RequestContext, Delegation)
        /// The feed's hub has the request, and writes what it likes.
        case watching(RequestContext, Watcher)
        /// Our side is closed; what still arrives is thrown away.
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
    /// Of the request that is being received.
    var bodyBytes = 0 {
        didSet { share.add(bodyBytes - oldValue) }
    }
    private var backlog = CircularBuffer<Event>()
    /// Of all that has had to wait since it was last empty.
    private var backlogBytes = 0 {
        didSet { share.add(backlogBytes - oldValue) }
    }
    /// The number of the next exchange, so that a late answer finds no other's phase.
    var nextRequestNumber: UInt64 = 0
    var isQuiescing = false
    var admission = AdmissionClass.served
    /// The other end of the connection.
    ///
    /// If it is a trusted proxy, each request may be another client's.
    private(set) var peer: IPAddress?
    var date = HTTPDate()
    var deadline = NIODeadline.distantFuture
    var timer: Scheduled<Void>?
    var timerAt = NIODeadline.distantFuture
    /// The head of a stream of events is out: nothing else can be answered here any more.
    var isStreaming = false
    /// When whoever follows a stream was last found to be allowed to.
    var admittedAt = NIODeadline.uptimeNanoseconds(0)
    private var isDraining = false
    private var isReadHeld = false
    private var needsFlush = false
    private var isCounted = false
    private(set) var context: ChannelHandlerContext?
    /// Where bytes are written: its `write` goes on towards the socket, past the encoder.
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
            // Answered before the request's body was through: counted then.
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

    /// Reading goes on once everything that has been read is dealt with.
    func read(context: ChannelHandlerContext) {
        if backlog.isEmpty { context.read() } else { isReadHeld = true }
    }

    private func arrived(_ event: Event) {
        backlog.append(event)
        drain()
        if let waiting = backlog.last { backlogBytes += waiting.overheadBytes }
    }

    /// Works off what has arrived, as far as the phase allows.
    ///
    /// Not from within itself: a write may tell at once, half-way through a step, that the channel
    /// is or isn't writable any more.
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

    /// Whether the next event belongs to this phase, and an answer would find room.
    private var takesEvents: Bool {
        switch phase {
        case .idle: context?.channel.isWritable ?? true
        case .collecting, .lingering: true
        case .waiting, .compressing: false
        // A stream is the connection's last answer: what still comes is read and dropped.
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

    /// Counts and logs an exchange that has ended.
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

    /// Whether no further exchange is to follow on this connection.
    func isLast(_ current: RequestContext) -> Bool {
        isQuiescing || current.isLast || admission != .served
    }

    /// Writes bytes past the encoder.
    func writeBytes(_ bytes: ByteBuffer) {
        encoder?.write(NIOAny(bytes), promise: share.promise(ifLong: bytes.readableBytes))
        needsFlush = true
    }

    func flushIfNeeded() {
        guard needsFlush else { return }
        needsFlush = false
        context?.flush()
    }

    /// Ends our side and waits for the peer to end its own: closing at once, with unread bytes
    /// behind, would reset the connection and could take the answer with it.
    ///
    /// The peer has as long as ever to take the answer; only then is it short.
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
