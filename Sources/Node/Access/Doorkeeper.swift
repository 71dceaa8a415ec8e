package import Ledger
package import Logging
package import NIOCore
package import NodeInterface
import Synchronization

/// Knows who calls, for the ports that don't let everybody do everything.
package final class Doorkeeper: Sendable {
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

    /// What keeps a caller from what it wants.
    package enum Objection: Error {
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
    package typealias Unreadiness = @Sendable () -> String?

    private struct Denied {
        var counts = [UInt64](repeating: 0, count: Denial.allCases.count)
        /// Nobody's log is filled by those who ask again and again.
        var loggedAt: NIODeadline?
    }

    package let book: AccessBook
    private let unreadiness: Unreadiness
    private let certificateName: CertificateName
    private let logger: Logger
    private let denied = Mutex(Denied())

    package init(
        _ book: AccessBook,
        logger: Logger,
        unreadiness: @escaping Unreadiness,
        certificateName: @escaping CertificateName
    ) {
        self.book = book
        self.unreadiness = unreadiness
        self.logger = logger
        self.certificateName = certificateName
    }

    /// What the other end of a connection may do, by its token, or else by its certificate, or else as anybody.
    ///
    /// Nil when nobody is known by what it shows. Only on the connection's loop.
    package func grant(on channel: any Channel, token: TokenDigest?) -> AccessGrant? {
        if let token { return book.grant(token: token) }
        if let name = certificateName(channel), let grant = book.grant(named: name) {
            return grant
        }
        return book.grant(named: .anonymous)
    }

    /// Who asks, if they may use what has this need; whoever may not is counted.
    ///
    /// Only on the connection's loop.
    package func admit(
        on channel: any Channel,
        token: TokenDigest?,
        to need: AccessNeed,
        _ asked: String,
        from origin: RequestOrigin
    ) throws(Objection) -> AccessGrant {
        try admit(
            grant(on: channel, token: token),
            showsToken: token != nil,
            to: need,
            asked,
            from: origin
        )
    }

    /// The same where a token alone says who asks; on any thread.
    package func admit(
        token: TokenDigest?,
        to need: AccessNeed,
        _ asked: String,
        from origin: RequestOrigin
    ) throws(Objection) -> AccessGrant {
        let grant = token.flatMap { book.grant(token: $0) }
        return try admit(grant, showsToken: token != nil, to: need, asked, from: origin)
    }

    private func admit(
        _ found: AccessGrant?,
        showsToken: Bool,
        to need: AccessNeed,
        _ asked: String,
        from origin: RequestOrigin
    ) throws(Objection) -> AccessGrant {
        guard let grant = found else { throw stranger(showsToken: showsToken, asked, from: origin) }
        guard !grant.allows(need) else { return grant }
        // Somebody without a name may come back with one.
        guard grant.name != .anonymous else {
            note(.unauthenticated, of: grant, asked, from: origin)
            throw .unknown(showsToken: false)
        }
        note(.role, of: grant, asked, from: origin)
        throw .role(grant)
    }

    /// What somebody is told whom nobody knows here; it is counted.
    package func stranger(
        showsToken: Bool,
        _ asked: String,
        from origin: RequestOrigin
    ) -> Objection {
        note(.unauthenticated, of: nil, asked, from: origin)
        return unreadiness().map(Objection.notReady) ?? .unknown(showsToken: showsToken)
    }

    /// Counts somebody who was turned away, and has the log say so at most once a second.
    package func note(
        _ denial: Denial,
        of grant: AccessGrant?,
        _ asked: String,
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
                "access.asked": "\(RequestLog.path(of: asked))",
                "access.name": "\(grant?.name.text ?? "unknown")",
            ])
        )
    }

    /// How many were turned away, by reason.
    package var samples: [NodeMetrics.Sample] {
        let counts = denied.withLock { $0.counts }
        return Denial.allCases.map { denial in
            NodeMetrics.Sample(
                "estoque_access_denied_total",
                .counter,
                Double(counts[denial.rawValue]),
                help: "Requests that were refused since their sender may not make them, by reason.",
                labels: [("reason", denial.label)]
            )
        }
    }
}
