/// A cursor that owns its bytes, and whose reads return nil past their end.
package struct ByteReader {
    private struct End: ReadingError {
        static func ended(at offset: Int) -> End { End() }
        static func goesOn(at offset: Int, by count: Int) -> End { End() }
    }

    package let bytes: [UInt8]
    package let end: Int
    private var cursor: Cursor<End>

    package init(_ bytes: [UInt8], from offset: Int = 0, to end: Int? = nil) {
        self.bytes = bytes
        self.end = min(end ?? bytes.count, bytes.count)
        cursor = Cursor(offset: min(offset, bytes.count), end: self.end)
    }

    package init(_ bytes: RawSpan) { self.init(bytes.withUnsafeBytes { Array($0) }) }

    package var offset: Int { cursor.offset }
    package var remaining: Int { end - offset }
    package var isAtEnd: Bool { remaining == 0 }

    /// Reads a little-endian integer.
    @_specialize(where Number == UInt32)
    @_specialize(where Number == UInt64)
    package mutating func integer<Number: FixedWidthInteger & BitwiseCopyable>(
        _ type: Number.Type = Number.self
    ) -> Number? {
        let bytes = bytes
        return try? cursor.integer(bytes.span.bytes) as Number
    }

    package mutating func byte() -> UInt8? { take(1)?.first }
    package mutating func number() -> UInt64? { integer() }

    package mutating func take(_ count: Int) -> ArraySlice<UInt8>? {
        skip(count) ? bytes[offset - count..<offset] : nil
    }

    package mutating func skip(_ count: Int) -> Bool {
        let bytes = bytes
        return (try? cursor.skip(count, bytes.span.bytes)) != nil
    }

    package mutating func rest() -> [UInt8] { Array(take(remaining) ?? []) }
}
