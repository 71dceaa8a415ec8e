import Raft

/// The checks that a peer must pass in the handshake before its frames are accepted.
///
/// They are pure, so that each can be tested alone. Whether the peer is a member is checked afterwards, by the
/// network's delegate.
struct HandshakeRules {
    let node: NodeID
    let cluster: ClusterIdentity
    let incarnation: Incarnation
    private(set) var versions: ClosedRange<UInt16>
    let address: PeerAddress
    /// The ledger that this node holds; nil until it has applied an entry.
    var ledger: LedgerID?

    init(_ configuration: PeerNetworkConfiguration) {
        node = configuration.node
        cluster = configuration.cluster
        incarnation = configuration.incarnation
        versions = configuration.versions
        address = configuration.advertised ?? configuration.listen
    }

    /// Raises the minimum protocol version that peers must support in future handshakes.
    mutating func demand(version: UInt16) {
        let lowest = min(max(version, versions.lowerBound), versions.upperBound)
        versions = lowest...versions.upperBound
    }

    /// Returns the `Hello` that this node sends when it dials `peer`.
    func hello(to peer: NodeID) -> Hello {
        Hello(
            versions: versions,
            incarnation: incarnation,
            cluster: cluster,
            node: node,
            expected: peer,
            returnAddress: address.port == 0 ? nil : address,
            ledger: ledger
        )
    }

    /// Checks a `Hello` and returns the `Welcome` for it, with the highest protocol version that both nodes support.
    func welcome(_ hello: Hello) throws(Refusal) -> Welcome {
        guard hello.group == HandshakeFormat.group
        else { throw Refusal(.wrongGroup, "replication group \(hello.group) does not exist") }
        guard hello.cluster == cluster
        else { throw Refusal(.wrongCluster, "this is cluster \(cluster), not \(hello.cluster)") }
        guard hello.node != node
        else { throw Refusal(.selfConnection, "\(node) was dialled by a node with its own name") }
        guard hello.expected == node
        else { throw Refusal(.wrongNode, "this is \(node), not \(hello.expected)") }
        if let ledger, let other = hello.ledger, other != ledger {
            throw Refusal(.wrongLedger, "\(node) holds ledger \(ledger), not \(other)")
        }
        let version = min(versions.upperBound, hello.versions.upperBound)
        guard versions.contains(version), hello.versions.contains(version) else {
            throw Refusal(
                .versionMismatch,
                """
                \(node) speaks protocol versions \(versions), and \(hello.node) speaks \(hello.versions): upgrade \
                \(hello.versions.upperBound < versions.lowerBound ? hello.node : node), whose release is too old
                """
            )
        }
        return Welcome(version: version, incarnation: incarnation, cluster: cluster, node: node)
    }

    /// Checks the `Welcome` from the node that was dialled as `peer`.
    func check(_ welcome: Welcome, from peer: NodeID) throws(Refusal) {
        guard welcome.group == HandshakeFormat.group
        else { throw Refusal(.wrongGroup, "answered for group \(welcome.group)") }
        guard welcome.cluster == cluster
        else { throw Refusal(.wrongCluster, "answered as cluster \(welcome.cluster)") }
        guard welcome.node == peer
        else { throw Refusal(.wrongNode, "answered as \(welcome.node), not \(peer)") }
        guard versions.contains(welcome.version) else {
            throw Refusal(
                .versionMismatch,
                "chose protocol version \(welcome.version), outside \(versions)"
            )
        }
    }
}
