import Bytes

extension ByteReader {
    /// Reads a 64-bit counter; returns nil if it is so large that later increments could overflow.
    mutating func counter() -> UInt64? {
        guard let number: UInt64 = integer(), number <= UInt64.max >> 2 else { return nil }
        return number
    }
}

extension [UInt8] {
    /// Appends an integer, little-endian.
    mutating func append<Value: FixedWidthInteger>(integer value: Value) {
        Swift.withUnsafeBytes(of: value.littleEndian) { append(contentsOf: $0) }
    }

    /// Overwrites bytes with an integer, little-endian.
    mutating func overwrite<Value: FixedWidthInteger>(integer value: Value, at offset: Int) {
        withUnsafeMutableBytes {
            $0.storeBytes(of: value.littleEndian, toByteOffset: offset, as: Value.self)
        }
    }

    func isZero(_ range: Range<Int>) -> Bool { lastNonZero(in: range) == nil }

    /// Returns the offset of the last nonzero byte in `range`, if there is one.
    func lastNonZero(in range: Range<Int>) -> Int? {
        withUnsafeBytes { buffer in
            var end = range.upperBound
            // Check eight bytes at a time, because the unused part of a segment is megabytes of zeros.
            while end - 8 >= range.lowerBound,
                buffer.loadUnaligned(fromByteOffset: end - 8, as: UInt64.self) == 0
            {
                end -= 8
            }
            while end > range.lowerBound, buffer[end - 1] == 0 { end -= 1 }
            return end > range.lowerBound ? end - 1 : nil
        }
    }
}
