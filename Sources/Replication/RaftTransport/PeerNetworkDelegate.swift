package import Raft

/// The owner of a ``PeerNetwork``; every call comes on the network's event loop.
package protocol PeerNetworkDelegate: AnyObject {
    /// Called for each frame that arrives; the payload points into the socket's buffer, and is valid only during the
    /// call.
    func received(kind: UInt8, payload: RawSpan, from peer: NodeID)

    /// Called each time another ``PeerNetworkLimits/progressBytes`` of a still incomplete frame have arrived.
    func arriving(kind: UInt8, from peer: NodeID)

    /// Called after all frames from one socket read have been delivered, so that they can be processed as a batch.
    func readCompleted()

    /// Decides whether `peer` is a member and may connect with this incarnation of its data directory.
    ///
    /// Both sides call it as the last check of a handshake. To keep a wiped node from returning under its old name, the
    /// delegate remembers the first incarnation that it saw of each peer. `returnAddress` is the address at which a
    /// node that dialled in says it listens.
    func authorize(
        _ peer: NodeID,
        incarnation: Incarnation,
        returnAddress: PeerAddress?
    ) -> PeerVerdict

    /// Called when the outbound connection to `peer` changes state, but never from within a call to the network.
    func peerChanged(_ peer: NodeID, to state: PeerState)

    /// Called when frames to `peer` start being dropped because its buffer is full.
    ///
    /// It is not called again until the buffer has drained to half, and never from within a call to the network.
    func peerOverflowed(_ peer: NodeID)

    /// Called when frames from `peer` may have been lost.
    ///
    /// That happens when its inbound connection ends, and again when it reconnects, for the frames that it dropped in
    /// between. It is never called from within a call to the network.
    func peerInterrupted(_ peer: NodeID)
}

/// The delegate's decision on a node that wants to connect.
package enum PeerVerdict: Hashable, Sendable {
    /// The node is accepted.
    case welcome
    /// The node is refused, with a text for its log.
    case refused(String)
    /// The node was permanently removed from the cluster, with a text for its log.
    case retired(String)
}
