/// Whether a frame was queued for sending or dropped.
package enum SendOutcome: Hashable, Sendable {
    /// The frame is in the peer's buffer for the next flush, which does not guarantee that it arrives.
    case queued
    /// The frame was discarded.
    case dropped(Reason)

    /// Why a frame was dropped at once.
    package enum Reason: Hashable, Sendable {
        /// The network doesn't know the peer.
        case unknownPeer
        /// There is no connection to the peer now.
        case disconnected
        /// The peer's buffer is full, because the peer reads more slowly than this node sends.
        case overflow
        /// The payload exceeds the maximum frame size, which is a bug in the caller.
        case oversized
        /// The link to this peer was cut by ``PeerNetwork/cut(_:_:)``.
        case cut
    }
}
