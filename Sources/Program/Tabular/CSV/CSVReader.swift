/// Reads a CSV file record by record, in constant memory.
///
/// A malformed record loses only the line on which it begins. Reading continues at the next line, so one missing quote
/// doesn't swallow the rest of the file. Only a line beyond the limit of a record, or one that is not in the file's
/// encoding, ends the reading.
package struct CSVReader<Source: ByteSource>: TableReader {
    private var source: TextSource<Source>
    private let scanner: CSVScanner
    private var buffer: [UInt8] = []
    /// The offset in `buffer` at which the next record begins.
    private var start = 0
    private var isAtEnd = false
    private var isStarted = false
    /// Whether lines end with a carriage return alone, as on old Macs.
    private var endsLinesWithCR = false
    /// The line that the next record begins on.
    private var line = 1
    /// The number of bytes of text that have been read so far.
    package private(set) var bytesConsumed = 0
    /// The number of bytes of the file on disk that have been read so far, before any decompression.
    package var fileBytesConsumed: Int { source.fileBytesRead ?? bytesConsumed }

    package init(
        _ source: Source,
        limits: CSVLimits = CSVLimits(),
        separator: UInt8 = UInt8(ascii: ","),
        encoding: TextEncoding = .utf8
    ) {
        self.source = TextSource(source, encoding)
        scanner = CSVScanner(limits: limits, separator: separator)
    }

    /// Reads the next record, and returns false at the end of the file.
    ///
    /// A malformed record has its `problem` set.
    package mutating func next(_ record: inout TableRow) throws(ByteSourceError) -> Bool {
        if !isStarted { try begin() }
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
        guard let count = try source.read(into: &buffer, max: scanner.limits.chunkBytes) else {
            throw wrongEncoding(after: buffer)
        }
        convertLineEnds(from: buffer.count - count)
        isAtEnd = count == 0
        return !isAtEnd
    }

    /// Returns the error for invalid bytes that follow the given unread text.
    private func wrongEncoding(after text: [UInt8]) -> ByteSourceError {
        let lineEnds = ["\n", "\r"].map { end in text.count { $0 == UInt8(ascii: end) } }
        let remedies = TextEncoding.allCases.filter { $0 != source.encoding }.map(\.remedy)
        return ByteSourceError(
            description: """
                line \(line + (lineEnds.max() ?? 0)) is not \(source.encoding.rawValue) text: \
                \(remedies.joined(separator: ", or ")). Unpack a compressed file first; nothing was imported
                """
        )
    }

    /// Skips a byte-order mark, and sees from the first lines how lines end.
    private mutating func begin() throws(ByteSourceError) {
        let headBytes = 4_096
        isStarted = true
        while buffer.count < headBytes, try fill() {}
        let head = buffer.prefix(headBytes)
        // No table begins with a zero, but UTF-16 without a byte-order mark can pass for valid UTF-8 that does.
        guard !head.prefix(2).contains(0) else { throw wrongEncoding(after: []) }
        // These are the byte-order marks of the other encodings, as Windows-1252 reads them.
        if source.encoding == .windows1252,
            ["ï»¿", "ÿþ", "þÿ"].contains(where: { head.starts(with: $0.utf8) })
        {
            throw wrongEncoding(after: [])
        }
        endsLinesWithCR =
            head.dropLast().contains(UInt8(ascii: "\r")) && !head.contains(UInt8(ascii: "\n"))
        if head.starts(with: "\u{FEFF}".utf8) { consume(3) }
        convertLineEnds(from: 0)
    }

    private mutating func convertLineEnds(from offset: Int) {
        guard endsLinesWithCR else { return }
        for index in offset..<buffer.count where buffer[index] == UInt8(ascii: "\r") {
            buffer[index] = UInt8(ascii: "\n")
        }
    }
}
