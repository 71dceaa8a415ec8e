import NIOCore
import NIOHPACK
import NIOHTTP2

/// The client side of one connection, which assigns streams to calls and queues the calls that must wait.
final class ClientConnection: WireConnectionOwner {
    let wire: WireConnection
    private let head: HPACKHeaders
    /// The metadata that is sent with every call.
    private let metadata: GRPCMetadata
    private let onStateChange: (@Sendable (GRPCConnectionState) -> Void)?
    private var nextStreamID: HTTP2StreamID
    private var queue = CircularBuffer<GRPCClientCall>()
    private var concurrentStreamsMax = 0
    private(set) var state = GRPCConnectionState.connecting
    private var readyPromise: EventLoopPromise<Void>?

    init(
        wire: WireConnection,
        authority: String,
        metadata: GRPCMetadata,
        isSecure: Bool,
        ready: EventLoopPromise<Void>,
        onStateChange: (@Sendable (GRPCConnectionState) -> Void)?
    ) {
        self.wire = wire
        self.metadata = metadata
        self.onStateChange = onStateChange
        nextStreamID = HTTP2StreamID(wire.limits.firstStream)
        readyPromise = ready
        head = [":method": "POST", ":scheme": isSecure ? "https" : "http", ":authority": authority]
    }

    private func become(_ next: GRPCConnectionState) {
        guard state != next else { return }
        state = next
        onStateChange?(next)
    }

    // MARK: Calls

    /// Starts a call; a call that can't start ends at once, with the usual `finished` event.
    func start(
        _ path: String,
        metadata: GRPCMetadata,
        deadline: NIODeadline?,
        onEvent: @escaping (GRPCClientCallEvent) -> Void
    ) -> GRPCClientCall {
        let call = GRPCClientCall(
            wire: wire,
            path: path,
            metadata: self.metadata.followed(by: metadata),
            deadline: deadline,
            onEvent: onEvent
        )
        switch state {
        case .connecting, .ready:
            guard queue.count < wire.limits.queuedCallsMax else {
                call.failInQueue(
                    GRPCStatus(.resourceExhausted, "too many calls are queued on this connection")
                )
                return call
            }
            if let deadline {
                if deadline <= .now() {
                    call.failInQueue(
                        GRPCStatus(.deadlineExceeded, "the deadline has already passed")
                    )
                    return call
                }
                wire.watch(deadline: deadline)
            }
            queue.append(call)
            openQueued()
        case .draining:
            call.failInQueue(GRPCStatus(.unavailable, "the connection is going away"))
        case .closed(let reason):
            call.failInQueue(reason)
        }
        return call
    }

    private func openQueued() {
        guard state == .ready else { return }
        while wire.streams.count < concurrentStreamsMax, let call = queue.popFirst() {
            if call.isFinished { continue }
            let id = nextStreamID
            wire.streams[id] = call
            // Once the stream ids are exhausted, drain the connection so that its owner reconnects.
            if id < HTTP2StreamID.maxID { nextStreamID = id.advanced(by: 2) } else { drain() }
            // Do this last, because writing may close another stream and re-enter this method.
            call.open(as: id, head: head)
        }
    }

    private func failQueue(_ status: GRPCStatus) {
        while let call = queue.popFirst() { call.failInQueue(status) }
    }

    // MARK: Connection events

    func wire(
        _ wire: WireConnection,
        opened id: HTTP2StreamID,
        headers: HPACKHeaders,
        endStream: Bool
    ) {
        // A server may not open streams, because push is disabled.
        wire.reset(id, code: .refusedStream)
    }

    func wire(_ wire: WireConnection, received settings: HTTP2Settings) {
        let streamsIfUnlimited = wire.limits.concurrentStreamsMax
        if concurrentStreamsMax == 0 { concurrentStreamsMax = streamsIfUnlimited }
        for setting in settings where setting.parameter == .maxConcurrentStreams {
            concurrentStreamsMax = min(setting.value, streamsIfUnlimited)
        }
        if state == .connecting {
            become(.ready)
            readyPromise?.succeed(())
            readyPromise = nil
        }
        openQueued()
    }

    func wire(_ wire: WireConnection, goingAway code: HTTP2ErrorCode, lastStreamID: HTTP2StreamID) {
        drain()
    }

    func wireStreamClosed(_ wire: WireConnection) {
        if state == .draining { closeIfDrained() } else { openQueued() }
    }

    func wireOutputOverflowed(_ wire: WireConnection) {
        // Nothing to do: `GRPCClientCall.send` refuses messages at the limit, and the queued ones will drain.
    }

    func wireGoAwayAcknowledged(_ wire: WireConnection) {}

    func wireIdled(_ wire: WireConnection) {}

    func wire(_ wire: WireConnection, expireAt now: NIODeadline) -> NIODeadline? {
        var next: NIODeadline?
        for call in queue {
            guard let deadline = call.activeDeadline else { continue }
            if deadline <= now {
                call.failInQueue(GRPCStatus(.deadlineExceeded, "no answer before the deadline"))
            } else {
                next = min(next ?? deadline, deadline)
            }
        }
        queue.removeAll { $0.isFinished }
        return next
    }

    func wireCallerAuthenticated(_ wire: WireConnection) {}

    func wireClosed(_ wire: WireConnection, reason: GRPCStatus) {
        become(.closed(reason))
        failQueue(reason)
        readyPromise?.fail(reason)
        readyPromise = nil
    }

    // MARK: Closing

    /// Refuses new calls, and closes the connection once the open calls have ended.
    func drain() {
        guard state == .ready || state == .connecting else { return }
        become(.draining)
        failQueue(GRPCStatus(.unavailable, "the connection is going away"))
        closeIfDrained()
    }

    private func closeIfDrained() {
        guard wire.streams.isEmpty else { return }
        wire.close(because: GRPCStatus(.unavailable, "connection closed"))
    }
}
