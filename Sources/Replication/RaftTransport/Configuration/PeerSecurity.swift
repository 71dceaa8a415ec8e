package import NIOCore
package import Raft

/// The hooks that secure the connections between nodes, which are otherwise plain text.
///
/// `PeerNetwork` itself knows nothing of TLS: it calls these hooks to secure a channel and to verify the peer.
package struct PeerSecurity: Sendable {
    /// Whether peers that only speak plain text are accepted, while a cluster migrates to TLS.
    package var allowsPlaintext: Bool
    /// Secures a channel that was accepted, before anything is read.
    package var accept: @Sendable (any Channel) throws -> Void
    /// Secures a channel to a peer that is being dialled.
    package var dial: @Sendable (any Channel) throws -> Void
    /// Returns the reason why the channel's other end can't be that node at that address, or nil if it can.
    package var objection: @Sendable (any Channel, NodeID, PeerAddress?) -> String?
    /// The addresses that the operator has configured for nodes, whether or not they are members.
    package var named: [NodeID: PeerAddress] = [:]

    package init(
        allowsPlaintext: Bool,
        accept: @escaping @Sendable (any Channel) throws -> Void,
        dial: @escaping @Sendable (any Channel) throws -> Void,
        objection: @escaping @Sendable (any Channel, NodeID, PeerAddress?) -> String?
    ) {
        self.allowsPlaintext = allowsPlaintext
        self.accept = accept
        self.dial = dial
        self.objection = objection
    }
}
