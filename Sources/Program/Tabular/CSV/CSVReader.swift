/// Reads a CSV file record by record, in constant memory.
///
/// A malformed record loses only the line on which it begins. Reading continues at the next line, so one missing quote
/// doesn't swallow the rest of the file. Only a line beyond the limit of a record ends the reading.
package struct CSVReader<Source: ByteSource>: Sendable {
    private var source: TextSource<Source>
    private let scanner: CSVScanner
    private var buffer: [UInt8] = []
    /// The offset in `buffer` at which the next record begins.
    private var start = 0
    private var isAtEnd = false
    private var isStarted = false
    /// The line that the next record begins on.
    private var line = 1
    /// The number of bytes of text that have been read so far.
    package private(set) var bytesConsumed = 0
    /// The number of bytes of the file on disk that have been read so far, before any decompression.
    package var fileBytesConsumed: Int { source.compressedBytesRead ?? bytesConsumed }

    /// The evidence about the file's encoding that its non-ASCII bytes have given so far.
    private(set) var letters = EncodingEvidence()
    /// Whether to decode rows that are not valid UTF-8 as Windows-1252.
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

    /// Whether the file is encoded as UTF-16.
    var isUTF16: Bool { source.isUTF16 }

    /// Reads the next record, and returns false at the end of the file.
    ///
    /// A malformed record has its `problem` set.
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
            case .endlessLine:
                // Finding the next line could take any time, and such a file is hardly a table.
                throw ByteSourceError(
                    description: """
                        line \(line) is longer than \(scanner.limits.recordBytesMax) bytes: check that the file is \
                        CSV, and shorten or delete the line. Nothing was imported
                        """
                )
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

    /// Appends more of the file to the unread bytes in `buffer`.
    ///
    /// Returns false at the end of the file.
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
                description: """
                    the piped input is compressed; decompress it first: \(compression.rawValue) -dc FILE | estoque \
                    import … -
                    """
            )
        }
    }
}

/// The evidence about a text's encoding, from the non-ASCII bytes that have been read so far.
struct EncodingEvidence: Equatable, Sendable {
    /// Whether some row has non-ASCII characters that are valid UTF-8.
    var hasUTF8 = false
    /// Whether some row is not valid UTF-8.
    var hasOthers = false

    /// Whether the text is Windows-1252: some rows aren't valid UTF-8, and none has non-ASCII UTF-8.
    var isWindows1252: Bool { hasOthers && !hasUTF8 }
}
