import NIOCore
import NIOHPACK
import NIOHTTP2
import NetSupport

/// The behaviour that differs between the server side and the client side of a `WireConnection`.
protocol WireConnectionOwner: AnyObject {
    /// The peer opened a stream.
    func wire(
        _ wire: WireConnection,
        opened id: HTTP2StreamID,
        headers: HPACKHeaders,
        endStream: Bool
    )
    /// The peer sent its initial or updated settings.
    func wire(_ wire: WireConnection, received settings: HTTP2Settings)
    /// The peer sent a GOAWAY, and accepts no streams above `lastStreamID`.
    func wire(_ wire: WireConnection, goingAway code: HTTP2ErrorCode, lastStreamID: HTTP2StreamID)
    /// A stream closed, so another may be opened, or a draining connection may be finished.
    func wireStreamClosed(_ wire: WireConnection)
    /// The output waiting to be sent to the peer has exceeded its limit.
    func wireOutputOverflowed(_ wire: WireConnection)
    /// The peer has acknowledged the PING from `announceEnd`, so it has seen the GOAWAY.
    func wireGoAwayAcknowledged(_ wire: WireConnection)
    /// No call has been open for `GRPCLimits.idleTimeout`.
    func wireIdled(_ wire: WireConnection)
    /// Fails the owner's queued calls whose deadlines have passed, and returns the earliest remaining deadline.
    func wire(_ wire: WireConnection, expireAt now: NIODeadline) -> NIODeadline?
    /// The client has authenticated itself.
    func wireCallerAuthenticated(_ wire: WireConnection)
    /// The connection has closed, after all of its streams were closed.
    func wireClosed(_ wire: WireConnection, reason: GRPCStatus)
}

/// The gRPC layer of one HTTP/2 connection: a table of streams over `NIOHTTP2Handler`, without a channel per stream.
///
/// `NIOHTTP2Handler` does HPACK, the protocol's state machine and outbound flow control. This handler passes its frames
/// to `WireStream` objects, and sends everything written in one turn of the event loop in one flush.
/// Nothing may be written from within `wroteFrame`, because `NIOHTTP2Handler` is then in the middle of a frame. Any
/// work found there is deferred to the next turn.
final class WireConnection: ChannelInboundHandler {
    typealias InboundIn = HTTP2Frame
    typealias OutboundOut = HTTP2Frame

    enum Role {
        case server
        case client
    }

    let role: Role
    let limits: GRPCLimits
    let eventLoop: any EventLoop
    let allocator: ByteBufferAllocator
    let channel: any Channel
    let coalescer = OutboundCoalescer()
    /// The owner, set right after creation and cleared when the connection closes, which breaks the reference cycle.
    var owner: (any WireConnectionOwner)?

    /// This connection's share of the server's buffer budget; nil on a client.
    var share: BufferShare?

    var context: ChannelHandlerContext?
    var streams: [HTTP2StreamID: WireStream] = [:]
    /// The highest stream id that the peer has opened.
    var lastPeerStreamID = HTTP2StreamID.rootStream
    /// The last stream id that the peer accepts, according to its GOAWAY.
    var lastAcceptedStreamID = HTTP2StreamID.maxID

    /// The bytes of incomplete and unread messages, across all streams.
    var bufferedInputBytes = 0 {
        didSet { share?.add(bufferedInputBytes - oldValue) }
    }
    /// The bytes of outgoing messages held back by flow control or the socket, across all streams.
    var pendingOutputBytes = 0
    /// An upper bound on the unsent bytes of the longest pending message.
    private var longestPendingBytes = 0

    private var isInReadBatch = false
    private var isTurnScheduled = false
    private var isDirty = false
    private var isOverflowing = false
    /// The streams to notify in the next turn that they are writable again.
    private var writableAgain: [WireStream] = []
    /// The streams whose call has ended while the client is still sending, which the next turn resets.
    private var endedEarly: [HTTP2StreamID] = []

    /// Whether `NIOHTTP2Handler` has reset a stream by itself; `wroteFrame` sets this, and `errorCaught` reads it.
    var isLibraryReset = false
    var isLibraryGoAway = false
    private var isWritingFrame = false

    var liveness: Liveness
    var resets: TokenBucket
    var controlFrames: TokenBucket
    /// Whether headers or data were sent since the peer's last PING, which makes its next PING a legitimate bandwidth
    /// probe.
    private var hasAnsweredSincePing = false
    var deadlineTimer: Scheduled<Void>?
    var deadlineTimerAt = NIODeadline.distantFuture
    /// The reason why the connection is closing, if known.
    var closeReason: GRPCStatus?

    init(role: Role, channel: any Channel, limits: GRPCLimits) {
        self.role = role
        self.limits = limits
        self.channel = channel
        eventLoop = channel.eventLoop
        allocator = channel.allocator
        let now = NIODeadline.now()
        liveness = Liveness(now: now)
        resets = TokenBucket(burst: limits.resetBurst, perSecond: limits.resetsPerSecond, now: now)
        controlFrames = TokenBucket(
            burst: limits.controlFrameBurst,
            perSecond: limits.controlFramesPerSecond,
            now: now
        )
    }

    // MARK: Writing

    func write(headers: HPACKHeaders, on id: HTTP2StreamID, endStream: Bool) {
        write(.headers(.init(headers: headers, endStream: endStream)), on: id)
        if endStream { encodeWritten() }
    }

    func write(data: ByteBuffer, on id: HTTP2StreamID, endStream: Bool) {
        longestPendingBytes = longestPending(with: data.readableBytes)
        pendingOutputBytes += data.readableBytes
        // Skip the accounting promise for short messages that will be sent at once.
        let isBuffered = pendingOutputBytes > BufferShare.stepBytes
        write(
            .data(.init(data: .byteBuffer(data), endStream: endStream)),
            on: id,
            promise: isBuffered ? share?.promise(buffering: data.readableBytes) : nil
        )
        if endStream { encodeWritten() }
        if !hasCapacity(for: 0) && !isOverflowing {
            isOverflowing = true
            scheduleTurn()
        }
    }

    /// Returns whether the pending output stays within its limit if a message of this size is added.
    ///
    /// The longest message isn't counted, because otherwise a message over the limit would block its stream forever.
    func hasCapacity(for bytes: Int, sparing spare: Int = 0) -> Bool {
        let counted = pendingOutputBytes + bytes - longestPending(with: bytes)
        return counted + spare <= limits.pendingOutputBytesMax
    }

    private func longestPending(with bytes: Int) -> Int {
        max(min(longestPendingBytes, pendingOutputBytes), bytes)
    }

    /// Resets a stream; the stream's `closed` method is called before this returns.
    func reset(_ id: HTTP2StreamID, code: HTTP2ErrorCode) {
        write(.rstStream(code), on: id)
    }

    func returnCredit(_ bytes: Int, to id: HTTP2StreamID) {
        write(.windowUpdate(windowSizeIncrement: bytes), on: id)
    }

    func write(
        _ payload: HTTP2Frame.FramePayload,
        on id: HTTP2StreamID,
        promise: EventLoopPromise<Void>? = nil
    ) {
        guard let context else {
            promise?.fail(ChannelError.ioOnClosedChannel)
            return
        }
        isWritingFrame = true
        context.write(wrapOutboundOut(HTTP2Frame(streamID: id, payload: payload)), promise: promise)
        isWritingFrame = false
        guard !isDirty else { return }
        isDirty = true
        if !isInReadBatch { scheduleTurn() }
    }

    /// Makes `NIOHTTP2Handler` encode its pending frames now, while the bytes still wait for the flush.
    ///
    /// In a single flush it would encode the streams in arbitrary order. A stream that closes before older ones costs
    /// both ends of the connection time proportional to the number of open streams.
    private func encodeWritten() {
        coalescer.gather { context?.flush() }
    }

    /// Schedules one flush for everything that is written during the current turn of the event loop.
    private func scheduleTurn() {
        guard !isTurnScheduled else { return }
        isTurnScheduled = true
        eventLoop.assumeIsolated().execute { self.turn() }
    }

    private func turn() {
        isTurnScheduled = false
        if isDirty { flush() }
        while let id = endedEarly.popLast() {
            guard let stream = streams[id], !stream.isRemoteEnded else { continue }
            reset(id, code: .noError)
        }
        let writable = writableAgain
        writableAgain.removeAll()
        for stream in writable where stream.isWritable { stream.becameWritable() }
        if isOverflowing {
            if !hasCapacity(for: 0) { owner?.wireOutputOverflowed(self) }
            isOverflowing = false
        }
        if isDirty { flush() }
    }

    func flush() {
        isDirty = false
        encodeWritten()
        coalescer.send()
    }

    // MARK: Reading

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        isInReadBatch = true
        liveness.hasReceived = true
        let frame = unwrapInboundIn(data)
        switch frame.payload {
        case .headers(let payload):
            received(payload, on: frame.streamID)
        case .data(let payload):
            guard let stream = streams[frame.streamID], case .byteBuffer(let bytes) = payload.data
            else { return }
            let padding = payload.paddingBytes.map { $0 + 1 } ?? 0
            stream.received(
                data: bytes,
                flowControlledBytes: bytes.readableBytes + padding,
                endStream: payload.endStream
            )
        case .rstStream:
            // A `StreamClosedEvent` follows and ends the call; here the reset only counts against the rate limit.
            if !resets.take(now: .now()) { fail(.enhanceYourCalm, "too many resets") }
        case .settings(.settings(let settings)):
            if !liveness.hasSettings { handshakeEnded() }
            takeControlFrame()
            owner?.wire(self, received: settings)
        case .ping(let data, let isAck):
            if isAck { received(pingAnswer: data) } else { receivedPing() }
        case .priority:
            takeControlFrame()
        case .goAway(let lastStreamID, let code, _):
            lastAcceptedStreamID = min(lastAcceptedStreamID, lastStreamID)
            owner?.wire(self, goingAway: code, lastStreamID: lastStreamID)
        case .settings(.ack), .windowUpdate, .pushPromise, .alternativeService, .origin:
            break
        }
    }

    private func received(_ payload: HTTP2Frame.FramePayload.Headers, on id: HTTP2StreamID) {
        if let stream = streams[id] {
            stream.received(headers: payload.headers, endStream: payload.endStream)
            if payload.endStream { stream.receivedEndOfStream() }
        } else {
            lastPeerStreamID = max(lastPeerStreamID, id)
            owner?.wire(self, opened: id, headers: payload.headers, endStream: payload.endStream)
        }
    }

    /// Rate-limits PINGs, except the first after each response, with which clients estimate bandwidth (gRFC A8).
    private func receivedPing() {
        if hasAnsweredSincePing { hasAnsweredSincePing = false } else { takeControlFrame() }
    }

    private func takeControlFrame() {
        if !controlFrames.take(now: .now()) { fail(.enhanceYourCalm, "too many control frames") }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        isInReadBatch = false
        if isDirty { flush() }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        // Several events arrive for every call, so compare the type before paying for a dynamic cast.
        let kind = type(of: event)
        if kind == StreamClosedEvent.self, let event = event as? StreamClosedEvent {
            streamClosed(event.streamID, reason: event.reason)
        } else if kind == NIOHTTP2WindowUpdatedEvent.self,
            let event = event as? NIOHTTP2WindowUpdatedEvent,
            event.streamID == .rootStream, let window = event.inboundWindowSize
        {
            refillConnectionWindow(from: window)
        }
    }

    /// Refills the connection's flow control window once half is used; only the stream windows limit a peer.
    private func refillConnectionWindow(from window: Int) {
        guard context != nil, window <= limits.connectionWindowBytes / 2 else { return }
        returnCredit(limits.connectionWindowBytes - window, to: .rootStream)
    }

    private func streamClosed(_ id: HTTP2StreamID, reason: HTTP2ErrorCode?) {
        guard let stream = streams.removeValue(forKey: id) else { return }
        pendingOutputBytes -= stream.pendingOutputBytes
        stream.ownBytes = 0
        stream.stopListening()
        if id > lastAcceptedStreamID && role == .client {
            stream.closed(reason: .refusedByGoAway)
        } else {
            stream.closed(reason: reason.map { .reset($0) })
        }
        owner?.wireStreamClosed(self)
    }
}

extension WireConnection: NIOHTTP2FrameDelegate {
    /// Observes every outgoing frame, including those that `NIOHTTP2Handler` writes by itself.
    func wroteFrame(_ frame: HTTP2Frame) {
        switch frame.payload {
        case .data(let payload):
            hasAnsweredSincePing = true
            let bytes = payload.data.readableBytes
            guard let stream = streams[frame.streamID] else { return }
            pendingOutputBytes -= bytes
            if stream.outputLeft(bytes) {
                writableAgain.append(stream)
                scheduleTurn()
            }
            if payload.endStream { ended(stream) }
        case .headers(let payload):
            hasAnsweredSincePing = true
            if payload.endStream, let stream = streams[frame.streamID] { ended(stream) }
        case .rstStream:
            if !isWritingFrame { isLibraryReset = true }
        case .goAway(_, let code, _):
            if !isWritingFrame && code != .noError { isLibraryGoAway = true }
        default:
            break
        }
    }

    private func ended(_ stream: WireStream) {
        guard role == .server, !stream.isRemoteEnded else { return }
        endedEarly.append(stream.id)
        scheduleTurn()
    }
}
