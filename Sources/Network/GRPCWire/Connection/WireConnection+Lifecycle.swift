import NIOCore
import NIOHTTP2

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// The state with which a connection detects a dead or idle peer.
struct Liveness {
    /// Whether any frame has arrived since the last tick.
    var hasReceived = false
    /// The time at which the socket last received bytes; maintained only on clients.
    var readAt = NIODeadline.distantPast
    /// Whether the peer's HTTP/2 preface, including its settings, has arrived.
    var hasSettings = false
    var isPingOutstanding = false
    var lastSeenAt: NIODeadline
    var busyAt: NIODeadline
    var timer: Scheduled<Void>?

    init(now: NIODeadline) {
        lastSeenAt = now
        busyAt = now
    }
}

/// The handshake, keepalive and shutdown of a connection.
extension WireConnection {
    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        if context.channel.isActive { began() }
    }

    func channelActive(context: ChannelHandlerContext) {
        began()
        context.fireChannelActive()
    }

    private func began() {
        guard liveness.timer == nil else { return }
        let initialWindowBytes = 65_535
        if limits.connectionWindowBytes > initialWindowBytes {
            returnCredit(limits.connectionWindowBytes - initialWindowBytes, to: .rootStream)
        }
        liveness.timer = eventLoop.assumeIsolated().scheduleTask(in: limits.handshakeTimeout) {
            self.close(because: GRPCStatus(.unavailable, "no HTTP/2 preface in time"))
        }
    }

    /// Replaces the handshake timeout with the keepalive timer, once the peer's preface has arrived.
    func handshakeEnded() {
        liveness.hasSettings = true
        liveness.timer?.cancel()
        scheduleTick()
    }

    private func scheduleTick() {
        let pause = min(limits.keepaliveInterval, limits.keepaliveTimeout, limits.idleTimeout)
        liveness.timer = eventLoop.assumeIsolated().scheduleTask(in: pause) {
            if self.context != nil { self.tick() }
        }
    }

    private func tick() {
        let now = NIODeadline.now()
        if liveness.hasReceived {
            liveness.hasReceived = false
            liveness.lastSeenAt = now
        }
        if !streams.isEmpty { liveness.busyAt = now }
        if liveness.isPingOutstanding
            && now - liveness.lastSeenAt >= limits.keepaliveInterval + limits.keepaliveTimeout
        {
            close(because: GRPCStatus(.unavailable, "the peer has stopped responding"))
            return
        }
        if !liveness.isPingOutstanding && now - liveness.lastSeenAt >= limits.keepaliveInterval {
            liveness.isPingOutstanding = true
            ping()
        }
        if now - liveness.busyAt >= limits.idleTimeout { owner?.wireIdled(self) }
        scheduleTick()
    }

    func ping() { write(.ping(HTTP2PingData(), ack: false), on: .rootStream) }

    // MARK: Deadlines

    /// Makes sure that the timer fires no later than `deadline`.
    ///
    /// One timer serves all calls of the connection.
    func watch(deadline: NIODeadline) {
        guard deadline < deadlineTimerAt, context != nil else { return }
        deadlineTimer?.cancel()
        deadlineTimerAt = deadline
        deadlineTimer = eventLoop.assumeIsolated().scheduleTask(deadline: deadline) {
            self.expire()
        }
    }

    private func expire() {
        deadlineTimer = nil
        deadlineTimerAt = .distantFuture
        let now = NIODeadline.now()
        var expired: [(deadline: NIODeadline, id: HTTP2StreamID)] = []
        var next = owner?.wire(self, expireAt: now) ?? .distantFuture
        for (id, stream) in streams {
            guard let deadline = stream.activeDeadline else { continue }
            if deadline <= now {
                expired.append((deadline, id))
            } else {
                next = min(next, deadline)
            }
        }
        for (_, id) in expired.sorted(by: <) { streams[id]?.deadlinePassed() }
        if next < .distantFuture { watch(deadline: next) }
    }

    // MARK: Closing

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        if error is NIOHTTP2Errors.StreamError { return }
        if isLibraryReset && !isLibraryGoAway {
            // This is only a stream error: `NIOHTTP2Handler` has reset the stream, and a `StreamClosedEvent` will end
            // the call.
            isLibraryReset = false
            return
        }
        let mistake = liveness.hasSettings ? nil : GRPCStatus(beforePreface: error)
        close(because: mistake ?? GRPCStatus(.unavailable, "connection failed: \(error)"))
    }

    /// Sends the peer a GOAWAY with the reason, and closes the connection.
    func fail(_ code: HTTP2ErrorCode, _ message: String) {
        sendGoAway(code, message)
        close(because: GRPCStatus(.unavailable, message))
    }

    // MARK: Graceful shutdown

    /// The payload of the PING that follows the first GOAWAY of a graceful shutdown.
    private static let announcement = HTTP2PingData(withInteger: 0x656E64)

    /// Sends a GOAWAY that tells the peer to open no more streams, but still serves the streams already in flight.
    ///
    /// The frame bypasses `NIOHTTP2Handler`. Once that handler knows of a GOAWAY, it treats DATA for a late stream as a
    /// protocol violation, and drops the connection with all the calls that should finish gracefully.
    func announceEnd() {
        coalescer.write(frame: Self.goAwayFrame(lastStreamID: .maxID))
        write(.ping(Self.announcement, ack: false), on: .rootStream)
    }

    /// Sends the final GOAWAY, which tells the peer that no stream after the last one seen was processed.
    func confirmEnd() {
        coalescer.write(frame: Self.goAwayFrame(lastStreamID: lastPeerStreamID))
    }

    func received(pingAnswer data: HTTP2PingData) {
        liveness.isPingOutstanding = false
        if data == Self.announcement { owner?.wireGoAwayAcknowledged(self) }
    }

    /// Builds a GOAWAY frame with NO_ERROR, as specified in RFC 9113, section 6.8.
    private static func goAwayFrame(lastStreamID: HTTP2StreamID) -> ByteBuffer {
        var frame = ByteBuffer()
        frame.writeBytes([0, 0, 8, 7, 0])
        frame.writeInteger(0 as UInt32)
        frame.writeInteger(UInt32(Int(lastStreamID)))
        frame.writeInteger(0 as UInt32)
        return frame
    }

    // MARK: Closing

    func sendGoAway(_ code: HTTP2ErrorCode, _ message: String) {
        let payload = HTTP2Frame.FramePayload.goAway(
            lastStreamID: role == .server ? lastPeerStreamID : .rootStream,
            errorCode: code,
            opaqueData: message.isEmpty ? nil : ByteBuffer(string: message)
        )
        write(payload, on: .rootStream)
    }

    func close(because reason: GRPCStatus) {
        guard let context else { return }
        if closeReason == nil { closeReason = reason }
        flush()
        context.close(promise: nil)
    }

    /// Flushes and half-closes the output so that the peer can read everything, then closes fully after `linger`.
    func closeGracefully(linger: TimeAmount) {
        guard let context else { return }
        if closeReason == nil { closeReason = GRPCStatus(.unavailable, "connection closed") }
        flush()
        let isolated = eventLoop.assumeIsolated()
        let closed = context.eventLoop.makePromise(of: Void.self)
        context.close(mode: .output, promise: closed)
        closed.futureResult.assumeIsolated().whenFailure { _ in self.context?.close(promise: nil) }
        _ = isolated.scheduleTask(in: linger) { self.context?.close(promise: nil) }
    }

    func channelInactive(context: ChannelHandlerContext) {
        ended()
        context.fireChannelInactive()
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        ended()
    }

    private func ended() {
        guard context != nil else { return }
        context = nil
        liveness.timer?.cancel()
        deadlineTimer?.cancel()
        let lacksPreface = role == .client && !liveness.hasSettings
        let reason =
            closeReason
            ?? (lacksPreface
                ? .closedBeforePreface : GRPCStatus(.unavailable, "the peer closed the connection"))
        let orphans = streams.sorted { $0.key < $1.key }
        streams.removeAll()
        for (_, stream) in orphans {
            stream.stopListening()
            stream.closed(reason: .connectionClosed(reason))
        }
        owner?.wireClosed(self, reason: reason)
        owner = nil
    }
}

/// Errors for connections that fail before the HTTP/2 handshake, usually because the client used the wrong port.
extension GRPCStatus {
    fileprivate init?(beforePreface error: any Error) {
        switch error {
        case is NIOHTTP2Errors.UnableToParseFrame: self = .notHTTP2
        // A peer that closes its socket without reading our bytes causes a TCP reset.
        case let error as IOError where [ECONNRESET, EPIPE].contains(error.errnoCode):
            self = .closedBeforePreface
        default: return nil
        }
    }

    /// The status for a peer that replied with something other than HTTP/2.
    fileprivate static var notHTTP2: GRPCStatus {
        GRPCStatus(
            .unavailable,
            "the server there doesn't speak gRPC: is it the HTTP address? Use the node's gRPC address"
        )
    }

    /// The status for a peer that closed the connection before its HTTP/2 preface.
    fileprivate static var closedBeforePreface: GRPCStatus {
        GRPCStatus(
            .unavailable,
            """
            the peer closed the connection before the gRPC handshake: is it the address for other nodes, does it \
            require TLS, or does it have too many connections? Use the node's gRPC address
            """
        )
    }
}
