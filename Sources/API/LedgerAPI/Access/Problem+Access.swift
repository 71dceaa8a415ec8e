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

    /// A caller without a name has sent a cart's command without the cart's secret.
    package static let cartSecretMissing = Problem(
        reason: .unauthenticated,
        message:
            "a caller without a name may only change its own cart: send a token, a certificate, "
            + "or the cart's secret as the metadata \(CartToken.metadataName)"
    )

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
