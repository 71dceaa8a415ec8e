import NIOCore
package import Raft

/// One direction of the link between this node and a peer.
package enum CutDirection: Hashable, Sendable {
    /// From the peer to this node.
    case inbound
    /// From this node to the peer.
    case outbound
}

/// Network partitions for tests; the network's owner decides whether they may be requested.
extension PeerNetwork {
    /// Cuts one direction of a link, as a broken cable would.
    ///
    /// The connection stays open, but everything sent on it is lost, keep-alives included, until it times out. New
    /// connections in that direction fail.
    package func cut(_ direction: CutDirection, _ peer: NodeID) {
        setCut(true, direction, peer)
    }

    /// Restores a direction that ``cut(_:_:)`` has cut.
    package func restore(_ direction: CutDirection, _ peer: NodeID) {
        setCut(false, direction, peer)
    }

    func isCut(_ direction: CutDirection, _ peer: NodeID) -> Bool {
        switch direction {
        case .inbound: cutInbound.contains(peer)
        case .outbound: cutOutbound.contains(peer)
        }
    }

    private func setCut(_ isCut: Bool, _ direction: CutDirection, _ peer: NodeID) {
        eventLoop.preconditionInEventLoop()
        switch direction {
        case .inbound:
            if isCut { cutInbound.insert(peer) } else { cutInbound.remove(peer) }
            for connection in accepted where connection.peer == peer { connection.isCut = isCut }
        case .outbound:
            if isCut { cutOutbound.insert(peer) } else { cutOutbound.remove(peer) }
            link(to: peer)?.isCut = isCut
        }
    }
}
