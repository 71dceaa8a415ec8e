import Crypto
package import Ledger

/// The secret that authorizes changes to a shopping cart's holds.
///
/// Shoppers have no accounts, so the browser generates the secret. The ledger stores only its digest, as the holds'
/// owner, so the journal, history and events don't reveal it.
package struct CartToken: Equatable, Sendable {
    private let text: String

    /// 22 base64url characters hold 128 bits.
    package static let charactersMin = 22
    package static let charactersMax = 128
    /// The error message for an invalid token.
    package static let requirement =
        "must be \(charactersMin) to \(charactersMax) random characters"
    /// The gRPC metadata key that carries the cart's secret.
    package static let metadataName = "estoque-cart"

    /// Returns nil if the text is too short, too long, or not printable ASCII.
    package init?(_ text: String) {
        guard (Self.charactersMin...Self.charactersMax).contains(text.utf8.count),
            text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F })
        else { return nil }
        self.text = text
    }

    /// The owner that the ledger records for this cart's holds, derived from a hash of the secret.
    package var owner: Owner {
        let digest = SHA256.hash(data: Array(text.utf8)).withUnsafeBytes {
            $0.prefix(16).hexadecimal
        }
        return Owner(kind: .customer, reference: Reference(unchecked: "web:" + digest))
    }
}
