import ArgumentParser
import Foundation
import Logging
import Node
import NodeInterface
import Raft
import RaftTransport
import SecureWire

extension NodeConfiguration {
    /// Throws if the node's peers would reject its certificate.
    ///
    /// A node without peers only gets a warning.
    func checkCertificate() throws {
        guard hasPeers, let wire, let peerRejection else { return }
        throw ValidationError(
            "--certificates \(wire.folder.path): the other nodes would reject this node: \(peerRejection)"
        )
    }

    /// The text that `check-config` prints about the certificates.
    var certificateSummary: String {
        guard let wire else { return "none" }
        let warnings = [
            CertificateReloader.warning(of: wire, at: .now),
            peerRejection.map { "no other node can accept this node's certificate: \($0)" },
        ]
        return "valid until \(wire.validUntil.formatted(.iso8601))"
            + warnings.compactMap { $0 }.map { "\nwarning       \($0)" }.joined()
    }

    /// Returns the service that loads renewed certificates, after checking them against the current membership.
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

    /// The hosts at which peers may address this node.
    ///
    /// It is empty for a joining node, whose address `cluster add` sets.
    private var hosts: [String] {
        guard let member = node.members.first(where: { $0.id == node.id }) else { return [] }
        return [member.address, node.peerAddress].compactMap { $0?.host }
    }
}
