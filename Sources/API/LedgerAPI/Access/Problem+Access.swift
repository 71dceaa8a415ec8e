package import Ledger

/// Authentication and authorization errors.
extension Problem {
    /// The caller sent no credentials, or credentials that match no grant.
    package static func unauthenticated(showsToken: Bool) -> Problem {
        Problem(
            reason: .unauthenticated,
            message: showsToken
                ? "this token is unknown or has been revoked"
                : "authentication is required: send a token, or a certificate whose name has been granted access"
        )
    }

    /// An anonymous caller sent a cart command without the cart's secret.
    package static let cartSecretMissing = Problem(
        reason: .unauthenticated,
        message:
            """
            an anonymous caller may only change its own cart: send a token, a certificate, or the cart's secret as \
            the metadata \(CartToken.metadataName)
            """
    )

    /// The caller's role doesn't permit the request.
    package static func roleForbids(_ grant: AccessGrant) -> Problem {
        Problem(
            reason: .role,
            message: "\(grant.name) has the role \(grant.namedRole), which may not do this"
        )
    }

    /// The request concerns a location that the caller's grant doesn't cover.
    package static func outOfScope(_ grant: AccessGrant) -> Problem {
        Problem(
            reason: .storeScope,
            message: "\(grant.name) may do this only at "
                + grant.locations.prefix(10).map(\.text).joined(separator: ", ")
                + (grant.locations.count > 10 ? " and \(grant.locations.count - 10) more" : "")
        )
    }
}
