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
}

/// A table that can be read from its beginning as often as needed.
package protocol TableInput: Sendable {
    /// The candidate field separators, most likely first.
    var separators: [UInt8] { get }
    /// Returns a new reader that starts at the first row.
    func reader(separator: UInt8) throws(ByteSourceError) -> any TableReader
    var encoding: TextEncoding { get }
    /// Notes for the user about how the table is read, such as which sheet was chosen.
    var notes: [String] { get }
}

extension TableInput {
    var notes: [String] { [] }
}

/// A `TableInput` for delimited text, such as CSV.
struct TextInput<Source: ByteSource>: TableInput {
    let separators = [",", ";", "\t", "|"].map { UInt8(ascii: $0) }
    let encoding: TextEncoding
    private let open: @Sendable () throws(ByteSourceError) -> Source

    /// Creates the input.
    ///
    /// Each call of `open` must return a new source that starts at the beginning.
    init(
        encoding: TextEncoding = .utf8,
        _ open: @escaping @Sendable () throws(ByteSourceError) -> Source
    ) {
        self.encoding = encoding
        self.open = open
    }

    func reader(separator: UInt8) throws(ByteSourceError) -> any TableReader {
        CSVReader(try open(), separator: separator, encoding: encoding)
    }
}
