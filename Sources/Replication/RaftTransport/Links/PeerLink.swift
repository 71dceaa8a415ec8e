import Logging
import NIOCore
import NIOPosix
import NetSupport
import Raft

/// The outbound link to one peer, which dials that peer, redials with backoff, and holds the current connection.
///
/// Invariants: at most one attempt or connection is active, and callbacks from earlier ones are ignored. `open` is nil
/// or equal to `current`.
final class PeerLink {
    let peer: NodeID
    /// Whether a test has cut the link to this peer, so that everything sent is discarded.
    var isCut = false

    private let network: PeerNetwork
    private let logger: Logger
    private var status: PeerLinkStatus.Outbound
    private var backoff: Backoff
    private var attempt = 0
    /// The channels of the dial in progress, of which there are several if the host name has several addresses.
    private var candidates: [DialledConnection] = []
    private var current: DialledConnection?
    private var open: DialledConnection?
    private var redial: Scheduled<Void>?
    private var loggedFailure: String?
    private var absence: Absence?
    private var hasReportedOverflow = false
    /// Whether the next attempt uses plain text, because the last attempt with TLS failed.
    private var isPlaintextNext = false

    /// How long the peer has been unreachable, or that its absence has already been logged.
    private enum Absence {
        case since(NIODeadline)
        case reported
    }

    init(peer: NodeID, address: PeerAddress, network: PeerNetwork) {
        self.peer = peer
        self.network = network
        var logger = network.logger
        logger[metadataKey: "peer.id"] = "\(peer)"
        self.logger = logger
        backoff = Backoff(first: network.limits.backoffFirst, cap: network.limits.backoffMax)
        status = PeerLinkStatus.Outbound(address: address, state: .dialling, since: network.now)
    }

    /// The current status and counters of this outbound link.
    var currentStatus: PeerLinkStatus.Outbound {
        var status = status
        status.waitingBytes = waitingByteCount
        return status
    }

    /// The bytes that are queued and have not yet been passed to the kernel.
    var waitingByteCount: Int { open?.waitingByteCount ?? 0 }

    /// The negotiated protocol version; nil while disconnected.
    var version: UInt16? { status.version }

    var address: PeerAddress { status.address }

    /// All channels of this link that may still be open.
    var channels: [any Channel] {
        candidates.map(\.channel) + (current.map { [$0.channel] } ?? [])
    }

    // MARK: sending

    func send(kind: UInt8, payload: (inout ByteBuffer) -> Void) -> SendOutcome {
        guard let open, !isCut else {
            status.dropped += 1
            return .dropped(isCut ? .cut : .disconnected)
        }
        let outcome = open.append(kind: kind, payload: payload)
        switch outcome {
        case .queued:
            status.frames += 1
        case .dropped(let reason):
            status.dropped += 1
            if reason == .overflow { reportOverflow() }
        }
        return outcome
    }

    func flush() {
        open?.flush()
    }

    func countWritten(byteCount: Int) {
        status.bytes += UInt64(byteCount)
    }

    func bufferDrained(to byteCount: Int) {
        if byteCount <= network.limits.outboundBytesMax / 2 { hasReportedOverflow = false }
    }

    private func reportOverflow() {
        guard !hasReportedOverflow else { return }
        hasReportedOverflow = true
        network.notify(.overflowed(peer))
        logger.warning("peer reads too slowly, so frames to it are dropped")
    }

    // MARK: dialling

    /// Starts a connection attempt if the network is running; no other attempt may be in progress.
    func dial() {
        redial = nil
        guard network.isDialling else { return }
        attempt += 1
        guard !isCut else { return fail(.cut) }
        enter(.dialling)
        let attempt = attempt
        connect().assumeIsolated().whenComplete { [self] result in
            guard attempt == self.attempt else {
                // This attempt was abandoned in the meantime.
                if case .success(let channel) = result { channel.close(promise: nil) }
                return
            }
            connected(result)
        }
    }

    private func connect() -> EventLoopFuture<any Channel> {
        let bound = NIOLoopBound(self, eventLoop: network.eventLoop)
        let address = status.address
        return HostNames.system
            .bootstrap(
                to: address.host,
                on: network.eventLoop,
                within: network.limits.connectTimeout
            )
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try bound.value.prepare(channel) }
            }
            .connect(host: address.host, port: address.port)
    }

    private func prepare(_ channel: any Channel) throws {
        let connection = DialledConnection(channel: channel, link: self, network: network)
        candidates.append(connection)
        try FrameHandler.install(connection, in: channel)
        if !isPlaintextNext { try network.security?.dial(channel) }
    }

    private func connected(_ result: Result<any Channel, any Error>) {
        let candidates = candidates
        self.candidates = []
        switch result {
        case .success(let channel):
            guard let connection = candidates.first(where: { $0.channel === channel }),
                connection.isReading
            else { return fail(.closed) }
            current = connection
            enter(.greeting)
            connection.sendHello()
        case .failure(let error):
            fail(.unreachable(HostNames.reason(of: error)))
        }
    }

    // MARK: connection events

    func opened(_ connection: DialledConnection, _ welcome: Welcome) {
        guard connection === current else { return }
        open = connection
        backoff.reset()
        isPlaintextNext = false
        hasReportedOverflow = false
        loggedFailure = nil
        status.connects += 1
        status.incarnation = welcome.incarnation
        status.version = welcome.version
        enter(.connected)
        let level: Logger.Level = if case .reported = absence { .notice } else { .info }
        absence = nil
        logger.log(
            level: level,
            "connected to peer",
            metadata: ["peer.address": "\(status.address)"]
        )
    }

    func ended(_ connection: DialledConnection, _ failure: LinkFailure) {
        guard connection === current else { return }
        fail(failure)
    }

    private func fail(_ failure: LinkFailure) {
        noteSecurity(failure)
        log(failure)
        noteAbsence(failure)
        current = nil
        open = nil
        status.version = nil
        status.lastFailure = failure
        enter(.waiting(failure))
        let pause = backoff.pause(using: &network.random)
        redial = network.eventLoop.assumeIsolated().scheduleTask(in: pause) { [self] in dial() }
    }

    /// Alternates between TLS and plain text after a failed handshake, while the cluster allows both.
    private func noteSecurity(_ failure: LinkFailure) {
        guard network.security?.allowsPlaintext == true else { return }
        if case .unreachable = failure { return }
        isPlaintextNext = open == nil && !isPlaintextNext
    }

    private func enter(_ state: PeerState) {
        status.state = state
        status.since = network.now
        network.notify(.changed(peer, state))
    }

    /// Logs a failure only when its kind changes, instead of on every attempt.
    private func log(_ failure: LinkFailure) {
        guard failure.code != loggedFailure else { return }
        loggedFailure = failure.code
        let metadata = metadata(of: failure)
        switch failure {
        case .refused, .mistrusted, .damaged, .unexpectedFrame:
            logger.warning("no connection to peer", metadata: metadata)
        // A socket error before the handshake completes is a TLS failure, usually a certificate that must be fixed.
        case .socket where open == nil && network.security?.allowsPlaintext == false:
            logger.warning("no connection to peer", metadata: metadata)
        default:
            logger.info("no connection to peer", metadata: metadata)
        }
    }

    /// Logs one warning when a peer stays unreachable, which suggests a wrong address or a firewall and not a restart.
    private func noteAbsence(_ failure: LinkFailure) {
        absence = absence ?? .since(network.now)
        guard case .since(let start) = absence,
            network.now - start >= network.limits.absenceWarningDelay
        else { return }
        absence = .reported
        logger.warning(
            "peer is unreachable: check that it is running, and that this is its peer address",
            metadata: metadata(of: failure)
        )
    }

    private func metadata(of failure: LinkFailure) -> Logger.Metadata {
        [
            "peer.address": "\(status.address)", "failure": "\(failure.code)",
            "failure.details": "\(failure)",
        ]
    }

    // MARK: calls from the network

    func tick() {
        current?.tick()
    }

    /// Closes the connection to the old address at once, and dials the new one.
    func move(to address: PeerAddress) {
        stop(.peersChanged)
        status.address = address
        backoff.reset()
        dial()
    }

    /// Closes the link permanently, with no further attempts to reconnect.
    func remove(_ failure: LinkFailure) {
        stop(failure)
        enter(.removed)
    }

    private func stop(_ failure: LinkFailure) {
        attempt += 1
        redial?.cancel()
        redial = nil
        let connections = candidates + (current.map { [$0] } ?? [])
        candidates = []
        current = nil
        open = nil
        status.lastFailure = failure
        for connection in connections { connection.ended(failure) }
    }
}
