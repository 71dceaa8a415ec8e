import LedgerAPI

/// The usual host names of the local machine.
///
/// Other loopback addresses are excluded, because they often have other names, like Debian's 127.0.1.1.
package enum LocalHost {
    private static let local: Set<String> = ["127.0.0.1", "::1", "localhost"]

    package static func isLocal(_ host: String) -> Bool { local.contains(host.lowercased()) }

    /// Prevents DNS rebinding: a server that listens only locally rejects any `Host` that isn't a local name.
    package static func check(
        _ authority: String?,
        isLocal isListeningLocally: Bool
    ) throws(HTTPProblem) {
        guard isListeningLocally else { return }
        let host = authority.map(host)
        guard let host, isLocal(String(host)) else {
            throw HTTPProblem(
                .hostUnknown,
                detail:
                    "this server listens only on this machine; open it as localhost or 127.0.0.1"
            )
        }
    }

    /// Returns the host part of an authority such as `[::1]:8090`.
    private static func host(of authority: String) -> Substring {
        if authority.hasPrefix("[") {
            return authority.dropFirst().prefix { $0 != "]" }
        }
        return authority.prefix { $0 != ":" }
    }
}
