import Crypto
import Foundation

/// A key that signs requests as Standard Webhooks specifies, with HMAC-SHA256.
package struct SigningSecret: Sendable {
    private static let prefix = "whsec_"
    private let key: Data

    /// Parses `whsec_` and the base64 of 24 to 64 bytes.
    init?(_ text: String) {
        guard text.hasPrefix(Self.prefix),
            let key = Data(base64Encoded: String(text.dropFirst(Self.prefix.count))),
            (24...64).contains(key.count)
        else { return nil }
        self.key = key
    }

    /// Returns the text of a new random secret.
    package static func generate() -> String {
        prefix + SymmetricKey(size: .bits256).withUnsafeBytes { Data($0).base64EncodedString() }
    }

    func signature(id: String, timestamp: Int, body: String) -> String {
        let code = HMAC<SHA256>.authenticationCode(
            for: Data("\(id).\(timestamp).\(body)".utf8),
            using: SymmetricKey(data: key)
        )
        return "v1," + Data(code).base64EncodedString()
    }
}
