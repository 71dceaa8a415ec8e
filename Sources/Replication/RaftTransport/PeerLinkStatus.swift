package import NIOCore
package import Raft

/// The status of both connections with one peer, for status pages and metrics.
///
/// The counters start when the process starts, or when the peer is added.
package struct PeerLinkStatus: Sendable {
    package let peer: NodeID
    /// The connection on which this node sends; nil when the peer's address isn't known.
    package var outbound: Outbound?
    /// The connection on which this node receives; nil if the peer has never connected.
    package var inbound: Inbound?

    /// The status of the connection on which this node sends to the peer.
    package struct Outbound: Sendable {
        package var address: PeerAddress
        package var state: PeerState
        /// When the connection entered its current state.
        package var since: NIODeadline
        /// Why the last attempt or connection ended, if one ever did.
        package var lastFailure: LinkFailure?
        /// The incarnation that the peer gave in its last handshake.
        package var incarnation: Incarnation?
        /// The negotiated protocol version; nil while disconnected.
        package var version: UInt16?
        /// The number of frames queued for sending.
        package var frames: UInt64 = 0
        /// The bytes written to the socket, including headers and keep-alives.
        package var bytes: UInt64 = 0
        /// The number of frames dropped, for any reason.
        package var dropped: UInt64 = 0
        /// The number of successful handshakes.
        package var connects: UInt64 = 0
        /// The bytes that are currently queued for the socket.
        package var waitingBytes = 0
    }

    /// The status of the connection on which this node receives from the peer.
    package struct Inbound: Sendable {
        package var isConnected = false
        /// When `isConnected` last changed.
        package var since: NIODeadline
        /// Why the last connection ended or was refused, if one ever was.
        package var lastFailure: LinkFailure?
        /// The incarnation that the peer gave in its last handshake.
        package var incarnation: Incarnation?
        /// The number of frames delivered to the delegate.
        package var frames: UInt64 = 0
        /// The total size of the delivered frames, including headers.
        package var bytes: UInt64 = 0
        /// The number of connections accepted from the peer.
        package var connects: UInt64 = 0
    }
}
