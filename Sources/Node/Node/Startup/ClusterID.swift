package import Raft
package import RaftLog
package import RaftTransport

/// A cluster's 16-byte identity, written as 32 hexadecimal digits.
package struct ClusterID: Hashable, Sendable, CustomStringConvertible {
    let high: UInt64
    let low: UInt64

    init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    /// Derives a new cluster's identity from its name and its initial members.
    ///
    /// Every node computes the same value from its settings, so nobody has to assign an id. Afterwards the data
    /// directories store it. The addresses are included, because two clusters may use the same node names.
    package init(founding name: String, members: [(id: NodeID, address: PeerAddress)]) {
        var text = "\(name)\n"
        for member in members.sorted(by: { $0.id < $1.id }) {
            text += "\(member.id) \(member.address)\n"
        }
        high = Self.hash("high\n\(text)")
        low = Self.hash("low\n\(text)")
    }

    /// Returns the 64-bit FNV-1a hash, which suffices because it only has to be deterministic, not secure.
    private static func hash(_ text: String) -> UInt64 {
        text.utf8.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x0000_0100_0000_01B3 }
    }

    /// Parses exactly 32 lowercase hexadecimal digits.
    package init?(_ text: String) {
        guard text.utf8.count == 32,
            text.utf8.allSatisfy({ ("0123456789abcdef").utf8.contains($0) }),
            let high = UInt64(text.prefix(16), radix: 16),
            let low = UInt64(text.suffix(16), radix: 16)
        else { return nil }
        self.high = high
        self.low = low
    }

    init(_ found: LogIdentity.Cluster) {
        high = found.high
        low = found.low
    }

    package var description: String { log.description }
    var transport: ClusterIdentity { ClusterIdentity(high: high, low: low) }
    package var log: LogIdentity.Cluster { LogIdentity.Cluster(high: high, low: low) }
}
