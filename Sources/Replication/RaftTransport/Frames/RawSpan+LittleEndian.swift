import CChecksum

extension RawSpan {
    /// Reads a little-endian integer, which must lie within the span.
    func littleEndian<Value: FixedWidthInteger & BitwiseCopyable>(
        _ type: Value.Type,
        at offset: Int
    ) -> Value {
        Value(littleEndian: unsafeLoadUnaligned(fromByteOffset: offset, as: type))
    }

    /// Reads a big-endian integer, which must lie within the span.
    func bigEndian<Value: FixedWidthInteger & BitwiseCopyable>(
        _ type: Value.Type,
        at offset: Int
    ) -> Value {
        Value(bigEndian: unsafeLoadUnaligned(fromByteOffset: offset, as: type))
    }

    /// The CRC-32C of all bytes, continued from that of the bytes before them.
    func checksum(continuing seed: UInt32 = 0) -> UInt32 {
        withUnsafeBytes { estoque_crc32c(seed, $0.baseAddress, $0.count) }
    }
}
