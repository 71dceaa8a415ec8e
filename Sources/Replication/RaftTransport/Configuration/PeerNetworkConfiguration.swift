package import Raft

/// This node's identity and the settings of its connections to peers.
package struct PeerNetworkConfiguration: Sendable {
    /// This node's name.
    package var node: NodeID
    package var cluster: ClusterIdentity
    /// The incarnation of this node's data directory.
    package var incarnation: Incarnation
    /// The address on which this node listens for peers.
    package var listen: PeerAddress
    /// The address at which peers reach this node, if it differs from `listen`.
    package var advertised: PeerAddress?
    /// The versions of the application's protocol that this node supports.
    package var versions: ClosedRange<UInt16>
    package var limits = PeerNetworkLimits()
    /// The TLS setup for peer connections; nil means plain text.
    package var security: PeerSecurity?
    /// Whether queued frames are flushed automatically at the end of the event loop's turn.
    ///
    /// An owner that calls ``PeerNetwork/flush()`` after each of its own turns can turn this off, and save one task per
    /// turn.
    package var flushesAutomatically = true

    package init(
        node: NodeID,
        cluster: ClusterIdentity,
        incarnation: Incarnation,
        listen: PeerAddress,
        versions: ClosedRange<UInt16> = 1...1
    ) {
        self.node = node
        self.cluster = cluster
        self.incarnation = incarnation
        self.listen = listen
        self.versions = versions
    }
}
