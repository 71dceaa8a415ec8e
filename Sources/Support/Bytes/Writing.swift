/// Writers that all codecs share, for space that was reserved with `append(addingCapacity:)`.
extension OutputSpan<UInt8> {
    /// Appends a varint: seven bits per byte, least significant first.
    @inlinable public mutating func append(varint value: UInt64) {
        var rest = value
        while rest > 0x7F {
            append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        append(UInt8(truncatingIfNeeded: rest))
    }

    @inlinable @inline(__always)
    public mutating func append<Number: FixedWidthInteger & BitwiseCopyable>(
        littleEndian number: Number
    ) {
        precondition(
            MemoryLayout<Number>.size <= freeCapacity,
            "the reserved capacity must fit the number"
        )
        withUnsafeMutableBufferPointer { buffer, count in
            UnsafeMutableRawBufferPointer(buffer)
                .storeBytes(of: number.littleEndian, toByteOffset: count, as: Number.self)
            count += MemoryLayout<Number>.size
        }
    }

    /// Appends a string's UTF-8 bytes, without a length or a terminator.
    @inlinable public mutating func append(units text: String) {
        let copied: Void? = text.utf8.withContiguousStorageIfAvailable {
            append(copying: UnsafeRawBufferPointer($0))
        }
        // A fallback for strings that are not contiguous in memory; native Swift strings always are.
        if copied == nil { for unit in text.utf8 { append(unit) } }
    }

    @inlinable @inline(__always)
    public mutating func append(copying bytes: UnsafeRawBufferPointer) {
        precondition(bytes.count <= freeCapacity, "the reserved capacity must fit the bytes")
        withUnsafeMutableBufferPointer { buffer, count in
            let rest = UnsafeMutableBufferPointer(rebasing: buffer[count...])
            UnsafeMutableRawBufferPointer(rest).copyMemory(from: bytes)
            count += bytes.count
        }
    }
}

extension UInt64 {
    /// The number of bytes that `append(varint:)` writes for this value.
    @inlinable public var varintBytes: Int { (70 - (self | 1).leadingZeroBitCount) / 7 }
}
