import CSVText
package import ProcessSupport
import SystemPackage
import Threads

/// Writes a CSV file (RFC 4180, lines that end with LF) in constant memory.
package struct CSVWriter {
    private let file: AtomicFile
    private let name: String
    private var buffer: [UInt8] = []

    private static let bufferBytes = 256 * 1_024

    /// Starts a file, which replaces any existing one when it is closed; `-` is standard output.
    package init(_ path: String) throws(FileError) {
        name = path
        file = try AtomicFile(path)
    }

    /// Appends a record, and quotes the fields that need it.
    package mutating func write(_ fields: [String]) throws(FileError) {
        CSVRecord.append(fields, to: &buffer)
        if buffer.count >= Self.bufferBytes { try flush() }
    }

    private mutating func flush() throws(FileError) {
        do {
            try file.descriptor.writeAll(buffer)
        } catch {
            throw FileError("\(name) can't be written: \(error)")
        }
        Writeback.begin(file.descriptor.rawValue)
        buffer.removeAll(keepingCapacity: true)
    }

    /// Writes the remaining bytes.
    ///
    /// Only then does the file appear, or replace the old one.
    package mutating func close() throws(FileError) {
        try flush()
        try file.finish()
    }
}
