import LedgerAPI

/// The usual names of this very machine.
///
/// Other addresses of loopback are left out: they go by names of their own, as Debian's 127.0.1.1 does.
package enum LocalHost {
    private static let local: Set<String> = ["127.0.0.1", "::1", "localhost"]

    package static func isLocal(_ host: String) -> Bool { local.contains(host.lowercased()) }

    /// A page elsewhere may have its own name point here; a server that listens on this machine alone isn't
    /// known by that.
    package static func check(
        _ authority: String?,
        isLocal isListeningLocally: Bool
    ) throws(HTTPProblem) {
        guard isListeningLocally else { return }
        let host = authority.map(host)
        guard let host, isLocal(String(host)) else {
            throw HTTPProblem(.hostUnknown, detail: "this server is localhost, and nothing else")
        }
    }

    /// The host of an authority, such as `[::1]:8090`.
    private static func host(of authority: String) -> Substring {
        if authority.hasPrefix("[") {
            return authority.dropFirst().prefix { $0 != "]" }
        }
        return authority.prefix { $0 != ":" }
    }
}
