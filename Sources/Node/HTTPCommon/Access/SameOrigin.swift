package import HTTPSupport
import LedgerAPI

/// Rejects cross-origin requests from browsers, to prevent cross-site request forgery.
///
/// `Sec-Fetch-Site` is checked first, because no page can forge it, whereas a proxy may rewrite `Host`.
/// Browsers send it over TLS and to localhost. If it is absent or `none`, the hosts of `Origin` and `Host`
/// are compared, but not the schemes, since a proxy may terminate TLS. Other programs send neither
/// `Sec-Fetch-Site` nor `Origin`, and hold no customer's credentials that a page could misuse.
package enum SameOrigin {
    /// Throws unless the request comes from a page of this server, or not from a page at all.
    package static func check(_ request: HTTPRequest) throws(HTTPProblem) {
        switch request[header: "sec-fetch-site"] {
        case "same-origin": return
        case "none", nil: break
        default: throw HTTPProblem(.crossOrigin)
        }
        guard let origin = request[header: "origin"] else { return }
        let parts = origin.lowercased().split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 3, parts[0] == "http:" || parts[0] == "https:", parts[1].isEmpty,
            let host = request[header: "host"], parts[2] == host.lowercased()
        else { throw HTTPProblem(.crossOrigin) }
    }
}
