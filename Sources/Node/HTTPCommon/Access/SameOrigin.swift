package import HTTPSupport
import LedgerAPI

/// Turns away what pages of other origins have a browser send here.
///
/// `Sec-Fetch-Site`, which no page can forge, decides alone: a proxy may have put its own name into `Host`. Browsers
/// send it over TLS and to this machine. Without it hosts are compared, and schemes aren't, since whatever stands in
/// front of the node may speak TLS. Programs that aren't browsers send neither, and hold no customer's secrets that
/// could be misused.
package enum SameOrigin {
    /// Throws unless the request comes from a page of this server, or from no page.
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
