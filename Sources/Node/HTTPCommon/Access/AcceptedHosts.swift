import LedgerAPI

/// The values of `Host` that a server without roles accepts, to prevent DNS rebinding.
///
/// A web page can make its own host name resolve to any address, and then call the server there as its own origin.
/// It can't do that with an IP address, with `localhost` or with a name that the operator controls. A server that
/// enforces roles needs no such check, because the browser sends no credentials to the page's host name.
package struct AcceptedHosts: Sendable {
    private let names: Set<String>

    /// Accepts `names` besides IP addresses and `localhost`.
    package init(_ names: [String] = []) {
        self.names = Set(names.map { $0.lowercased() } + ["localhost"])
    }

    /// Whether the text is a bare host name, without a scheme, a port or a wildcard.
    package static func isName(_ text: String) -> Bool {
        !text.isEmpty
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-._".contains($0)) }
    }

    /// Returns the refusal of a foreign `Host`; a request without that header doesn't come from a browser.
    package func problem(with authority: String?) -> HTTPProblem? {
        // Only an IPv6 address starts with a bracket, and browsers read digits and dots as an IPv4 address.
        guard let authority, authority.utf8.first != UInt8(ascii: "[") else { return nil }
        let host = authority.utf8.prefix { $0 != UInt8(ascii: ":") }
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        if host.allSatisfy({ digits.contains($0) || $0 == UInt8(ascii: ".") }) { return nil }
        if names.contains(Substring(host).lowercased()) { return nil }
        return HTTPProblem(
            .hostUnknown,
            detail: """
                use this server's IP address, or add the name to its --host-names (hostNames in a settings file)
                """
        )
    }
}
