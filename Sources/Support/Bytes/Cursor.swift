/// A codec's error type, which can express that the input ended too early or has trailing bytes.
public protocol ReadingError: Error {
    static func ended(at offset: Int) -> Self
    static func goesOn(at offset: Int, by count: Int) -> Self
}

/// A read position in borrowed bytes, with a bounds check on every read.
///
/// Each codec extends it with readers for its own values. The bytes are passed to each call, because Swift can't yet
/// store a span in an ordinary value.
public struct Cursor<Failure: ReadingError>: Sendable {
    @usableFromInline var current: Int
    @usableFromInline let end: Int

    @inlinable public init(offset: Int = 0, end: Int = .max) {
        precondition(offset >= 0, "the offset must not be negative")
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

    /// Advances past `count` bytes, and returns the offset at which they start.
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

    /// Reads a little-endian integer.
    @inlinable @inline(__always)
    public mutating func integer<Number: FixedWidthInteger & BitwiseCopyable>(
        _ bytes: RawSpan
    ) throws(Failure) -> Number {
        let start = try skip(MemoryLayout<Number>.size, bytes)
        return Number(
            littleEndian: bytes.unsafeLoadUnaligned(fromByteOffset: start, as: Number.self)
        )
    }

    /// Reads a varint (seven bits per byte, least significant first); returns nil if it exceeds 64 bits.
    @inlinable public mutating func base128(
        _ bytes: RawSpan
    ) throws(Failure) -> (value: UInt64, isShortest: Bool)? {
        var value: UInt64 = 0
        var shift: UInt64 = 0
        while true {
            let next = try byte(bytes)
            // The tenth byte may hold only the highest bit.
            guard shift < 63 || next <= 1 else { return nil }
            value |= UInt64(next & 0x7F) << shift
            if next & 0x80 == 0 { return (value, next != 0 || shift == 0) }
            shift += 7
        }
    }
}
