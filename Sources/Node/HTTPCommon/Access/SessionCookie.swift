import LedgerAPI

/// The name of the HttpOnly cookie that holds a browser's token.
///
/// Cookies aren't separated by port, so a node and an agent on the same machine need different names.
package enum SessionCookie: String {
    case node = "estoque-token"
    case till = "estoque-till-token"

    /// Returns this cookie's value from a request's `Cookie` headers.
    func token(in fields: [Substring]) -> String? {
        for pair in fields.joined(separator: ";").split(separator: ";") {
            let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard parts.count == 2, parts[0].drop(while: { $0 == " " }) == rawValue else {
                continue
            }
            return String(parts[1])
        }
        return nil
    }

    /// Returns the `Set-Cookie` value that stores the token, or deletes the cookie if the token is nil.
    func field(_ token: BearerToken?, isSecure: Bool) -> String {
        let value = token.map { "\(rawValue)=\($0.text)" } ?? "\(rawValue)=; Max-Age=0"
        return value + "; Path=/; HttpOnly; SameSite=Strict" + (isSecure ? "; Secure" : "")
    }
}
