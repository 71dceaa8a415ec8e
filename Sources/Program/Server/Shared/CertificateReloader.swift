import Foundation
import Logging
import NIOCore
import NodeInterface
import Raft
import RaftTransport
import SecureWire
import ServiceLifecycle

/// Loads renewed certificates while the process runs, and warns before they expire.
package struct CertificateReloader: Service {
    private static let interval = Duration.seconds(10)
    /// The number of days before expiry at which warnings begin.
    ///
    /// The Prometheus alert uses the same number.
    package static let expiryWarningDays = 14

    let wire: SecureWire
    let logger: Logger
    /// Returns the role that a certificate must be valid for.
    ///
    /// It is a function because a node's peers can change.
    var role: @Sendable () -> SecureWire.Role = { .agent }

    func run() async throws {
        // Each message is logged once.
        var (lastProblem, warned) = ("", "")
        var testedRole: SecureWire.Role?
        while !Task.isShuttingDownGracefully {
            if case let role = role(), role != testedRole {
                logPeerRejection(as: role)
                testedRole = role
            }
            if let warning = Self.warning(of: wire, at: .now), warning != warned {
                logger.warning("\(warning)", metadata: ["folder": "\(wire.folder.path)"])
                warned = warning
            }
            do {
                try await cancelWhenGracefulShutdown { try await Task.sleep(for: Self.interval) }
            } catch {
                return
            }
            do throws(CertificateProblem) {
                if try wire.refresh(as: role()) {
                    testedRole = nil
                    logger.notice(
                        "new certificates loaded",
                        metadata: ["valid.until": "\(wire.validUntil.formatted(.iso8601))"]
                    )
                }
                lastProblem = ""
            } catch {
                guard error.description != lastProblem else { continue }
                lastProblem = error.description
                logger.error(
                    "renewal rejected: the current certificate stays in use; correct the files before a restart",
                    metadata: ["folder": "\(wire.folder.path)", "reason": "\(lastProblem)"]
                )
            }
        }
    }

    /// Logs if peers would reject this node's certificate.
    ///
    /// A node can start alone with such a certificate, and get peers later.
    private func logPeerRejection(as role: SecureWire.Role) {
        guard case .node(let node, let hosts, let hasPeers) = role,
            let reason = wire.peerRejection(as: node, at: hosts)
        else { return }
        logger.log(
            level: hasPeers ? .error : .warning,
            "no other node can accept this node's certificate",
            metadata: ["folder": "\(wire.folder.path)", "reason": "\(reason)"]
        )
    }

    /// Returns a warning if the certificates are invalid or expire soon.
    ///
    /// The text changes daily, so it is logged daily; agents have no metrics that would show the expiry.
    static func warning(of wire: SecureWire, at now: Date) -> String? {
        if let lapse = wire.lapse(at: now) {
            return "the certificates \(lapse): put new ones into their folder, or correct the clock"
        }
        let days = Int(wire.validUntil.timeIntervalSince(now) / 86_400)
        guard days < expiryWarningDays else { return nil }
        return "the certificates expire \(end(inDays: days)): put new ones into their folder"
    }

    /// Phrases a number of whole days until expiry, such as `in 3 days`.
    package static func end(inDays days: Int) -> String {
        days == 0 ? "within a day" : days == 1 ? "in a day" : "in \(days) days"
    }
}

extension SecureWire {
    /// Returns the function that sets up TLS on each connection that a server accepts.
    func preparation(for callers: Callers) -> @Sendable (any Channel) throws -> Void {
        { channel in try self.accept(channel, from: callers) }
    }

    var samples: [NodeMetrics.Sample] {
        let rejected = NodeMetrics.Sample(
            "estoque_certificate_renewal_rejected",
            .gauge,
            hasRejectedRenewal ? 1 : 0,
            help: "1 while this node ignores new files in its certificate folder; its log says why."
        )
        return [expirySample, rejected]
    }

    private var expirySample: NodeMetrics.Sample {
        NodeMetrics.Sample(
            "estoque_certificate_expiry_timestamp_seconds",
            .gauge,
            validUntil.timeIntervalSince1970,
            help: "The time at which this node's certificates expire, in seconds since 1970."
        )
    }
}

extension PeerSecurity {
    init(_ wire: SecureWire) {
        self.init(
            allowsPlaintext: wire.allowsPlaintext,
            accept: { try wire.accept($0, from: .nodes) },
            dial: { try wire.dialNode($0) },
            objection: { channel, node, address in
                wire.objection(to: channel, as: node.name, at: address?.host)
            }
        )
    }
}
