import Crypto
import Foundation

/// A key of WooCommerce's REST API, which signs requests by one-legged OAuth 1.0a.
///
/// WooCommerce accepts a signature over both HTTP and HTTPS, and the secret itself is never sent. The signature goes into
/// the query, because many web hosts remove the header `Authorization`. Its nonce also takes each request past page caches.
struct APIKey: Sendable {
    let key: String
    let secret: String

    private static let unreserved = CharacterSet(
        charactersIn: "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~"
    )

    static func encoded(_ text: String) -> String {
        text.addingPercentEncoding(withAllowedCharacters: unreserved) ?? text
    }

    /// Returns the URL with the query and its signature.
    func signed(_ method: String, _ url: String, _ query: [String: String]) -> String {
        let oauth = [
            "oauth_consumer_key": key,
            "oauth_nonce": UUID().uuidString,
            "oauth_signature_method": "HMAC-SHA256",
            "oauth_timestamp": "\(Int(Date().timeIntervalSince1970))",
        ]
        let parameters = query.merging(oauth) { $1 }.sorted { $0.key < $1.key }
            .map { "\($0.key)=\(Self.encoded($0.value))" }.joined(separator: "&")
        let signature = HMAC<SHA256>.authenticationCode(
            for: Data([method, url, parameters].map(Self.encoded).joined(separator: "&").utf8),
            using: SymmetricKey(data: Data("\(secret)&".utf8))
        )
        let text = Data(signature).base64EncodedString()
        return "\(url)?\(parameters)&oauth_signature=\(Self.encoded(text))"
    }

    /// Removes the key from a text of the shop, which may quote the request.
    func removed(from text: String) -> String {
        text.replacing(key, with: "ck_…").replacing(secret, with: "cs_…")
    }
}
