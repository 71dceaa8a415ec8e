import NIOCore
import NIOHPACK
import NIOHTTP2

/// The server side of one connection, which opens calls and drains when the server shuts down.
///
/// Its phases are serving → announced (GOAWAY sent, calls in flight still accepted) → draining (no new calls) → closed.
final class ServerConnection: WireConnectionOwner {
    /// The timeout for the peer to acknowledge the PING that follows the first GOAWAY.
    private static let announcementTimeout = TimeAmount.seconds(5)
    /// The time that the peer gets to read the last bytes before the socket is closed.
    private static let linger = TimeAmount.seconds(1)

    private let router: GRPCRouter
    private let wire: WireConnection
    private var isAuthenticated = false
    private let onAuthenticated: () -> Void
    private let onClosed: () -> Void
    private enum Phase {
        case serving
        case announced
        case draining
    }

    private var phase = Phase.serving
    /// Tries to obtain a connection slot; set only while this connection is over the limit.
    private var requestSlot: ((ServerConnection) -> Bool)?

    init(
        wire: WireConnection,
        router: GRPCRouter,
        onAuthenticated: @escaping () -> Void,
        onClosed: @escaping () -> Void
    ) {
        self.wire = wire
        self.router = router
        self.onAuthenticated = onAuthenticated
        self.onClosed = onClosed
    }

    func wire(
        _ wire: WireConnection,
        opened id: HTTP2StreamID,
        headers: HPACKHeaders,
        endStream: Bool
    ) {
        guard phase != .draining else {
            wire.reset(id, code: .refusedStream)
            return
        }
        let head = RequestHead(headers)
        let call = GRPCServerCall(wire: wire, id: id, head: head, headers: headers)
        wire.streams[id] = call
        call.ownBytes = head.callBytes
        if head.isMalformed {
            call.abort()
            return
        }
        router.observer?(call)
        if let refusal = head.refusal {
            call.refuse(refusal)
        } else if !obtainsSlot() {
            call.fail(router.whenFull())
        } else if let handler = router.handler(for: head.path) {
            call.start(handler, admission: router.admission)
        } else {
            call.fail(GRPCStatus(.unimplemented, "no method \(head.path)"))
        }
        if endStream { call.receivedEndOfStream() }
    }

    func wire(_ wire: WireConnection, received settings: HTTP2Settings) {}

    func wire(_ wire: WireConnection, goingAway code: HTTP2ErrorCode, lastStreamID: HTTP2StreamID) {
        // A client that sent GOAWAY opens no more calls, so close the connection once the open ones finish.
        phase = .draining
        closeIfDrained()
    }

    func wireGoAwayAcknowledged(_ wire: WireConnection) {
        guard phase == .announced else { return }
        phase = .draining
        wire.confirmEnd()
        closeIfDrained()
    }

    func wireStreamClosed(_ wire: WireConnection) {
        closeIfDrained()
    }

    func wireOutputOverflowed(_ wire: WireConnection) {
        wire.fail(.enhanceYourCalm, "the peer is not reading its responses")
    }

    func wireIdled(_ wire: WireConnection) {
        drain()
    }

    func wire(_ wire: WireConnection, expireAt now: NIODeadline) -> NIODeadline? { nil }

    func wireClosed(_ wire: WireConnection, reason: GRPCStatus) {
        onClosed()
    }

    func wireCallerAuthenticated(_ wire: WireConnection) {
        guard !isAuthenticated else { return }
        isAuthenticated = true
        onAuthenticated()
    }

    /// Closes this unauthenticated connection, because a new connection needs its slot.
    func evictUnauthenticated() {
        wire.fail(
            .enhanceYourCalm,
            "the connection limit is reached, and this connection is not authenticated"
        )
    }

    /// Closes the connection after it lost its slot, with a GOAWAY that lets the client safely retry a call in flight.
    func leave(isIdle: Bool, within time: TimeAmount) {
        if isIdle {
            return wire.fail(
                .noError,
                "the connection limit is reached, and this connection was idle"
            )
        }
        drain()
        _ = wire.eventLoop.assumeIsolated().scheduleTask(in: time) { self.cutOff() }
    }

    /// Holds a connection that is over the limit for `time`; its calls fail unless `requestingSlot` finds it a slot.
    func holdAsOverflow(
        within time: TimeAmount,
        requestingSlot: @escaping (ServerConnection) -> Bool
    ) {
        requestSlot = requestingSlot
        _ = wire.eventLoop.assumeIsolated().scheduleTask(in: time) {
            guard self.requestSlot != nil else { return }
            self.requestSlot = { _ in false }
            self.cutOff()
        }
    }

    private func obtainsSlot() -> Bool {
        if requestSlot?(self) == true { requestSlot = nil }
        return requestSlot == nil
    }

    /// Starts a graceful shutdown, which closes the connection after the last call ends.
    func drain() {
        guard phase == .serving else { return }
        phase = .announced
        wire.announceEnd()
        // A peer that never answers the PING must not delay the shutdown.
        _ = wire.eventLoop.assumeIsolated().scheduleTask(in: Self.announcementTimeout) {
            self.wireGoAwayAcknowledged(self.wire)
        }
        for call in calls { call.drain() }
    }

    /// Fails the calls that are still open, and then closes the connection.
    func cutOff() {
        for call in calls where !call.isFinished {
            call.inputFailed(GRPCStatus(.unavailable, "the server is shutting down"))
        }
        wire.closeGracefully(linger: Self.linger)
    }

    /// The calls whose streams are open, in order of arrival.
    private var calls: [GRPCServerCall] {
        wire.streams.sorted { $0.key < $1.key }.compactMap { $0.value as? GRPCServerCall }
    }

    private func closeIfDrained() {
        guard phase == .draining, wire.streams.isEmpty else { return }
        wire.closeGracefully(linger: Self.linger)
    }
}
