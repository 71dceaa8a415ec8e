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

    /// Only in its shortest form.
    mutating func varint(_ bytes: RawSpan) throws(LedgerCodecError) -> UInt64 {
        guard let (value, isShortest) = try base128(bytes) else { throw .outOfRange }
        guard isShortest else { throw .notCanonical }
        return value
    }

    /// A signed number whose small absolute values are short.
    mutating func signed(_ bytes: RawSpan) throws(LedgerCodecError) -> Int64 {
        let zigzag = try varint(bytes)
        return Int64(bitPattern: zigzag >> 1) ^ -Int64(bitPattern: zigzag & 1)
    }

    /// The number of elements that follow, checked against the bytes that are left before anything
    /// is allocated for them.
    mutating func count(
        ofAtLeast elementBytes: Int,
        _ bytes: RawSpan
    ) throws(LedgerCodecError) -> Int {
        let count = try varint(bytes)
        let capacity = UInt64((bytes.byteCount - offset) / elementBytes)
        guard count <= capacity else { throw .truncated }
        return Int(count)
    }

    /// UTF-8 with its length before it.
    mutating func text(_ bytes: RawSpan) throws(LedgerCodecError) -> String {
        let count = try count(ofAtLeast: 1, bytes)
        let start = try skip(count, bytes)
        return try bytes.extracting(start..<offset).withUnsafeBytes {
            units throws(LedgerCodecError) in
            let text = String(units)
            // The initializer mends what is not UTF-8, so a difference is an error.
            guard text.utf8.elementsEqual(units) else { throw .badText }
            return text
        }
    }
}

extension String {
    /// A copy of these bytes, kept inside the value when they are fifteen or fewer.
    init(_ bytes: UnsafeRawBufferPointer) {
        self.init(unsafeUninitializedCapacity: bytes.count) { buffer in
            UnsafeMutableRawBufferPointer(buffer).copyMemory(from: bytes)
            return bytes.count
        }
    }
}
