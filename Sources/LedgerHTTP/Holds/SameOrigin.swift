import Hummingbird
import LedgerAPI

/// Turns away what pages of other origins have a browser send here.
///
/// `Sec-Fetch-Site`, which no page can forge, decides alone: a proxy may have put its own name into `Host`. Browsers
/// send it over TLS and to this machine. Without it hosts are compared, and schemes aren't, since whatever stands in
/// front of the node may speak TLS. Programs that aren't browsers send neither, and hold no customer's secrets that
/// could be misused.
enum SameOrigin {
    /// Throws unless the request comes from a page of this server, or from no page.
    static func check(_ headers: HTTPFields, authority: String?) throws(Problem) {
        switch field("sec-fetch-site", headers) {
        case "same-origin": return
        case "none", nil: break
        default: throw Problem(.crossOrigin)
        }
        guard let origin = field("origin", headers) else { return }
        let parts = origin.lowercased().split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 3, parts[0] == "http:" || parts[0] == "https:", parts[1].isEmpty,
            let authority, parts[2] == authority.lowercased()
        else { throw Problem(.crossOrigin) }
    }

    private static func field(_ name: String, _ headers: HTTPFields) -> String? {
        HTTPFields.Element.Name(name).flatMap { headers[$0] }
    }
}
