import ArgumentParser
import Foundation
import Logging
import Node
import NodeInterface
import Raft
import RaftTransport
import SecureWire

extension NodeConfiguration {
    /// Refuses a certificate that this node's peers would reject; a node that starts alone is only warned.
    func checkCertificate() throws {
        guard hasPeers, let wire, let peerRejection else { return }
        throw ValidationError(
            "--certificates \(wire.folder.path): the other nodes would reject this node: \(peerRejection)"
        )
    }

    /// What `check-config` prints about the certificates.
    var certificateSummary: String {
        guard let wire else { return "none" }
        let warnings = [
            CertificateReloader.warning(of: wire, at: .now),
            peerRejection.map { "no other node can accept this node's certificate: \($0)" },
        ]
        return "valid until \(wire.validUntil.formatted(.iso8601))"
            + warnings.compactMap { $0 }.map { "\nwarning       \($0)" }.joined()
    }

    /// The service that loads renewed certificates, and tests them for the cluster as it is at that time.
    func certificateReloader(
        _ wire: SecureWire,
        of replica: ReplicaNode,
        logger: Logger
    ) -> CertificateReloader {
        CertificateReloader(wire: wire, logger: logger) { [id = node.id, hosts, hasPeers] in
            let members = replica.status.members
            let address = members.first { $0.id == id }.flatMap { PeerAddress($0.peerAddress) }
            return .node(
                id.name,
                hosts: address.map { [$0.host] + hosts } ?? hosts,
                hasPeers: members.isEmpty ? hasPeers : members.contains { $0.id != id }
            )
        }
    }

    private var hasPeers: Bool { node.members.contains { $0.id != node.id } }

    private var peerRejection: String? { wire?.peerRejection(as: node.id.name, at: hosts) }

    /// The hosts at which peers may know this node; none for a node that joins, since `cluster add` decides that.
    private var hosts: [String] {
        guard let member = node.members.first(where: { $0.id == node.id }) else { return [] }
        return [member.address, node.peerAddress].compactMap { $0?.host }
    }
}
