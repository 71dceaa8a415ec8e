import Foundation
import LedgerAPI
import Server

extension NodeReport {
    /// How the ways to a node are secured.
    struct Ports: Equatable, Sendable {
        /// When it has no valid certificate any more, in seconds since 1970.
        var certificatesEnd: Int64?
        /// Addresses beyond its own machine where everything passes in the clear.
        var plaintext: [String] = []
        /// Those where whoever comes may do everything.
        var unguarded: [String] = []
    }
}

extension NodeReport.Ports {
    init(_ proto: ProtoPorts) {
        certificatesEnd =
            proto.hasCertificatesEndSeconds ? proto.certificatesEndSeconds : nil
        plaintext = proto.plaintext
        unguarded = proto.unguarded
    }

    /// Whole days that the certificates are good for; below zero they are no more.
    func days(at now: Date) -> Int? {
        certificatesEnd.map { end in
            Int(((Double(end) - now.timeIntervalSince1970) / 86_400).rounded(.down))
        }
    }

    /// What an admin should do about a node's certificates and open doors.
    func warnings(of node: String, at now: Date) -> [String] {
        var warnings: [String] = []
        if let days = days(at: now), days < CertificateReloader.daysToAct {
            let end = days < 0 ? "have expired" : "end \(CertificateReloader.end(inDays: days))"
            warnings.append(
                "The certificates of \(node) \(end): put new ones into its folder; it takes them "
                    + "without a restart."
            )
        }
        if !plaintext.isEmpty {
            warnings.append(
                "\(node) speaks plain text at \(plaintext.joined(separator: ", ")): whoever is on the "
                    + "way reads and changes what passes. 'estoque certificate' and --certificates."
            )
        }
        if !unguarded.isEmpty {
            warnings.append(
                "\(node) lets everybody do everything at \(unguarded.joined(separator: ", ")): "
                    + "'estoque access' and --access roles."
            )
        }
        return warnings
    }
}

extension ClusterView {
    /// The reports of nodes that were asked themselves, each once.
    private var own: [NodeReport] {
        var seen: Set<String> = []
        return queried.compactMap(\.report).filter { seen.insert($0.node).inserted }
    }

    /// How long the certificates last; nil where there are none.
    var certificateNote: String? {
        let entries = own.compactMap { report in
            report.ports?.days(at: now).map { "\(report.node) \($0)" }
        }
        guard !entries.isEmpty else { return nil }
        return "Days left of the certificates: \(entries.joined(separator: ", "))."
    }

    var portWarnings: [String] {
        own.flatMap { $0.ports?.warnings(of: $0.node, at: now) ?? [] }
    }
}
