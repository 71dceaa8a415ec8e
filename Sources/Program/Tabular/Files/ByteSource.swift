/// Where bytes come from, one chunk after the other.
package protocol ByteSource: Sendable {
    /// Appends at most `max` bytes to `buffer`; 0 at the end.
    mutating func read(into buffer: inout [UInt8], max: Int) throws(ByteSourceError) -> Int

    /// How many bytes of a packed file lie behind; nil where what is read is the file itself.
    var compressedBytesRead: Int? { get }
}

extension ByteSource {
    package var compressedBytesRead: Int? { nil }
}

/// The file can't be read.
package struct ByteSourceError: Error, CustomStringConvertible {
    package var description: String
}
