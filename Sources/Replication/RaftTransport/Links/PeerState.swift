/// The state of this node's outbound connection to a peer.
package enum PeerState: Hashable, Sendable {
    /// The TCP connection is being established.
    case dialling
    /// The handshake is in progress.
    case greeting
    /// The handshake has succeeded, and frames can be sent.
    case connected
    /// The last attempt or connection ended with this failure, and a redial is scheduled.
    case waiting(LinkFailure)
    /// The node was removed from the set of peers.
    case removed
}
