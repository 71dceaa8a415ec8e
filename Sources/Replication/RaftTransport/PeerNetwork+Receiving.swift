import Logging
import NIOCore
package import Raft

/// The inbound side of the network, which admits peers and delivers their frames.
extension PeerNetwork {
    /// Sets up the pipeline of a newly accepted channel, or throws if there are too many connections.
    func prepare(_ channel: any Channel) throws {
        guard phase == .running, accepted.count < limits.acceptedConnectionsMax else {
            if let held = unknownPeerLogThrottle.admit(at: now) {
                logger.warning(
                    "too many connections, one was closed",
                    metadata: ["held.back": "\(held)"]
                )
            }
            throw LinkFailure.tooManyConnections
        }
        let connection = AcceptedConnection(channel: channel, network: self)
        try FrameHandler.install(connection, in: channel)
        try security?.accept(channel)
        accepted.append(connection)
    }

    func authorize(
        _ peer: NodeID,
        incarnation: Incarnation,
        returnAddress: PeerAddress? = nil
    ) throws(Refusal) {
        let verdict = delegate?.authorize(
            peer,
            incarnation: incarnation,
            returnAddress: returnAddress
        )
        switch verdict {
        case .welcome: break
        case .refused(let text): throw Refusal(.unauthorized, text)
        case .retired(let text): throw Refusal(.retired, text)
        case nil: throw Refusal(.unauthorized, "shutting down")
        }
    }

    /// Refuses a peer whose certificate belongs to a different node.
    ///
    /// The check uses the address that this node knows for the peer. The address in the peer's `Hello` proves nothing,
    /// since any server with a certificate from the same authority could claim it.
    func identify(_ peer: NodeID, on channel: any Channel) throws(Refusal) {
        let address = link(to: peer)?.address ?? security?.named[peer]
        let objection = security?.objection(channel, peer, address)
        if let objection { throw Refusal(.unauthorized, objection) }
    }

    /// Registers a connection as the inbound connection of `hello.node`, and closes any older one from that node.
    func accept(_ connection: AcceptedConnection, _ hello: Hello) -> InboundPeer {
        closeInbound(from: hello.node, .superseded)
        let inbound = inbound(from: hello.node)
        inbound.status.isConnected = true
        inbound.status.since = now
        inbound.status.incarnation = hello.incarnation
        if inbound.status.connects > 0 { notify(.interrupted(hello.node)) }
        inbound.status.connects += 1
        logger.info("peer connected", metadata: ["peer.id": "\(hello.node)"])
        return inbound
    }

    func noteRefusal(_ refusal: Refusal, of peer: NodeID) {
        // Record this only for known peers, so that strangers can't fill memory with made-up names.
        guard link(to: peer) != nil else { return }
        inbound(from: peer).status.lastFailure = .mistrusted(refusal)
    }

    private func inbound(from peer: NodeID) -> InboundPeer {
        if let known = inbounds.first(where: { $0.peer == peer }) { return known }
        let inbound = InboundPeer(peer: peer, now: now)
        inbounds.append(inbound)
        inbounds.sort { $0.peer < $1.peer }
        return inbound
    }

    func deliver(kind: UInt8, payload: RawSpan, from peer: NodeID) {
        hasDelivered = true
        delegate?.received(kind: kind, payload: payload, from: peer)
    }

    func readCompleted() {
        guard hasDelivered else { return }
        hasDelivered = false
        delegate?.readCompleted()
    }

    /// Closes the inbound connection from `peer`, because the peer sent an invalid message.
    package func dismiss(_ peer: NodeID, because reason: String) {
        eventLoop.assertInEventLoop()
        closeInbound(from: peer, .dismissed(reason))
    }

    func closeInbound(from peer: NodeID, _ failure: LinkFailure) {
        for connection in accepted where connection.peer == peer { connection.ended(failure) }
    }

    func ended(_ connection: AcceptedConnection, _ inbound: InboundPeer?, _ failure: LinkFailure) {
        accepted.removeAll { $0 === connection }
        var metadata: Logger.Metadata = [
            "failure": "\(failure.code)", "failure.details": "\(failure)",
        ]
        if let inbound {
            inbound.status.isConnected = false
            inbound.status.since = now
            inbound.status.lastFailure = failure
            if phase == .running { notify(.interrupted(inbound.peer)) }
            metadata["peer.id"] = "\(inbound.peer)"
            logger.info("peer disconnected", metadata: metadata)
        } else if let held = unknownPeerLogThrottle.admit(at: now) {
            metadata["remote.address"] = connection.channel.remoteAddress?.ipAddress.map { "\($0)" }
            metadata["held.back"] = "\(held)"
            logger.warning("connection refused", metadata: metadata)
        }
    }
}
