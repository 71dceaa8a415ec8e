import Bytes

extension ByteReader {
    /// The next number that can be counted on from without overflow.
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

    /// The last place in `range` that is not zero.
    func lastNonZero(in range: Range<Int>) -> Int? {
        withUnsafeBytes { buffer in
            var end = range.upperBound
            // Eight at a time: the rest of a segment is megabytes of zeros.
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
