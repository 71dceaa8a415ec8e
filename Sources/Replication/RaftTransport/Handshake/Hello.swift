import NIOCore
import Raft

/// The dialling node's first frame, which names that node and the node that it expects to reach.
struct Hello: Equatable {
    var versions: ClosedRange<UInt16>
    var group = HandshakeFormat.group
    var incarnation: Incarnation
    var cluster: ClusterIdentity
    var node: NodeID
    var expected: NodeID
    /// The address at which peers reach the dialling node; nil if it gives none.
    var returnAddress: PeerAddress?
    /// The ledger that the dialler holds; nil if it holds none yet.
    var ledger: LedgerID?

    private static let fixedByteCount = 36

    func write(to buffer: inout ByteBuffer) {
        buffer.writeInteger(HandshakeFormat.magic, endianness: .little)
        buffer.writeMultipleIntegers(
            versions.lowerBound,
            versions.upperBound,
            group,
            incarnation.rawValue,
            endianness: .little
        )
        HandshakeFormat.write(cluster, to: &buffer)
        HandshakeFormat.write(node, to: &buffer)
        HandshakeFormat.write(expected, to: &buffer)
        HandshakeFormat.write(returnAddress, to: &buffer)
        HandshakeFormat.write(ledger, to: &buffer)
    }
}

extension Hello {
    /// Decodes a `Hello`; throws ``Refusal/Reason/malformed`` if the bytes are not one.
    init(reading bytes: RawSpan) throws(Refusal) {
        guard bytes.byteCount >= Self.fixedByteCount,
            bytes.littleEndian(UInt32.self, at: 0) == HandshakeFormat.magic
        else { throw Refusal(.malformed, "not a hello of this protocol") }
        let lowest = bytes.littleEndian(UInt16.self, at: 4)
        let highest = bytes.littleEndian(UInt16.self, at: 6)
        guard lowest <= highest else { throw Refusal(.malformed, "empty range of versions") }
        versions = lowest...highest
        group = bytes.littleEndian(UInt32.self, at: 8)
        incarnation = Incarnation(rawValue: bytes.littleEndian(UInt64.self, at: 12))
        cluster = HandshakeFormat.readCluster(bytes, at: 20)
        var offset = Self.fixedByteCount
        guard let node = HandshakeFormat.readNode(bytes, at: &offset),
            let expected = HandshakeFormat.readNode(bytes, at: &offset)
        else { throw Refusal(.malformed, "invalid node name") }
        self.node = node
        self.expected = expected
        returnAddress = try HandshakeFormat.readAddress(bytes, at: &offset)
        ledger = HandshakeFormat.readLedger(bytes, at: offset)
    }
}
