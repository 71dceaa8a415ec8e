package import Ledger
package import Logging
package import NIOCore
package import NodeInterface
import Synchronization

/// Identifies callers and checks their permissions, while roles are enforced.
package final class Authorizer: Sendable {
    /// The reason for a denial, as counted in the metrics.
    package enum Denial: Int, CaseIterable, Sendable {
        case unauthenticated
        case role
        case storeScope

        fileprivate var label: String {
            switch self {
            case .unauthenticated: "unauthenticated"
            case .role: "role"
            case .storeScope: "store_scope"
            }
        }
    }

    /// The reason why a caller was denied.
    package enum AuthorizationError: Error {
        /// The node hasn't loaded its grants yet, for the given temporary reason.
        case notReady(String)
        /// The caller's credentials match no grant, or it presented none.
        case unknown(showsToken: Bool)
        /// The caller is known, but its role lacks the permission.
        case role(AccessGrant)
    }

    /// Returns the name in a connection's client certificate, and must be called on the connection's event loop.
    package typealias CertificateName = @Sendable (any Channel) -> Ledger.Actor?

    /// Returns the reason why the grant table may still be incomplete, or nil once it is complete.
    package typealias NotReadyReason = @Sendable () -> String?

    private struct Denied {
        var counts = [UInt64](repeating: 0, count: Denial.allCases.count)
        /// The time of the last logged denial, which limits the log rate so that repeated attempts can't flood it.
        var loggedAt: NIODeadline?
    }

    package let grants: GrantTable
    private let isEnforced: @Sendable () -> Bool
    private let notReadyReason: NotReadyReason
    package let certificateName: CertificateName
    private let logger: Logger
    private let denied = Mutex(Denied())

    package init(
        _ grants: GrantTable,
        logger: Logger,
        isEnforced: @escaping @Sendable () -> Bool = { true },
        notReadyReason: @escaping NotReadyReason,
        certificateName: @escaping CertificateName
    ) {
        self.grants = grants
        self.isEnforced = isEnforced
        self.notReadyReason = notReadyReason
        self.logger = logger
        self.certificateName = certificateName
    }

    /// This authorizer while roles are enforced, and nil while every caller may do everything.
    ///
    /// The answer changes while the process runs, so ask for each request. It takes no lock.
    package var ifEnforced: Authorizer? { isEnforced() ? self : nil }

    /// Returns the reason to refuse a first grant after which its sender couldn't make a second one.
    ///
    /// `token` and `certificate` are the sender's credentials.
    package func lockout(
        by change: SetAccess,
        token: TokenDigest?,
        certificate: Ledger.Actor?
    ) -> FieldViolation? {
        guard ifEnforced == nil, let role = change.role else { return nil }
        if let token, grants.grant(token: token)?.role == .admin { return nil }
        if role == .admin, change.token != nil || change.name == certificate { return nil }
        return FieldViolation(
            field: "role",
            description: """
                must be admin, with a token, in the ledger's first grant, which turns roles on and would otherwise \
                lock you out. Start with: estoque access grant YOUR-NAME --role admin --token
                """
        )
    }

    /// Returns the caller's grant: by its token if it has one, else by its certificate, else the anonymous grant.
    ///
    /// The result is nil if no grant matches. Call this only on the connection's event loop.
    package func grant(on channel: any Channel, token: TokenDigest?) -> AccessGrant? {
        if let token { return grants.grant(token: token) }
        if let name = certificateName(channel), let grant = grants.grant(named: name) {
            return grant
        }
        return grants.grant(named: .anonymous)
    }

    /// Returns the caller's grant if it has the permission `need`, and otherwise counts the denial and throws.
    ///
    /// Call this only on the connection's event loop.
    package func authorize(
        on channel: any Channel,
        token: TokenDigest?,
        to need: AccessNeed,
        _ operation: String,
        from origin: RequestOrigin
    ) throws(AuthorizationError) -> AccessGrant {
        try authorize(
            grant(on: channel, token: token),
            showsToken: token != nil,
            to: need,
            operation,
            from: origin
        )
    }

    /// Returns the grant for a token if it has the permission `need`, and may be called on any thread.
    package func authorize(
        token: TokenDigest?,
        to need: AccessNeed,
        _ operation: String,
        from origin: RequestOrigin
    ) throws(AuthorizationError) -> AccessGrant {
        let grant = token.flatMap { grants.grant(token: $0) }
        return try authorize(grant, showsToken: token != nil, to: need, operation, from: origin)
    }

    private func authorize(
        _ found: AccessGrant?,
        showsToken: Bool,
        to need: AccessNeed,
        _ operation: String,
        from origin: RequestOrigin
    ) throws(AuthorizationError) -> AccessGrant {
        guard let grant = found else {
            throw denyUnknownCaller(showsToken: showsToken, operation, from: origin)
        }
        guard !grant.allows(need) else { return grant }
        // Report an anonymous caller as unauthenticated, because it could retry with credentials.
        guard grant.name != .anonymous else {
            recordDenial(.unauthenticated, of: grant, operation, from: origin)
            throw .unknown(showsToken: false)
        }
        recordDenial(.role, of: grant, operation, from: origin)
        throw .role(grant)
    }

    /// Counts the denial of an unknown caller, and returns the error to send.
    package func denyUnknownCaller(
        showsToken: Bool,
        _ operation: String,
        from origin: RequestOrigin
    ) -> AuthorizationError {
        recordDenial(.unauthenticated, of: nil, operation, from: origin)
        return notReadyReason().map(AuthorizationError.notReady) ?? .unknown(showsToken: showsToken)
    }

    /// Counts a denial, and logs at most one denial per second.
    package func recordDenial(
        _ denial: Denial,
        of grant: AccessGrant?,
        _ operation: String,
        from origin: RequestOrigin
    ) {
        let isLogged = denied.withLock { denied in
            denied.counts[denial.rawValue] += 1
            let now = NIODeadline.now()
            if let last = denied.loggedAt, now - last < .seconds(1) { return false }
            denied.loggedAt = now
            return true
        }
        guard isLogged else { return }
        logger.notice(
            "access denied",
            metadata: origin.adding(to: [
                "access.reason": "\(denial.label)",
                "access.asked": "\(RequestLog.path(of: operation))",
                "access.name": "\(grant?.name.text ?? "unknown")",
            ])
        )
    }

    /// The number of denials, by reason.
    package var samples: [NodeMetrics.Sample] {
        let counts = denied.withLock { $0.counts }
        return Denial.allCases.map { denial in
            .counter(
                "estoque_access_denied_total",
                counts[denial.rawValue],
                labels: [("reason", denial.label)]
            )
            .help("Requests denied by access control, by reason.")
        }
    }
}
