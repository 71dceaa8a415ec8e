/// How a codec calls what can be wrong with any bytes.
public protocol ReadingError: Error {
    static func ended(at offset: Int) -> Self
    static func goesOn(at offset: Int, by count: Int) -> Self
}

/// A place in borrowed bytes, moved by reading; every read is checked against their end.
///
/// Each codec extends it with its own values. The bytes are handed to each call, since a value that keeps a span
/// can't be stored yet.
public struct Cursor<Failure: ReadingError>: Sendable {
    @usableFromInline var current: Int
    @usableFromInline let end: Int

    @inlinable public init(offset: Int = 0, end: Int = .max) {
        precondition(offset >= 0, "nothing is before the first byte")
        current = offset
        self.end = end
    }

    @inlinable public var offset: Int { current }

    @inlinable public func remaining(in bytes: RawSpan) -> Int {
        (end < bytes.byteCount ? end : bytes.byteCount) - current
    }

    @inlinable public func expectEnd(_ bytes: RawSpan) throws(Failure) {
        guard remaining(in: bytes) == 0 else {
            throw .goesOn(at: current, by: remaining(in: bytes))
        }
    }

    /// Moves past `count` bytes and gives where they began.
    @inlinable @inline(__always)
    public mutating func skip(_ count: Int, _ bytes: RawSpan) throws(Failure) -> Int {
        guard count >= 0, count <= remaining(in: bytes) else { throw .ended(at: bytes.byteCount) }
        current += count
        return current - count
    }

    @inlinable @inline(__always)
    public mutating func byte(_ bytes: RawSpan) throws(Failure) -> UInt8 {
        bytes.unsafeLoad(fromByteOffset: try skip(1, bytes), as: UInt8.self)
    }

    /// Little-endian.
    @inlinable @inline(__always)
    public mutating func integer<Number: FixedWidthInteger & BitwiseCopyable>(
        _ bytes: RawSpan
    ) throws(Failure) -> Number {
        let start = try skip(MemoryLayout<Number>.size, bytes)
        return Number(
            littleEndian: bytes.unsafeLoadUnaligned(fromByteOffset: start, as: Number.self)
        )
    }

    /// Seven bits a byte, least significant first; nil for more than 64 bits.
    @inlinable public mutating func base128(
        _ bytes: RawSpan
    ) throws(Failure) -> (value: UInt64, isShortest: Bool)? {
        var value: UInt64 = 0
        var shift: UInt64 = 0
        while true {
            let next = try byte(bytes)
            // The tenth byte has room for the topmost bit only.
            guard shift < 63 || next <= 1 else { return nil }
            value |= UInt64(next & 0x7F) << shift
            if next & 0x80 == 0 { return (value, next != 0 || shift == 0) }
            shift += 7
        }
    }
}
