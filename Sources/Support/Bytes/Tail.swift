extension UnsafeRawBufferPointer {
    /// The last `count % 8` bytes as a little-endian number, for hashes that consume eight bytes at a time.
    @inlinable public var tail: UInt64 {
        guard count >= 8 else { return reversed().reduce(0) { $0 << 8 | UInt64($1) } }
        let last = UInt64(littleEndian: loadUnaligned(fromByteOffset: count - 8, as: UInt64.self))
        return (last >> 8) &>> (56 - 8 * (count & 7))
    }
}
