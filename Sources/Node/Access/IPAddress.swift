package import NIOCore

/// An address of IPv4 or IPv6 as 128 bits; IPv4's are the mapped ones (`::ffff:a.b.c.d`), however they came.
package struct IPAddress: Hashable, Sendable, CustomStringConvertible {
    let bits: UInt128

    private static let mapped = UInt128(0xFFFF) << 32

    package init?(_ text: some StringProtocol) {
        // A zone (`fe80::1%eth0`) has a meaning on one machine only, and would be looked up there.
        guard !text.utf8.contains(UInt8(ascii: "%")),
            let address = try? SocketAddress(ipAddress: String(text), port: 0)
        else { return nil }
        self.init(address)
    }

    /// Nil for a socket that has none.
    package init?(_ address: SocketAddress) {
        // By their places: `sockaddr_in` has the address behind the port, `sockaddr_in6` also behind the flow.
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

    /// What limits on clients count by: an IPv4 address, or the /64 of an IPv6 one, which is one customer's.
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
