/// A `ByteSource` that converts UTF-16 text to UTF-8, and CR line ends to LF.
///
/// UTF-16 is detected by its byte-order mark, or by the zero bytes between its letters. CR line ends, as on old Macs,
/// are detected by the absence of LF. UTF-8 and Windows-1252 text passes through unchanged.
struct TextSource<Source: ByteSource>: ByteSource {
    private enum Form {
        case asItIs
        case utf16(bigEndian: Bool)
    }

    private var source: Source
    private var form: Form?
    private var endsLinesWithCR = false
    /// The bytes that were read to detect the encoding, and have not been passed on yet.
    private var head: [UInt8] = []
    private var rawBytesRead = 0
    /// The first byte of a UTF-16 code unit whose second byte hasn't been read yet.
    private var half: UInt8?
    private var surrogate: UInt16?

    /// The number of leading bytes that are examined to detect the encoding.
    private static var headBytes: Int { 4_096 }

    init(_ source: Source) { self.source = source }

    var compressedBytesRead: Int? {
        if let packed = source.compressedBytesRead { return packed }
        if case .utf16? = form { return rawBytesRead }
        return nil
    }

    /// Whether the source is encoded as UTF-16.
    var isUTF16: Bool { if case .utf16? = form { true } else { false } }

    mutating func read(into buffer: inout [UInt8], max: Int) throws(ByteSourceError) -> Int {
        if form == nil { try detectEncoding(max: max) }
        let start = buffer.count
        switch form {
        case .utf16(let bigEndian)?:
            var raw: [UInt8] = []
            // A chunk may hold only half of a character, and produce no output yet.
            while buffer.count == start {
                raw.removeAll(keepingCapacity: true)
                guard try readRaw(into: &raw, max: max) > 0 else {
                    finish(&buffer)
                    break
                }
                rawBytesRead += raw.count
                decode(raw, bigEndian: bigEndian, into: &buffer)
            }
        case .asItIs?, nil: _ = try readRaw(into: &buffer, max: max)
        }
        if endsLinesWithCR {
            for index in start..<buffer.count where buffer[index] == UInt8(ascii: "\r") {
                buffer[index] = UInt8(ascii: "\n")
            }
        }
        return buffer.count - start
    }

    private mutating func readRaw(
        into buffer: inout [UInt8],
        max: Int
    ) throws(ByteSourceError) -> Int {
        guard !head.isEmpty else { return try source.read(into: &buffer, max: max) }
        let count = min(max, head.count)
        buffer.append(contentsOf: head[..<count])
        head.removeFirst(count)
        return count
    }

    private mutating func detectEncoding(max: Int) throws(ByteSourceError) {
        while head.count < Self.headBytes, try source.read(into: &head, max: max) > 0 {}
        let seen = head.prefix(Self.headBytes)
        if seen.starts(with: [0xFF, 0xFE]) {
            form = .utf16(bigEndian: false)
        } else if seen.starts(with: [0xFE, 0xFF]) {
            form = .utf16(bigEndian: true)
        } else if seen.count >= 4, seen[0] != 0, seen[1] == 0, seen[2] != 0, seen[3] == 0 {
            form = .utf16(bigEndian: false)
        } else if seen.count >= 4, seen[0] == 0, seen[1] != 0, seen[2] == 0, seen[3] != 0 {
            form = .utf16(bigEndian: true)
        } else {
            form = .asItIs
        }
        endsLinesWithCR =
            seen.contains(UInt8(ascii: "\r")) && !seen.contains(UInt8(ascii: "\n"))
            && seen.dropLast().contains(UInt8(ascii: "\r"))
    }

    // MARK: - UTF-16

    private mutating func decode(_ raw: [UInt8], bigEndian: Bool, into buffer: inout [UInt8]) {
        for byte in raw {
            guard let first = half else {
                half = byte
                continue
            }
            half = nil
            let unit =
                bigEndian
                ? UInt16(first) << 8 | UInt16(byte) : UInt16(byte) << 8 | UInt16(first)
            take(unit, into: &buffer)
        }
    }

    private mutating func take(_ unit: UInt16, into buffer: inout [UInt8]) {
        if let high = surrogate {
            surrogate = nil
            if UTF16.isTrailSurrogate(unit) {
                let code = 0x10000 + (UInt32(high) - 0xD800) << 10 + UInt32(unit) - 0xDC00
                return append(Unicode.Scalar(code), to: &buffer)
            }
            append(nil, to: &buffer)
        }
        if UTF16.isLeadSurrogate(unit) {
            surrogate = unit
        } else {
            append(Unicode.Scalar(unit), to: &buffer)
        }
    }

    /// Emits an invalid byte if the UTF-16 text ended in the middle of a character.
    private mutating func finish(_ buffer: inout [UInt8]) {
        guard half != nil || surrogate != nil else { return }
        (half, surrogate) = (nil, nil)
        append(nil, to: &buffer)
    }

    /// Appends a character as UTF-8.
    ///
    /// An invalid character becomes the byte 0xFF, so that its row is reported as malformed.
    private func append(_ scalar: Unicode.Scalar?, to buffer: inout [UInt8]) {
        guard let scalar, let bytes = UTF8.encode(scalar) else { return buffer.append(0xFF) }
        buffer.append(contentsOf: bytes)
    }
}
