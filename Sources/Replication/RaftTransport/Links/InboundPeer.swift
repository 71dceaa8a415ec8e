import NIOCore
import Raft

/// The status of a peer's inbound connections, which is kept across its reconnects.
final class InboundPeer {
    let peer: NodeID
    var status: PeerLinkStatus.Inbound

    init(peer: NodeID, now: NIODeadline) {
        self.peer = peer
        status = PeerLinkStatus.Inbound(since: now)
    }
}
