/// Reads a table row by row.
package protocol TableReader: Sendable {
    /// Reads the next row, and returns false at the end.
    ///
    /// A malformed row has its `problem` set.
    mutating func next(_ row: inout TableRow) throws(ByteSourceError) -> Bool
    /// The number of bytes of the table that have been read so far.
    var bytesConsumed: Int { get }
    /// The number of bytes of the file on disk that have been read so far, before any decompression.
    var fileBytesConsumed: Int { get }
    /// The text's encoding, judging by the part that has been read so far.
    var encoding: TextEncoding { get }
}

/// A table that can be read from its beginning as often as needed.
package protocol TableInput: Sendable {
    /// The candidate field separators, most likely first.
    var separators: [UInt8] { get }
    /// Returns a new reader that starts at the first row.
    func reader(
        separator: UInt8,
        encoding: TextEncoding?
    ) throws(ByteSourceError)
        -> any TableReader
    /// Notes for the user about how the table is read, such as which sheet was chosen.
    var notes: [String] { get }
}

extension TableInput {
    var notes: [String] { [] }
}

/// The character encoding of a text file.
package enum TextEncoding: String, Sendable {
    case utf8 = "UTF-8"
    case utf16 = "UTF-16"
    case windows1252 = "Windows-1252"
}

extension CSVReader: TableReader {
    package var encoding: TextEncoding {
        isUTF16 ? .utf16 : letters.isWindows1252 ? .windows1252 : .utf8
    }
}

/// A `TableInput` for delimited text, such as CSV.
struct TextInput<Source: ByteSource>: TableInput {
    let separators = [",", ";", "\t", "|"].map { UInt8(ascii: $0) }
    private let limits: CSVLimits
    private let open: @Sendable () throws(ByteSourceError) -> Source

    /// Creates the input.
    ///
    /// Each call of `open` must return a new source that starts at the beginning.
    init(
        limits: CSVLimits = CSVLimits(),
        _ open: @escaping @Sendable () throws(ByteSourceError) -> Source
    ) {
        self.limits = limits
        self.open = open
    }

    func reader(
        separator: UInt8,
        encoding: TextEncoding?
    ) throws(ByteSourceError) -> any TableReader {
        CSVReader(
            try open(),
            limits: limits,
            separator: separator,
            // The encoding is unknown during the first pass, so allow both then.
            allowsWindows1252: encoding == nil || encoding == .windows1252
        )
    }
}
