public import Bytes

public typealias ByteCursor = Cursor<CodecError>

extension CodecError: ReadingError {
    public static func ended(at offset: Int) -> Self { .truncated(at: offset) }
    public static func goesOn(at offset: Int, by count: Int) -> Self { .trailingBytes(at: offset) }
}

extension ByteCursor {
    public mutating func readUInt32(from bytes: RawSpan) throws(CodecError) -> UInt32 {
        try integer(bytes)
    }
    public mutating func readUInt64(from bytes: RawSpan) throws(CodecError) -> UInt64 {
        try integer(bytes)
    }

    /// Reads `count` bytes; the caller must already have checked `count` against a limit.
    public mutating func readBytes(_ count: Int, from bytes: RawSpan) throws(CodecError) -> [UInt8]
    {
        let start = try skip(count, bytes)
        return bytes.extracting(start..<offset).withUnsafeBytes { Array($0) }
    }

    /// Reads a term or an index, and rejects a value so large that later increments could overflow.
    mutating func readCounter<C: Counter>(
        from bytes: RawSpan,
        as type: C.Type = C.self
    ) throws(CodecError) -> C {
        let number = try readUInt64(from: bytes)
        guard number <= UInt64.max >> 2 else { throw .numberTooLarge(number) }
        return C(number)
    }

    mutating func readPosition(from bytes: RawSpan) throws(CodecError) -> LogPosition {
        let index: LogIndex = try readCounter(from: bytes)
        return LogPosition(index: index, term: try readCounter(from: bytes))
    }

    mutating func readFlag(from bytes: RawSpan) throws(CodecError) -> Bool {
        switch try byte(bytes) {
        case 0: return false
        case 1: return true
        case let other: throw .badFlag(other)
        }
    }

    mutating func readPayload(
        from bytes: RawSpan,
        limits: CodecLimits
    ) throws(CodecError) -> [UInt8] {
        let count = Int(try readUInt32(from: bytes))
        guard count <= limits.payloadBytesMax else {
            throw .limitExceeded(.payloadBytes, found: count)
        }
        return try readBytes(count, from: bytes)
    }

}

extension [UInt8] {
    /// Appends a number, little-endian.
    mutating func appendInteger(_ value: some FixedWidthInteger) {
        Swift.withUnsafeBytes(of: value.littleEndian) { append(contentsOf: $0) }
    }

    mutating func appendCounter(_ value: some Counter) { appendInteger(value.rawValue) }

    mutating func appendPosition(_ position: LogPosition) {
        appendCounter(position.index)
        appendCounter(position.term)
    }

    mutating func appendFlag(_ flag: Bool) { append(flag ? 1 : 0) }

    mutating func appendPayload(_ payload: [UInt8]) {
        appendInteger(UInt32(payload.count))
        append(contentsOf: payload)
    }
}
