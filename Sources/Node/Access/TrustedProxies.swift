/// The proxies that are believed when they say for whom they ask (`X-Forwarded-For`).
package struct TrustedProxies: Sendable, CustomStringConvertible {
    /// A part of a list that is neither an address nor a network.
    package struct Unreadable: Error {
        package let part: String
    }

    private struct Network {
        let address: IPAddress
        /// How many of the 128 bits are the network's.
        let length: Int

        /// `10.0.0.0/8`, `fd00::/8`, or an address alone.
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
            // An IPv4 address stands behind 96 bits, which its own notation doesn't count.
            let (bits, overflow) = prefixLength.addingReportingOverflow(text.contains(":") ? 0 : 96)
            guard !overflow, (address.isIPv4 ? 96...128 : 0...128).contains(bits) else {
                return nil
            }
            self.length = bits
        }

        func contains(_ other: IPAddress) -> Bool {
            // A network of IPv6 has no IPv4 address in it, though `::/0` has all bits of one.
            other.isIPv4 == address.isIPv4 && (other.bits ^ address.bits) >> (128 - length) == 0
        }
    }

    private var networks: [Network] = []
    /// The list as it was given.
    package private(set) var description = "none"

    /// Nobody is believed.
    package init() {}

    /// Reads addresses and networks with commas between them, such as `127.0.0.1,10.0.0.0/8,::1`.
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

    /// The client behind the other end of a connection, given the entries of `X-Forwarded-For`.
    ///
    /// Each proxy adds whom it heard, so the list is true from its end up to the first that isn't a trusted
    /// proxy itself: that is the client, and what stands before it is what the client says. Behind
    /// something that is no address nothing can be known, and the nearest address counts.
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

    /// Some proxies add the port: `192.0.2.1:5000`, `[2001:db8::1]:5000`.
    private static func address(_ text: Substring) -> IPAddress? {
        if text.hasPrefix("[") { return IPAddress(text.dropFirst().prefix { $0 != "]" }) }
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        return IPAddress(parts.count == 2 ? parts[0] : text)
    }
}
