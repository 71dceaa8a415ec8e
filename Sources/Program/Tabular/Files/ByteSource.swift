/// A source of bytes that is read chunk by chunk.
package protocol ByteSource: Sendable {
    /// Appends at most `max` bytes to `buffer`, and returns their number, which is 0 at the end.
    mutating func read(into buffer: inout [UInt8], max: Int) throws(ByteSourceError) -> Int

    /// The number of bytes read from the underlying file, or nil if the source doesn't decompress them.
    var compressedBytesRead: Int? { get }
}

extension ByteSource {
    package var compressedBytesRead: Int? { nil }
}

/// An error that prevents a file from being read.
package struct ByteSourceError: Error, CustomStringConvertible {
    package var description: String
}
