package import NIOCore
package import Raft

/// What secures the connections between nodes; without it they are plain text.
///
/// The network knows no TLS: it says when a channel is to be secured, and asks who is at the other end.
package struct PeerSecurity: Sendable {
    /// Whether a peer that speaks plain text alone is spoken to, while a cluster changes over.
    package var allowsPlaintext: Bool
    /// Secures a channel that was accepted, before anything is read.
    package var accept: @Sendable (any Channel) throws -> Void
    /// Secures a channel to a peer that is being dialled.
    package var dial: @Sendable (any Channel) throws -> Void
    /// Why the other side can't be that node at that address; nil when it may be.
    package var objection: @Sendable (any Channel, NodeID, PeerAddress?) -> String?
    /// Where the operator says that nodes are, members or not.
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
