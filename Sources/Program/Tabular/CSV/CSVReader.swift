/// Reads a CSV file record by record, in constant memory.
///
/// A malformed record costs the line it begins on and no more: reading goes on with the next line, so
/// that one missing quote doesn't swallow the rest of the file.
package struct CSVReader<Source: ByteSource>: Sendable {
    private var source: TextSource<Source>
    private let scanner: CSVScanner
    private var buffer: [UInt8] = []
    /// Where the next record begins in `buffer`.
    private var start = 0
    private var isAtEnd = false
    private var isStarted = false
    /// The line that the next record begins on.
    private var line = 1
    /// Bytes of the file that lie behind.
    package private(set) var bytesConsumed = 0
    /// The same as bytes of the file on disk, which may be packed.
    package var fileBytesConsumed: Int { source.compressedBytesRead ?? bytesConsumed }

    /// What letters beyond ASCII have been so far.
    private(set) var letters = EncodingEvidence()
    /// Rows that are no UTF-8 are Windows-1252.
    private let allowsWindows1252: Bool

    package init(
        _ source: Source,
        limits: CSVLimits = CSVLimits(),
        separator: UInt8 = UInt8(ascii: ","),
        allowsWindows1252: Bool = false
    ) {
        self.source = TextSource(source)
        scanner = CSVScanner(limits: limits, separator: separator)
        self.allowsWindows1252 = allowsWindows1252
    }

    /// The text came as UTF-16.
    var isUTF16: Bool { source.isUTF16 }

    /// Reads the next record, usable or with its problem; false at the end of the file.
    package mutating func next(_ record: inout TableRow) throws(ByteSourceError) -> Bool {
        if !isStarted { try skipByteOrderMark() }
        while true {
            guard start < buffer.count else {
                guard try fill() else { return false }
                continue
            }
            let scan = scanner.scan(
                buffer.span.extracting(start...),
                isWhole: isAtEnd,
                into: &record
            )
            switch scan {
            case .record(let bytes):
                record.line = line
                checkLetters(of: &record)
                consume(bytes)
                return true
            case .malformed(let problem, let bytes):
                record.line = line
                record.problem = problem
                consume(bytes)
                return true
            case .endlessLine(let bytes):
                record.line = line
                record.problem = .recordTooLong(max: scanner.limits.recordBytesMax)
                consume(bytes)
                try skipLine()
                return true
            case .needsMore:
                if try !fill() { isAtEnd = true }
            }
        }
    }

    private mutating func checkLetters(of record: inout TableRow) {
        guard record.problem == nil else { return }
        do {
            if !(try UTF8Span(validating: record.bytes.span)).isKnownASCII {
                letters.hasUTF8 = true
            }
        } catch {
            letters.hasOthers = true
            if allowsWindows1252 {
                record.decodeWindows1252()
            } else {
                record.problem = .invalidUTF8
            }
        }
    }

    private mutating func consume(_ bytes: Int) {
        for index in start..<start + bytes where buffer[index] == UInt8(ascii: "\n") { line += 1 }
        start += bytes
        bytesConsumed += bytes
    }

    private mutating func skipLine() throws(ByteSourceError) {
        while true {
            if let end = buffer[start...].firstIndex(of: UInt8(ascii: "\n")) {
                consume(end + 1 - start)
                return
            }
            consume(buffer.count - start)
            guard try fill() else { return }
        }
    }

    /// Gets more bytes behind those that are not read yet; false at the end of the file.
    private mutating func fill() throws(ByteSourceError) -> Bool {
        guard !isAtEnd else { return false }
        buffer.removeSubrange(..<start)
        start = 0
        if try source.read(into: &buffer, max: scanner.limits.chunkBytes) > 0 { return true }
        isAtEnd = true
        return false
    }

    private mutating func skipByteOrderMark() throws(ByteSourceError) {
        isStarted = true
        while buffer.count < 3, try fill() {}
        if buffer.starts(with: [0xEF, 0xBB, 0xBF]) {
            start = 3
            bytesConsumed = 3
        } else if let compression = Compression(beginning: buffer) {
            throw ByteSourceError(
                description: "what comes through the pipe is packed; unpack it on the way: "
                    + "\(compression.rawValue) -dc FILE | estoque import … -"
            )
        }
    }
}

/// What the non-ASCII bytes read so far show about the encoding of a text.
struct EncodingEvidence: Equatable, Sendable {
    /// Some row has them as UTF-8.
    var hasUTF8 = false
    /// Some row is no UTF-8.
    var hasOthers = false

    /// No row contradicts the code page of Windows.
    var isWindows1252: Bool { hasOthers && !hasUTF8 }
}
