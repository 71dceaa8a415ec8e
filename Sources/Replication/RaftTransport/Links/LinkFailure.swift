/// The reason why a connection between two nodes ended or could not be established.
package enum LinkFailure: Error, Hashable, Sendable {
    /// The TCP connection failed, with the operating system's message.
    case unreachable(String)
    /// The other side did not complete the handshake in time.
    case handshakeTimedOut
    /// The peer refused this node.
    case refused(Refusal)
    /// This node refused the peer.
    case mistrusted(Refusal)
    /// The bytes received were corrupt, or not of this protocol.
    case damaged(FrameFault)
    /// A frame of this kind is not allowed in the connection's current phase.
    case unexpectedFrame(kind: UInt8)
    /// Nothing was received for longer than ``PeerNetworkLimits/silenceMax``.
    case silent
    /// The other side closed the connection.
    case closed
    /// The socket failed, with the operating system's message.
    case socket(String)
    /// A newer connection from the same node replaced this one.
    case superseded
    /// The network's owner removed the peer, or changed its address.
    case peersChanged
    /// The network's owner closed the connection because the peer sent an invalid message.
    case dismissed(String)
    /// A test cut the link.
    case cut
    /// Too many connections are open.
    case tooManyConnections
    /// The network is shutting down.
    case shutDown

    /// A short and stable name of the kind of failure, for logs and metrics.
    package var code: String {
        switch self {
        case .unreachable: "unreachable"
        case .handshakeTimedOut: "handshake-timed-out"
        case .refused(let refusal): "refused-\(refusal.reason)"
        case .mistrusted(let refusal): "mistrusted-\(refusal.reason)"
        case .damaged: "damaged"
        case .unexpectedFrame: "out-of-place"
        case .silent: "silent"
        case .closed: "closed"
        case .socket: "socket"
        case .superseded: "superseded"
        case .peersChanged: "peers-changed"
        case .dismissed: "dismissed"
        case .cut: "cut"
        case .tooManyConnections: "crowded"
        case .shutDown: "shut-down"
        }
    }
}

extension LinkFailure: CustomStringConvertible {
    /// The kind of failure with its details, for people; for example `unreachable: Connection refused`.
    package var description: String {
        switch self {
        case .unreachable(let text), .socket(let text), .dismissed(let text): "\(code): \(text)"
        case .refused(let refusal): "refused: \(refusal.text)"
        case .mistrusted(let refusal): "mistrusted: \(refusal.text)"
        case .damaged(.checksum): "damaged: a frame was corrupted in transit"
        case .damaged(let fault):
            """
            damaged: the other end does not speak the peer protocol; check that the address is a peer port, with TLS \
            at both ends or at neither (\(fault))
            """
        case .unexpectedFrame(let kind): "out of place: an unexpected frame of kind \(kind)"
        default: code
        }
    }
}
