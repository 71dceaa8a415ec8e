import Access
import Node
import NodeInterface
import Raft
import RaftTransport
import SecureWire

extension TillCodes.Directions {
    /// By default, a node's gRPC port is this much above its peer port.
    private static let usualPortDistance = 10

    /// Creates the directions to a node's cluster.
    ///
    /// A node knows only the peer addresses of the others. It lists those whose gRPC port follows from its own: if they
    /// have the same peer port, or if its own ports are the usual distance apart.
    init(rpc: PeerAddress, wire: SecureWire?, _ status: NodeStatus) {
        let own = status.members.first { $0.id == status.id }.flatMap {
            PeerAddress($0.peerAddress)
        }
        let others = status.members.filter { $0.id != status.id }.compactMap {
            member -> PeerAddress? in
            guard let own, let peer = PeerAddress(member.peerAddress),
                peer.port == own.port || rpc.port - own.port == Self.usualPortDistance
            else { return nil }
            return PeerAddress(host: peer.host, port: peer.port + rpc.port - own.port)
        }
        let first =
            rpc.isWildcard ? PeerAddress(host: own?.host ?? "127.0.0.1", port: rpc.port) : rpc
        self.init(
            nodes: ([first] + others).map(\.description),
            authorities: wire?.authorities ?? []
        )
    }
}
