package import NIOCore

/// An IPv4 or IPv6 address as 128 bits; IPv4 addresses are always stored in mapped form (`::ffff:a.b.c.d`).
package struct IPAddress: Hashable, Sendable, CustomStringConvertible {
    let bits: UInt128

    private static let mapped = UInt128(0xFFFF) << 32

    package init?(_ text: some StringProtocol) {
        // Reject a zone (`fe80::1%eth0`), which is specific to one machine and would trigger an interface lookup.
        guard !text.utf8.contains(UInt8(ascii: "%")),
            let address = try? SocketAddress(ipAddress: String(text), port: 0)
        else { return nil }
        self.init(address)
    }

    /// Fails for a Unix domain socket, which has no IP address.
    package init?(_ address: SocketAddress) {
        // Read by byte offset: the address follows the port in `sockaddr_in`, and the flow info in `sockaddr_in6`.
        switch address {
        case .v4(let address):
            bits = withUnsafeBytes(of: address.address) {
                Self.mapped
                    | UInt128(
                        UInt32(bigEndian: $0.loadUnaligned(fromByteOffset: 4, as: UInt32.self))
                    )
            }
        case .v6(let address):
            bits = withUnsafeBytes(of: address.address) {
                UInt128(bigEndian: $0.loadUnaligned(fromByteOffset: 8, as: UInt128.self))
            }
        case .unixDomainSocket: return nil
        }
    }

    var isIPv4: Bool { bits >> 32 == Self.mapped >> 32 }

    /// The whole address, in the usual notation.
    package var description: String {
        guard !isIPv4 else { return client }
        let packed = ByteBuffer(integer: bits)
        return (try? SocketAddress(packedIPAddress: packed, port: 0))?.ipAddress ?? client
    }

    /// The key for per-client limits: the IPv4 address, or the /64 prefix of an IPv6 address, which one customer owns.
    package var client: String {
        guard !isIPv4 else {
            let bytes = [24, 16, 8, 0].map { "\(UInt8(truncatingIfNeeded: bits >> $0))" }
            return bytes.joined(separator: ".")
        }
        let groups = [112, 96, 80, 64].map {
            String(UInt16(truncatingIfNeeded: bits >> $0), radix: 16)
        }
        return groups.joined(separator: ":") + "::/64"
    }
}
