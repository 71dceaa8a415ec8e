import Foundation

/// The text with which a store's agent connects: a one-time secret, and the authorities that it must trust for TLS.
///
/// The authorities travel in the code, so that the agent never talks to a server that it can't verify.
package struct TillCode: Sendable {
    package let secret: BearerToken
    /// Certificates in DER; empty if the cluster has no TLS.
    package let authorities: [[UInt8]]

    package init(authorities: [[UInt8]]) {
        (secret, self.authorities) = (BearerToken(), authorities)
    }

    /// Parses ``text``, or returns nil if it is damaged.
    package init?(_ text: String) {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        authorities = parts.dropFirst().compactMap { Data(base64Encoded: $0).map(Array.init) }
        guard let secret = BearerToken(parts[0]), authorities.count == parts.count - 1 else {
            return nil
        }
        self.secret = secret
    }

    /// The code as one word that needs no quotes in a shell.
    package var text: String {
        ([secret.text] + authorities.map { Data($0).base64EncodedString() }).joined(separator: ".")
    }
}
