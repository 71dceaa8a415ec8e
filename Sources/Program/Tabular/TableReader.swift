/// Reads a table row by row.
package protocol TableReader: Sendable {
    /// Reads the next row, usable or with its problem; false at the end.
    mutating func next(_ row: inout TableRow) throws(ByteSourceError) -> Bool
    /// Bytes of the table that lie behind.
    var bytesConsumed: Int { get }
    /// The same as bytes of the file on disk, which may be packed.
    var fileBytesConsumed: Int { get }
    /// How the text is written, as far as it has been read, where that isn't UTF-8.
    var encoding: TextEncoding { get }
}

/// A table that can be read from its beginning as often as needed.
package protocol TableInput: Sendable {
    /// What may stand between fields, the likeliest first.
    var separators: [UInt8] { get }
    /// Begins at the first row.
    func reader(
        separator: UInt8,
        encoding: TextEncoding?
    ) throws(ByteSourceError)
        -> any TableReader
    /// What people are told about the table beside its rows.
    var notes: [String] { get }
}

extension TableInput {
    var notes: [String] { [] }
}

/// How a text's letters are written.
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

/// A text with separators between its fields.
struct TextInput<Source: ByteSource>: TableInput {
    let separators = [",", ";", "\t", "|"].map { UInt8(ascii: $0) }
    private let limits: CSVLimits
    private let open: @Sendable () throws(ByteSourceError) -> Source

    /// A text whose bytes `open` gives from the beginning, each time anew.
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
            // Until all of it has been read, nobody knows.
            allowsWindows1252: encoding == nil || encoding == .windows1252
        )
    }
}
