package import Logging
package import NIOCore
import NIOPosix
package import Raft

/// The network between the nodes of a cluster, which sends opaque frames over one TCP connection per pair and
/// direction.
///
/// A node *sends* on the connections that it dials, and receives on those that it accepts. A frame arrives complete,
/// intact and in order, or not at all. Frames that can't be sent at once are dropped, because Raft retries. No call
/// ever blocks.
///
/// The network is confined to one event loop, on which it is created and on which all calls and callbacks happen. It
/// retains its delegate, and itself through its sockets, until ``shutdown()``.
package final class PeerNetwork {
    /// The event loop on which all calls and callbacks happen.
    package let eventLoop: any EventLoop

    let limits: PeerNetworkLimits
    private(set) var rules: HandshakeRules
    let logger: Logger
    var random: any RandomNumberGenerator

    enum Phase {
        /// The network was created, but not yet started.
        case idle
        /// The network is started, and may open sockets.
        case running
        /// The network has been shut down.
        case stopped
    }

    private let configuration: PeerNetworkConfiguration
    private(set) var phase = Phase.idle
    private(set) var delegate: (any PeerNetworkDelegate)?
    private var server: (any Channel)?
    private var ticking: RepeatedTask?
    /// The outbound links, sorted by name; a cluster is so small that a linear search beats hashing.
    private(set) var links: [PeerLink] = []
    /// The status of each peer's inbound connections, sorted by name.
    var inbounds: [InboundPeer] = []
    var accepted: [AcceptedConnection] = []
    var cutOutbound: Set<NodeID> = []
    var cutInbound: Set<NodeID> = []
    private var isFlushScheduled = false
    private var scratch: [UInt8] = []
    var hasDelivered = false
    private var pendingNotices: [Notice] = []
    var unknownPeerLogThrottle: LogThrottle

    /// A notification that is delivered to the delegate after the current call has returned.
    enum Notice {
        case changed(NodeID, PeerState)
        case overflowed(NodeID)
        case interrupted(NodeID)
    }

    /// Creates a network that is not yet started; it must be called on `eventLoop`, the replica's own loop.
    ///
    /// `logger` gets events about connections, never about single frames. `random` adds jitter to the pauses between
    /// dials.
    package init(
        configuration: PeerNetworkConfiguration,
        eventLoop: any EventLoop,
        logger: Logger,
        random: any RandomNumberGenerator = SystemRandomNumberGenerator()
    ) {
        eventLoop.preconditionInEventLoop()
        configuration.limits.checkConsistency()
        self.configuration = configuration
        self.eventLoop = eventLoop
        self.random = random
        var logger = logger
        logger[metadataKey: "node.id"] = "\(configuration.node)"
        self.logger = logger
        limits = configuration.limits
        rules = HandshakeRules(configuration)
        unknownPeerLogThrottle = LogThrottle(interval: configuration.limits.logInterval)
    }

    var now: NIODeadline { eventLoop.now }

    var security: PeerSecurity? { configuration.security }

    /// Whether peers may be dialled, which is true from the moment the network listens until it shuts down.
    var isDialling: Bool { server != nil }

    // MARK: - Starting and stopping

    /// Binds the listening address, and then starts dialling the peers.
    ///
    /// The future holds the bound address, with the actual port if port 0 was requested.
    package func start(delegate: any PeerNetworkDelegate) -> EventLoopFuture<SocketAddress> {
        eventLoop.preconditionInEventLoop()
        precondition(phase == .idle, "a network may be started only once")
        phase = .running
        self.delegate = delegate
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        return ServerBootstrap(group: eventLoop)
            .serverChannelOption(.backlog, value: 128)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try bound.value.prepare(channel) }
            }
            .bind(host: configuration.listen.host, port: configuration.listen.port)
            .assumeIsolated()
            .flatMapThrowing { [self] channel in try listening(channel) }
            .nonisolated()
    }

    private func listening(_ channel: any Channel) throws -> SocketAddress {
        guard phase == .running else {
            channel.close(promise: nil)
            throw ChannelError.ioOnClosedChannel
        }
        guard let address = channel.localAddress else { throw ChannelError.unknownLocalAddress }
        server = channel
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        ticking = eventLoop.scheduleRepeatedTask(
            initialDelay: limits.tickInterval,
            delay: limits.tickInterval
        ) { _ in bound.value.tick() }
        for link in links { link.dial() }
        logger.info("listening for peers", metadata: ["address": "\(address)"])
        return address
    }

    /// Closes every socket and releases the delegate, which is not called again.
    ///
    /// The future succeeds once all sockets are closed, and never fails.
    package func shutdown() -> EventLoopFuture<Void> {
        eventLoop.preconditionInEventLoop()
        phase = .stopped
        delegate = nil
        ticking?.cancel()
        let channels =
            (server.map { [$0] } ?? []) + links.flatMap(\.channels) + accepted.map(\.channel)
        server?.close(promise: nil)
        server = nil
        for link in links { link.remove(.shutDown) }
        for connection in accepted { connection.ended(.shutDown) }
        links = []
        return .andAllComplete(channels.map(\.closeFuture), on: eventLoop)
    }

    private func tick() {
        for link in links { link.tick() }
        for connection in accepted { connection.tick() }
    }

    // MARK: - Peers

    /// Replaces the set of peers, which may include this node itself.
    ///
    /// New peers are dialled, peers with a changed address are redialled, and both connections of a removed peer are
    /// closed. Which nodes may connect to this one is decided separately, by
    /// ``PeerNetworkDelegate/authorize(_:incarnation:returnAddress:)``.
    package func setPeers(_ peers: [NodeID: PeerAddress]) {
        eventLoop.preconditionInEventLoop()
        guard phase != .stopped else { return }
        for link in links where peers[link.peer] == nil {
            link.remove(.peersChanged)
            closeInbound(from: link.peer, .peersChanged)
            inbounds.removeAll { $0.peer == link.peer }
        }
        var next: [PeerLink] = []
        for (peer, address) in peers.sorted(by: { $0.key < $1.key }) where peer != rules.node {
            if let link = link(to: peer) {
                next.append(link)
                if link.address != address { link.move(to: address) }
            } else {
                let link = PeerLink(peer: peer, address: address, network: self)
                link.isCut = cutOutbound.contains(peer)
                next.append(link)
                link.dial()
            }
        }
        links = next
    }

    func link(to peer: NodeID) -> PeerLink? {
        for link in links where link.peer == peer { return link }
        return nil
    }

    /// From now on, refuses peers that don't support at least this protocol version.
    package func demand(version: UInt16) {
        eventLoop.assertInEventLoop()
        rules.demand(version: version)
    }

    /// From now on, refuses peers that hold another ledger.
    package func demand(ledger: LedgerID) {
        eventLoop.assertInEventLoop()
        rules.ledger = ledger
    }

    /// The status of every peer's connections, sorted by name.
    package var status: [PeerLinkStatus] {
        eventLoop.assertInEventLoop()
        var all: [PeerLinkStatus] = links.map {
            PeerLinkStatus(peer: $0.peer, outbound: $0.currentStatus, inbound: nil)
        }
        for inbound in inbounds {
            if let index = all.firstIndex(where: { $0.peer == inbound.peer }) {
                all[index].inbound = inbound.status
            } else {
                all.append(
                    PeerLinkStatus(peer: inbound.peer, outbound: nil, inbound: inbound.status)
                )
            }
        }
        return all.sorted { $0.peer < $1.peer }
    }

    /// Returns the protocol version negotiated with a peer, or nil while it is disconnected.
    package func version(of peer: NodeID) -> UInt16? {
        eventLoop.assertInEventLoop()
        return link(to: peer)?.version
    }

    // MARK: - Sending

    /// Queues one frame for a peer, and returns whether it was queued for the next flush or dropped.
    ///
    /// Frames to one peer arrive in the order in which they were sent. `kind` must be below 0xF0. `payload` appends the
    /// frame's bytes directly to the peer's buffer; it must do nothing else, and must not call the network.
    @discardableResult
    package func send(
        kind: UInt8,
        to peer: NodeID,
        payload: (inout ByteBuffer) -> Void
    ) -> SendOutcome {
        eventLoop.assertInEventLoop()
        precondition(
            kind < FrameKind.reservedFirst,
            "frame kind \(kind) is reserved for the transport"
        )
        guard let link = link(to: peer) else { return .dropped(.unknownPeer) }
        let outcome = link.send(kind: kind, payload: payload)
        if configuration.flushesAutomatically, !isFlushScheduled, outcome == .queued {
            isFlushScheduled = true
            eventLoop.assumeIsolated().execute { [self] in
                isFlushScheduled = false
                flush()
            }
        }
        return outcome
    }

    /// Queues one frame whose payload `encode` appends to an empty, reused array.
    ///
    /// For encoders that know nothing of `ByteBuffer`; costs one copy more than
    /// ``send(kind:to:payload:)``. `encode` must not call the network.
    @discardableResult
    package func sendEncoded(
        kind: UInt8,
        to peer: NodeID,
        _ encode: (inout [UInt8]) -> Void
    ) -> SendOutcome {
        scratch.removeAll(keepingCapacity: scratch.capacity <= limits.retainedBufferBytesMax)
        encode(&scratch)
        return send(kind: kind, to: peer) { $0.writeBytes(scratch) }
    }

    /// Writes all queued frames to the sockets, with one write per peer.
    package func flush() {
        eventLoop.assertInEventLoop()
        for link in links { link.flush() }
    }

    /// Writes the queued frames for one peer to its socket.
    package func flush(to peer: NodeID) {
        eventLoop.assertInEventLoop()
        link(to: peer)?.flush()
    }

    /// Returns the bytes queued for a peer's socket, so that callers can pace bulk data and not delay other messages.
    package func waitingByteCount(to peer: NodeID) -> Int {
        eventLoop.assertInEventLoop()
        return link(to: peer)?.waitingByteCount ?? 0
    }

    // MARK: - Notifying the delegate

    /// Notifies the delegate after the current call has returned, so that the delegate is never re-entered.
    func notify(_ notice: Notice) {
        pendingNotices.append(notice)
        guard pendingNotices.count == 1 else { return }
        eventLoop.assumeIsolated().execute { [self] in
            let notices = pendingNotices
            pendingNotices = []
            for notice in notices {
                switch notice {
                case .changed(let peer, let state): delegate?.peerChanged(peer, to: state)
                case .overflowed(let peer): delegate?.peerOverflowed(peer)
                case .interrupted(let peer): delegate?.peerInterrupted(peer)
                }
            }
        }
    }
}
