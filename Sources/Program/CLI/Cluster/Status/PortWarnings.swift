import Foundation
import LedgerAPI
import Server

extension ProtoPorts {
    /// Returns the number of whole days until the certificates expire, which is negative if they have expired.
    func days(at now: Date) -> Int? {
        certificatesEnd.map { end in
            Int(((Double(end) - now.timeIntervalSince1970) / 86_400).rounded(.down))
        }
    }

    /// Returns warnings about a node's expiring certificates, plaintext ports and ports without access control.
    func warnings(of node: String, at now: Date) -> [String] {
        var warnings: [String] = []
        if let days = days(at: now), days < CertificateReloader.expiryWarningDays {
            let end = days < 0 ? "have expired" : "expire \(CertificateReloader.end(inDays: days))"
            warnings.append(
                """
                The certificates of \(node) \(end). Put new ones into its --certificates folder; the node loads them \
                without a restart.
                """
            )
        }
        if !plaintext.isEmpty {
            warnings.append(
                """
                \(node) uses no TLS at \(plaintext.joined(separator: ", ")), so anyone on the network can read and \
                change its traffic. Create certificates with 'estoque certificate', and start the node with \
                --certificates.
                """
            )
        }
        if !unguarded.isEmpty {
            warnings.append(
                """
                \(node) has no access control at \(unguarded.joined(separator: ", ")), so anyone can do everything. \
                Grant roles with 'estoque access', and start the node with --certificates and --access roles.
                """
            )
        }
        return warnings
    }
}

extension ClusterView {
    /// The reports of the nodes that were queried directly, one for each node.
    private var own: [NodeReport] {
        var seen: Set<String> = []
        return queried.compactMap(\.report).filter { seen.insert($0.nodeID).inserted }
    }

    /// A note with the days until each node's certificates expire, or nil if no node has certificates.
    var certificateNote: String? {
        let entries = own.compactMap { report in
            report.ports.days(at: now).map { "\(report.nodeID) \($0)" }
        }
        guard !entries.isEmpty else { return nil }
        return "Days until the certificates expire: \(entries.joined(separator: ", "))."
    }

    var portWarnings: [String] {
        own.flatMap { $0.ports.warnings(of: $0.nodeID, at: now) }
    }
}
