import NIOCore
import Raft

/// The encoding helpers that the handshake's messages share.
///
/// Cluster and ledger ids are big-endian, other integers are little-endian, and names are length-prefixed.
/// A later release may append fields, which an older reader ignores.
enum HandshakeFormat {
    /// `ESTQ`, the first bytes of every handshake payload.
    static let magic: UInt32 = 0x5154_5345
    /// The maximum payload accepted on a connection before its handshake has succeeded.
    static let payloadBytesMax = 512
    /// The only replication group there is.
    static let group: UInt32 = 0

    static func write(_ cluster: ClusterIdentity, to buffer: inout ByteBuffer) {
        buffer.writeMultipleIntegers(cluster.high, cluster.low, endianness: .big)
    }

    static func readCluster(_ bytes: RawSpan, at offset: Int) -> ClusterIdentity {
        ClusterIdentity(
            high: bytes.bigEndian(UInt64.self, at: offset),
            low: bytes.bigEndian(UInt64.self, at: offset + 8)
        )
    }

    /// Appends the ledger's identity, which is a payload's last field, if the node knows it.
    static func write(_ ledger: LedgerID?, to buffer: inout ByteBuffer) {
        guard let ledger else { return }
        buffer.writeMultipleIntegers(ledger.high, ledger.low, endianness: .big)
    }

    /// Reads the ledger's identity, or returns nil if it is absent, as it is from an empty node.
    static func readLedger(_ bytes: RawSpan, at offset: Int) -> LedgerID? {
        guard offset + 16 <= bytes.byteCount else { return nil }
        return LedgerID(
            high: bytes.bigEndian(UInt64.self, at: offset),
            low: bytes.bigEndian(UInt64.self, at: offset + 8)
        )
    }

    static func write(_ node: NodeID, to buffer: inout ByteBuffer) {
        buffer.writeInteger(UInt8(node.name.utf8.count))
        buffer.writeString(node.name)
    }

    static func write(_ address: PeerAddress?, to buffer: inout ByteBuffer) {
        let text = address?.description ?? ""
        guard text.utf8.count <= UInt8.max else {
            buffer.writeInteger(UInt8(0))
            return
        }
        buffer.writeInteger(UInt8(text.utf8.count))
        buffer.writeString(text)
    }

    /// Reads an address and advances `offset` past it; returns nil if the address is empty.
    static func readAddress(
        _ bytes: RawSpan,
        at offset: inout Int
    ) throws(Refusal) -> PeerAddress? {
        guard offset < bytes.byteCount else { throw Refusal(.malformed, "no return address") }
        let start = offset + 1
        let end = start + Int(bytes.littleEndian(UInt8.self, at: offset))
        guard end <= bytes.byteCount else { throw Refusal(.malformed, "no return address") }
        offset = end
        guard start < end else { return nil }
        let text = bytes.extracting(start..<end).withUnsafeBytes {
            String(decoding: $0, as: UTF8.self)
        }
        guard let address = PeerAddress(text) else {
            throw Refusal(.malformed, "invalid return address")
        }
        return address
    }

    /// Reads a node name and advances `offset` past it; returns nil if the name is missing or invalid.
    static func readNode(_ bytes: RawSpan, at offset: inout Int) -> NodeID? {
        guard offset < bytes.byteCount else { return nil }
        let start = offset + 1
        let end = start + Int(bytes.littleEndian(UInt8.self, at: offset))
        guard end <= bytes.byteCount else { return nil }
        offset = end
        return bytes.extracting(start..<end).withUnsafeBytes {
            NodeID(String(decoding: $0, as: UTF8.self))
        }
    }
}
