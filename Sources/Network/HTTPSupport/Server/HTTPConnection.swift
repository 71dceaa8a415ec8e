package import NIOCore
package import NIOHTTP1
import NetSupport
import Synchronization

/// Serves one HTTP/1 connection: it follows the parser, enforces the limits on the client, and encodes the responses.
///
/// It handles one request at a time. Input that arrives meanwhile waits in `backlog`, and the socket isn't read until
/// the backlog is empty. So neither an upload nor pipelined requests pile up in memory. The delegate can answer in the
/// loop turn that parsed the request, with no task and no thread hop; an ``HTTPResponder`` answers in a task.
/// ```
///  idle ──▶ receiving ──▶ received ──▶ idle      once the response is sent too, which may happen in either stage
///   ╰── any ──▶ lingering                        the last response is sent, and the peer should close
/// ```
/// The handler is confined to its connection's event loop.
package final class HTTPConnection: ChannelDuplexHandler {
    package typealias InboundIn = HTTPServerRequestPart
    package typealias OutboundIn = Never
    package typealias OutboundOut = ByteBuffer

    /// Something that the delegate may need to know.
    package enum Event {
        case opened
        /// The connection is beyond all limits, and is refused before any request.
        case rejected
        /// The parser has failed.
        case malformed
        /// The client has read enough for a stream to continue.
        case writable
        /// The connection must close soon, so the delegate should end a request that has no end of its own.
        case draining
        /// The deadline that the delegate set for its answer has passed.
        case timedOut
        case closed
    }

    /// An input from the client; inputs are processed in the order of arrival.
    enum Input {
        case part(HTTPServerRequestPart)
        case malformed(HTTPParserError)
        case end

        /// The approximate memory that the input uses beyond its text; a short request grows twentyfold when parsed.
        var overheadBytes: Int {
            if case .part(.head(let head)) = self { 256 + 48 * head.headers.count } else { 64 }
        }
    }

    enum Stage { case idle, receiving, received, lingering }
    enum Response { case pending, streaming, sent }

    /// The class of a connection, which limits the requests that it may make once the server is full.
    enum Admission {
        case served
        /// The connection is over the limit, and may make one health probe.
        ///
        /// A supervisor that restarts unresponsive nodes must get a reply even while other clients hold every slot.
        case spare
        /// The connection is over the spare limit too, and only gets an error.
        case rejected
    }

    package let channel: any Channel
    let limits: ListenerLimits
    let tracked: TrackedConnection
    let share: BufferShare
    private let capacity: ListenerCapacity
    private(set) var context: ChannelHandlerContext?
    /// Nil once the connection has closed, because the delegate refers to the connection too.
    var delegate: (any HTTPConnectionDelegate)?
    private(set) var admission = Admission.served
    private(set) var isDraining = false
    private var isOpen = false

    /// Numbers the requests, so that a late result isn't mistaken for that of a later request.
    package internal(set) var requestNumber: UInt64 = 0
    var stage = Stage.idle
    var response = Response.pending
    var handling = RequestHandling()
    var terms = ResponseTerms()
    /// The head of a ``BodyUse/command`` whose body is still arriving.
    var commandHead: HTTPRequestHead?
    private(set) lazy var executor = EventLoopExecutor(channel.eventLoop)
    /// The part of the body that has arrived and that nobody has taken yet.
    var body = ByteBuffer()
    /// The body bytes received so far, charged to the buffer budget.
    var bodyBytes = 0 { didSet { share.add(bodyBytes - oldValue) } }
    /// The responder's pending request for the next chunk of the body.
    var bodyReader: EventLoopPromise<ByteBuffer?>?
    /// The task that produces a responder's stream.
    var producer: Task<Void, Never>?
    /// Completes when the last response has been sent; nil unless the connection is lingering.
    var outputClosed: EventLoopFuture<Void>?
    var date = HTTPDate()
    var needsFlush = false

    private var backlog = CircularBuffer<Input>()
    /// The memory of all inputs queued since the backlog was last empty, charged to the buffer budget.
    private var backlogBytes = 0 { didSet { share.add(backlogBytes - oldValue) } }
    private var isProcessing = false
    private var isReadHeld = false
    private(set) var deadline = NIODeadline.distantFuture
    private var timer: Scheduled<Void>?
    private var timerAt = NIODeadline.distantFuture

    init(_ channel: any Channel, _ capacity: ListenerCapacity) {
        self.channel = channel
        self.capacity = capacity
        limits = capacity.limits
        tracked = TrackedConnection(channel)
        share = BufferShare(of: capacity.buffers, for: tracked)
    }

    // MARK: The channel's life

    package func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        if channel.isActive { opened() }
    }

    package func handlerRemoved(context: ChannelHandlerContext) { closed() }

    package func channelActive(context: ChannelHandlerContext) { opened() }

    package func channelInactive(context: ChannelHandlerContext) { closed() }

    private func opened() {
        guard !isOpen else { return }
        isOpen = true
        delegate?.handle(.opened)
        let count = capacity.connections.add(1, ordering: .relaxed).newValue
        if acquireSlot() || limits.spareConnectionsMax == 0 {
            setDeadline(.now() + limits.firstRequestTimeout)
        } else if count <= limits.connectionsMax + limits.spareConnectionsMax {
            admission = .spare
            setDeadline(.now() + limits.lingerTimeout)
        } else {
            admission = .rejected
            delegate?.handle(.rejected)
            refuse(.tooManyConnections)
        }
    }

    /// Acquires a slot; on eviction, the connection closes as in a shutdown: now, or after its response.
    ///
    /// A server without spare connections serves this one anyway and retries, while its listener accepts no others.
    private func acquireSlot() -> Bool {
        if capacity.limiter.acquireSlot(tracked, onEviction: { self.drain() }) { return true }
        if limits.spareConnectionsMax == 0 {
            channel.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(100)) {
                if self.isOpen { _ = self.acquireSlot() }
            }
        }
        return false
    }

    /// Closes an idle connection now, and a busy one after its response.
    private func drain() {
        isDraining = true
        guard stage == .receiving || stage == .received, response != .sent else { return close() }
        if stage == .receiving, handling.responder == nil {
            setDeadline(min(deadline, .now() + limits.lingerTimeout))
        }
        producer?.cancel()
        delegate?.handle(.draining)
    }

    func close() { context?.close(promise: nil) }

    private func closed() {
        let isAbandoned = stage != .idle && isResponsePending
        stage = .lingering
        context = nil
        backlog.removeAll()
        timer.take()?.cancel()
        producer?.cancel()
        dropBody()
        guard let delegate = delegate.take(), isOpen else { return }
        isOpen = false
        capacity.connections.subtract(1, ordering: .relaxed)
        if isAbandoned { delegate.finished(status: nil, at: .now()) }
        delegate.handle(.closed)
    }

    // MARK: Input

    package func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        arrived(.part(unwrapInboundIn(data)))
    }

    /// Sends the responses to all the requests of one read together.
    package func channelReadComplete(context: ChannelHandlerContext) { flush() }

    package func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard let error = error as? HTTPParserError else { return close() }
        delegate?.handle(.malformed)
        arrived(.malformed(error))
        flush()
    }

    package func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        switch event {
        case ChannelEvent.inputClosed: arrived(.end)
        case is ChannelShouldQuiesceEvent: drain()
        default: break
        }
    }

    package func channelWritabilityChanged(context: ChannelHandlerContext) {
        guard channel.isWritable else { return }
        resume()
        delegate?.handle(.writable)
    }

    /// Applies backpressure: the socket is read only when the backlog is empty.
    package func read(context: ChannelHandlerContext) {
        if backlog.isEmpty { context.read() } else { isReadHeld = true }
    }

    private func arrived(_ input: Input) {
        backlog.append(input)
        processBacklog()
        if let waiting = backlog.last { backlogBytes += waiting.overheadBytes }
    }

    /// Continues with the queued input after a step that no input has caused, and sends what has been written.
    func resume() {
        guard !isProcessing else { return }
        processBacklog()
        flush()
    }

    /// Processes queued input for as long as the current stage accepts it.
    ///
    /// It guards against re-entry, because a flush can make the channel writable in the middle of a step.
    private func processBacklog() {
        guard !isProcessing else { return }
        isProcessing = true
        while !backlog.isEmpty, takesInput { process(backlog.removeFirst()) }
        isProcessing = false
        guard backlog.isEmpty else { return }
        backlogBytes = 0
        if isReadHeld {
            isReadHeld = false
            context?.read()
        }
    }

    private var takesInput: Bool {
        switch stage {
        case .idle: channel.isWritable
        case .receiving: !handling.takesFile || body.readableBytes == 0
        // A delegate's stream is the connection's last response, so further input is read and discarded.
        case .received: response == .streaming && handling.responder == nil
        case .lingering: true
        }
    }

    // MARK: Deadlines

    /// Sets the time by which the current stage must end.
    ///
    /// Moving the deadline later is free, because the connection's one timer checks the deadline again when it fires.
    package func setDeadline(_ newDeadline: NIODeadline) {
        deadline = newDeadline
        guard newDeadline < timerAt, isOpen else { return }
        timer?.cancel()
        timerAt = newDeadline
        timer = channel.eventLoop.assumeIsolated().scheduleTask(deadline: newDeadline) {
            self.timerFired()
        }
    }

    private func timerFired() {
        (timer, timerAt) = (nil, .distantFuture)
        guard deadline <= .now() else { return setDeadline(deadline) }
        switch stage {
        case .idle where admission == .spare: refuse(.tooManyConnections)
        case .idle, .lingering: close()
        case .receiving: refuse(.timeout)
        case .received: delegate?.handle(.timedOut)
        }
    }
}
