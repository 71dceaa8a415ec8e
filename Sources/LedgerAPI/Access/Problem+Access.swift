package import Ledger

/// Why a caller isn't let in.
extension Problem {
    /// Nobody is known by what the caller shows.
    package static func unauthenticated(showsToken: Bool) -> Problem {
        Problem(
            reason: .unauthenticated,
            message: showsToken
                ? "nobody is known by this token"
                : "who asks must be known: by a certificate whose name has access, or by a token"
        )
    }

    /// The role is for other things.
    package static func roleForbids(_ grant: AccessGrant) -> Problem {
        Problem(
            reason: .role,
            message: "\(grant.name) may not do this as \(grant.role)"
        )
    }

    /// It is about another store's goods.
    package static func outOfScope(_ grant: AccessGrant) -> Problem {
        Problem(
            reason: .storeScope,
            message: "\(grant.name) may do this only at "
                + grant.locations.prefix(10).map(\.text).joined(separator: ", ")
                + (grant.locations.count > 10 ? " and \(grant.locations.count - 10) more" : "")
        )
    }
}
