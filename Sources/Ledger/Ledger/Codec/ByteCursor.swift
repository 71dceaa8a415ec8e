public import Bytes

typealias ByteCursor = Cursor<LedgerCodecError>

extension LedgerCodecError: ReadingError {
    public static func ended(at offset: Int) -> Self { .truncated }
    public static func goesOn(at offset: Int, by count: Int) -> Self { .trailingBytes(count) }
}

extension ByteCursor {
    mutating func bool(_ bytes: RawSpan) throws(LedgerCodecError) -> Bool {
        switch try byte(bytes) {
        case 0: return false
        case 1: return true
        default: throw .outOfRange
        }
    }

    mutating func fixed64(_ bytes: RawSpan) throws(LedgerCodecError) -> UInt64 {
        try integer(bytes)
    }
    mutating func fixed16(_ bytes: RawSpan) throws(LedgerCodecError) -> UInt16 {
        try integer(bytes)
    }

    /// Reads a varint, and rejects it unless it is in its shortest encoding.
    mutating func varint(_ bytes: RawSpan) throws(LedgerCodecError) -> UInt64 {
        guard let (value, isShortest) = try base128(bytes) else { throw .outOfRange }
        guard isShortest else { throw .notCanonical }
        return value
    }

    /// Reads a zigzag-encoded signed varint.
    mutating func signed(_ bytes: RawSpan) throws(LedgerCodecError) -> Int64 {
        let zigzag = try varint(bytes)
        return Int64(bitPattern: zigzag >> 1) ^ -Int64(bitPattern: zigzag & 1)
    }

    /// Reads the element count of a list, and checks it against the remaining bytes before the caller allocates memory.
    mutating func count(
        ofAtLeast elementBytes: Int,
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> Int {
        let count = try varint(bytes)
        let capacity = UInt64((bytes.byteCount - offset) / elementBytes)
        guard count <= capacity else { throw .truncated }
        return Int(count)
    }

    /// Reads a length-prefixed UTF-8 string.
    mutating func text(_ bytes: RawSpan) throws(LedgerCodecError) -> String {
        let count = try count(ofAtLeast: 1, bytes)
        let start = try skip(count, bytes)
        return try bytes.extracting(start..<offset).withUnsafeBytes {
            units throws(LedgerCodecError) in
            let text = String(units)
            // The initializer silently repairs invalid UTF-8, so any difference means that the input was invalid.
            guard text.utf8.elementsEqual(units) else { throw .badText }
            return text
        }
    }
}

extension String {
    /// Copies the bytes into a string, which needs no allocation for up to 15 bytes.
    init(_ bytes: UnsafeRawBufferPointer) {
        self.init(unsafeUninitializedCapacity: bytes.count) { buffer in
            UnsafeMutableRawBufferPointer(buffer).copyMemory(from: bytes)
            return bytes.count
        }
    }
}
