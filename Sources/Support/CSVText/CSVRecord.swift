/// Encodes the records of a CSV file (RFC 4180, lines that end with LF).
package enum CSVRecord {
    /// The bytes at the start of a download, without which Excel doesn't read the file as UTF-8.
    package static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

    /// Appends a record, and quotes the fields that need it; pass users' text through ``FormulaGuard`` first.
    package static func append(
        _ fields: [String],
        separator: UInt8 = UInt8(ascii: ","),
        to buffer: inout [UInt8]
    ) {
        for (index, field) in fields.enumerated() {
            if index > 0 { buffer.append(separator) }
            append(field, separator, to: &buffer)
        }
        buffer.append(UInt8(ascii: "\n"))
    }

    private static func append(_ field: String, _ separator: UInt8, to buffer: inout [UInt8]) {
        let bytes = field.utf8
        let isQuoted =
            bytes.contains { byte in
                byte == separator || byte == UInt8(ascii: "\"")
                    || byte == UInt8(ascii: "\n") || byte == UInt8(ascii: "\r")
            } || bytes.first == UInt8(ascii: " ") || bytes.last == UInt8(ascii: " ")
        guard isQuoted else {
            buffer.append(contentsOf: bytes)
            return
        }
        buffer.append(UInt8(ascii: "\""))
        for byte in bytes {
            if byte == UInt8(ascii: "\"") { buffer.append(byte) }
            buffer.append(byte)
        }
        buffer.append(UInt8(ascii: "\""))
    }
}
