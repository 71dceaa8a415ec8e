import LedgerAPI

/// The cookie that stands for a token in a browser, out of the reach of scripts.
///
/// Browsers don't tell ports apart: a node and an agent on one machine must not take each other's.
package enum SessionCookie: String {
    case node = "estoque-token"
    case till = "estoque-till-token"

    /// The token in the fields of a request.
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

    /// The field that sets it, or takes it away; over TLS browsers send it nowhere else.
    func field(_ token: BearerToken?, isSecure: Bool) -> String {
        let value = token.map { "\(rawValue)=\($0.text)" } ?? "\(rawValue)=; Max-Age=0"
        return value + "; Path=/; HttpOnly; SameSite=Strict" + (isSecure ? "; Secure" : "")
    }
}
