import NIOCore
import Raft

/// The listening node's first frame, which names that node and the protocol version for the connection.
struct Welcome: Equatable {
    var version: UInt16
    var group = HandshakeFormat.group
    var incarnation: Incarnation
    var cluster: ClusterIdentity
    var node: NodeID

    private static let fixedByteCount = 36

    func write(to buffer: inout ByteBuffer) {
        buffer.writeInteger(HandshakeFormat.magic, endianness: .little)
        buffer.writeMultipleIntegers(
            version,
            UInt16(0),
            group,
            incarnation.rawValue,
            endianness: .little
        )
        HandshakeFormat.write(cluster, to: &buffer)
        HandshakeFormat.write(node, to: &buffer)
    }
}

extension Welcome {
    /// Decodes a `Welcome`; throws ``Refusal/Reason/malformed`` if the bytes are not one.
    init(reading bytes: RawSpan) throws(Refusal) {
        guard bytes.byteCount >= Self.fixedByteCount,
            bytes.littleEndian(UInt32.self, at: 0) == HandshakeFormat.magic
        else { throw Refusal(.malformed, "not a welcome of this protocol") }
        version = bytes.littleEndian(UInt16.self, at: 4)
        group = bytes.littleEndian(UInt32.self, at: 8)
        incarnation = Incarnation(rawValue: bytes.littleEndian(UInt64.self, at: 12))
        cluster = HandshakeFormat.readCluster(bytes, at: 20)
        var offset = Self.fixedByteCount
        guard let node = HandshakeFormat.readNode(bytes, at: &offset)
        else { throw Refusal(.malformed, "invalid node name") }
        self.node = node
    }
}
