/// The proxies whose `X-Forwarded-For` header is trusted.
package struct TrustedProxies: Sendable, CustomStringConvertible {
    /// The error for a list element that is neither an address nor a network.
    package struct Unreadable: Error {
        package let part: String
    }

    private struct Network {
        let address: IPAddress
        /// The prefix length, out of 128 bits.
        let length: Int

        /// Parses `10.0.0.0/8`, `fd00::/8`, or a single address.
        init?(_ text: Substring) {
            let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
            guard let address = parts.first.flatMap({ IPAddress($0) }) else { return nil }
            self.address = address
            guard parts.count == 2 else {
                self.length = 128
                return
            }
            guard parts[1].utf8.allSatisfy({ (48...57).contains($0) }),
                let prefixLength = Int(parts[1])
            else { return nil }
            // A mapped IPv4 address is preceded by 96 bits, which an IPv4 prefix length doesn't count.
            let (bits, overflow) = prefixLength.addingReportingOverflow(text.contains(":") ? 0 : 96)
            guard !overflow, (address.isIPv4 ? 96...128 : 0...128).contains(bits) else {
                return nil
            }
            self.length = bits
        }

        func contains(_ other: IPAddress) -> Bool {
            // An IPv6 network never contains an IPv4 address, even though `::/0` matches the bits of a mapped one.
            other.isIPv4 == address.isIPv4 && (other.bits ^ address.bits) >> (128 - length) == 0
        }
    }

    private var networks: [Network] = []
    /// The list as the operator wrote it.
    package private(set) var description = "none"

    /// Trusts no proxy.
    package init() {}

    /// Parses a comma-separated list of addresses and networks, such as `127.0.0.1,10.0.0.0/8,::1`.
    package init(_ text: String) throws(Unreadable) {
        for part in text.split(separator: ",", omittingEmptySubsequences: false) {
            guard let network = Network(part) else { throw Unreadable(part: String(part)) }
            networks.append(network)
        }
        description = text
    }

    func contains(_ address: IPAddress) -> Bool {
        networks.contains { $0.contains(address) }
    }

    /// Returns the client's address, given the connection's peer and the entries of `X-Forwarded-For`.
    ///
    /// Each proxy appends the address that it received the request from. So the list is read backwards, and the first
    /// address that isn't a trusted proxy is the client; earlier entries could be forged. An entry that isn't an
    /// address ends the search, and the last valid address is used.
    package func client(
        behind peer: IPAddress,
        forwardedFor: @autoclosure () -> [some StringProtocol]
    ) -> IPAddress {
        guard contains(peer) else { return peer }
        var nearest = peer
        for text in forwardedFor().reversed() where !text.isEmpty {
            guard let address = Self.address(Substring(text)) else { break }
            nearest = address
            guard contains(address) else { break }
        }
        return nearest
    }

    /// Parses an address, ignoring the port that some proxies add: `192.0.2.1:5000`, `[2001:db8::1]:5000`.
    private static func address(_ text: Substring) -> IPAddress? {
        if text.hasPrefix("[") { return IPAddress(text.dropFirst().prefix { $0 != "]" }) }
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        return IPAddress(parts.count == 2 ? parts[0] : text)
    }
}
