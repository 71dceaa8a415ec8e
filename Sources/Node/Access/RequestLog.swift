package import Ledger
package import Logging
package import NIOCore

/// Records who did what: administrative actions always, and every request if the access log is on.
///
/// These lines are written at any log level. They never contain a query string, a body, a token or a cart's secret.
package struct RequestLog: Sendable {
    private static let pathBytesMax = 256

    /// Whether the access log is on; callers check this before they prepare a call to
    /// ``finished(_:_:status:since:by:from:)``.
    package let isAccessLogOn: Bool
    private let logger: Logger

    package init(_ logger: Logger, isAccessLogOn: Bool) {
        var logger = logger
        logger.logLevel = .info
        self.logger = logger
        self.isAccessLogOn = isAccessLogOn
    }

    /// Writes a line of the audit trail.
    package func audit(
        _ action: String,
        _ facts: [String: String],
        by caller: Ledger.Actor?,
        from origin: RequestOrigin
    ) {
        var metadata: Logger.Metadata = facts.mapValues { .string($0) }
        metadata["audit"] = "true"
        metadata["caller.name"] = "\(caller ?? .anonymous)"
        logger.notice("\(action)", metadata: origin.adding(to: metadata))
    }

    /// Writes the audit trail's line for a grant or a revocation, whose `position` is nil if its outcome is unknown.
    package func audit(
        _ change: SetAccess,
        actor: Ledger.Actor,
        position: Position?,
        by caller: Ledger.Actor?,
        from origin: RequestOrigin
    ) {
        var facts = ["access.name": change.name.text, "actor": actor.text]
        if let position {
            facts["position"] = "\(position.rawValue)"
        } else {
            facts["outcome"] = "unknown"
        }
        facts["access.role"] = change.namedRole.map { "\($0)" }
        if !change.locations.isEmpty {
            facts["access.locations"] = change.locations.map(\.text).joined(separator: ",")
        }
        if change.token != nil { facts["access.token"] = "new" }
        audit(
            change.role == nil ? "access revoked" : "access granted",
            facts,
            by: caller,
            from: origin
        )
    }

    /// Writes the line for a download that has failed after its status was sent.
    package func brokeOff(_ target: String, by error: any Error, from origin: RequestOrigin) {
        let metadata: Logger.Metadata = [
            "request.path": "\(Self.path(of: target))", "error": "\(error)",
        ]
        logger.warning("a download was broken off", metadata: origin.adding(to: metadata))
    }

    /// Writes the access log's line for a request that has ended.
    package func finished(
        _ method: String,
        _ target: String,
        status: String,
        since start: NIODeadline,
        by caller: Ledger.Actor?,
        from origin: RequestOrigin
    ) {
        let metadata: Logger.Metadata = [
            "caller.name": "\(caller ?? .anonymous)",
            "request.method": "\(method)",
            "request.path": "\(Self.path(of: target))",
            "request.status": "\(status)",
            "request.microseconds": "\((NIODeadline.now() - start).nanoseconds / 1_000)",
        ]
        logger.info("request", metadata: origin.adding(to: metadata))
    }

    /// Returns the target without its query, truncated, and with characters that could forge a log field or line
    /// replaced.
    static func path(of target: String) -> String {
        let bytes = target.utf8.prefix(pathBytesMax).prefix { $0 != UInt8(ascii: "?") }
        return String(
            decoding: bytes.map { 0x21...0x7E ~= $0 ? $0 : UInt8(ascii: "?") },
            as: UTF8.self
        )
    }
}
