package import Ledger
package import Logging
package import NIOCore
package import NodeInterface
import Synchronization

/// Identifies callers and checks their permissions, on the ports that enforce roles.
package final class Authorizer: Sendable {
    /// Why somebody wasn't let in.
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
        /// Nobody can be known yet, and why; that ends by itself.
        case notReady(String)
        /// Nobody is known by what it shows.
        case unknown(showsToken: Bool)
        /// It is known, and its role is for other things.
        case role(AccessGrant)
    }

    /// The name in the certificate that the other end of a connection has shown; on the connection's loop.
    package typealias CertificateName = @Sendable (any Channel) -> Ledger.Actor?

    /// Why the book can't be complete yet; nil once it is.
    package typealias NotReadyReason = @Sendable () -> String?

    private struct Denied {
        var counts = [UInt64](repeating: 0, count: Denial.allCases.count)
        /// Nobody's log is filled by those who ask again and again.
        var loggedAt: NIODeadline?
    }

    package let grants: GrantTable
    private let notReadyReason: NotReadyReason
    private let certificateName: CertificateName
    private let logger: Logger
    private let denied = Mutex(Denied())

    package init(
        _ grants: GrantTable,
        logger: Logger,
        notReadyReason: @escaping NotReadyReason,
        certificateName: @escaping CertificateName
    ) {
        self.grants = grants
        self.notReadyReason = notReadyReason
        self.logger = logger
        self.certificateName = certificateName
    }

    /// What the other end of a connection may do, by its token, or else by its certificate, or else as anybody.
    ///
    /// Nil when nobody is known by what it shows. Only on the connection's loop.
    package func grant(on channel: any Channel, token: TokenDigest?) -> AccessGrant? {
        if let token { return grants.grant(token: token) }
        if let name = certificateName(channel), let grant = grants.grant(named: name) {
            return grant
        }
        return grants.grant(named: .anonymous)
    }

    /// Who asks, if they may use what has this need; whoever may not is counted.
    ///
    /// Only on the connection's loop.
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

    /// The same where a token alone says who asks; on any thread.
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
        // Somebody without a name may come back with one.
        guard grant.name != .anonymous else {
            recordDenial(.unauthenticated, of: grant, operation, from: origin)
            throw .unknown(showsToken: false)
        }
        recordDenial(.role, of: grant, operation, from: origin)
        throw .role(grant)
    }

    /// What somebody is told whom nobody knows here; it is counted.
    package func denyUnknownCaller(
        showsToken: Bool,
        _ operation: String,
        from origin: RequestOrigin
    ) -> AuthorizationError {
        recordDenial(.unauthenticated, of: nil, operation, from: origin)
        return notReadyReason().map(AuthorizationError.notReady) ?? .unknown(showsToken: showsToken)
    }

    /// Counts somebody who was turned away, and has the log say so at most once a second.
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

    /// How many were turned away, by reason.
    package var samples: [NodeMetrics.Sample] {
        let counts = denied.withLock { $0.counts }
        return Denial.allCases.map { denial in
            .counter(
                "estoque_access_denied_total",
                counts[denial.rawValue],
                labels: [("reason", denial.label)]
            )
            .help("Requests that were refused since their sender may not make them, by reason.")
        }
    }
}
