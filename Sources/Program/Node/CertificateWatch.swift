import Foundation
import Logging
import NIOCore
import Raft
import RaftTransport
import Replica
import SecureWire
import ServiceLifecycle

/// Takes new certificates from their folder while the process runs.
struct CertificateWatch: Service {
    private static let interval = Duration.seconds(10)

    let wire: SecureWire
    let logger: Logger

    func run() async throws {
        // The same complaint is told once.
        var complaint = ""
        while !Task.isShuttingDownGracefully {
            do {
                try await cancelWhenGracefulShutdown { try await Task.sleep(for: Self.interval) }
            } catch {
                return
            }
            do throws(CertificateProblem) {
                if try wire.refresh() {
                    logger.notice(
                        "new certificates",
                        metadata: ["valid.until": "\(wire.validUntil.formatted(.iso8601))"]
                    )
                }
                complaint = ""
            } catch {
                guard error.description != complaint else { continue }
                complaint = error.description
                logger.error(
                    "the new certificates can't be used; those from before stay",
                    metadata: ["reason": "\(complaint)"]
                )
            }
        }
    }
}

/// Addresses of this machine alone.
enum LoopbackHost {
    static func isOne(_ host: String) -> Bool {
        host == "localhost" || host == "::1" || host.hasPrefix("127.")
    }
}

extension SecureWire {
    /// What a server's connections need below their protocol.
    func preparation(for callers: Callers) -> @Sendable (any Channel) throws -> Void {
        { channel in try self.accept(channel, from: callers) }
    }

    var expirySample: NodeMetrics.Sample {
        NodeMetrics.Sample(
            "estoque_certificate_expiry_timestamp_seconds",
            .gauge,
            validUntil.timeIntervalSince1970,
            help: "When this node has no valid certificate any more, in seconds since 1970."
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
