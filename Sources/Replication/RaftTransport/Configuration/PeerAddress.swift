/// The host name or IP address, and the TCP port, at which a peer listens.
package struct PeerAddress: Hashable, Sendable, CustomStringConvertible {
    /// A name to be resolved at every dial, or an IP address.
    package let host: String
    /// The TCP port; 0 is allowed only when binding, and picks a free port.
    package let port: Int

    package init(host: String, port: Int) {
        self.host = host
        self.port = port
    }

    /// Parses `HOST:PORT`, with an IPv6 host in brackets; returns nil for any other text.
    package init?(_ text: String) {
        guard text.utf8.allSatisfy({ (0x21...0x7E).contains($0) }),
            let colon = text.lastIndex(of: ":"), colon != text.startIndex
        else { return nil }
        let digits = text[text.index(after: colon)...]
        guard !digits.isEmpty, digits.utf8.allSatisfy({ (0x30...0x39).contains($0) }),
            let port = Int(digits), 0...65_535 ~= port
        else { return nil }
        var host = String(text[..<colon])
        if host.hasPrefix("["), host.hasSuffix("]") { host = String(host.dropFirst().dropLast()) }
        guard !host.isEmpty else { return nil }
        self.init(host: host, port: port)
    }

    /// Whether the host is a wildcard that stands for all addresses of a machine.
    package var isWildcard: Bool { ["0.0.0.0", "::", "*"].contains(host) }

    package var description: String {
        host.utf8.contains(UInt8(ascii: ":")) ? "[\(host)]:\(port)" : "\(host):\(port)"
    }
}
