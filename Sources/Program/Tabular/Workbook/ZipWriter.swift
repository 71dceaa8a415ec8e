import CZlib
import ProcessSupport

/// Writes a ZIP archive sequentially, without seeking, so that the output can be a pipe.
struct ZipWriter {
    private struct Entry {
        var path: String
        var checksum: UInt32
        var compressedBytes: Int
        var bytes: Int
        var offset: Int

        /// The checksum, compressed size and size, each with its width in bytes, as the ZIP headers store them.
        var sizes: [(UInt64, Int)] {
            [(UInt64(checksum), 4), (UInt64(compressedBytes), 4), (UInt64(bytes), 4)]
        }
    }

    /// A function that receives the archive's next bytes.
    typealias Sink = ([UInt8]) throws -> Void

    private var entries: [Entry] = []
    private var offset = 0

    private static let chunkBytes = 256 * 1_024
    /// The ZIP flags: sizes and checksum follow each file's contents, and names are UTF-8.
    private static let flags: UInt64 = 0x0808
    /// The fixed file date, 1 January 1980, so that equal contents give identical archives.
    private static let date: UInt64 = 0x0021_0000

    /// Adds a file.
    ///
    /// `next` returns its contents chunk by chunk, and nil at the end.
    mutating func add(
        _ path: String,
        to sink: Sink,
        _ next: () throws -> [UInt8]?
    ) throws {
        var entry = Entry(path: path, checksum: 0, compressedBytes: 0, bytes: 0, offset: offset)
        try write(
            [(0x0403_4B50, 4), (20, 2), (Self.flags, 2), (8, 2), (Self.date, 4), (0, 4), (0, 4)]
                + [(0, 4), (UInt64(path.utf8.count), 2), (0, 2)],
            Array(path.utf8),
            to: sink
        )
        var stream = z_stream()
        guard
            deflateInit2_(
                &stream,
                Z_BEST_SPEED,
                Z_DEFLATED,
                // Negative window bits mean raw deflate, without a zlib header.
                -15,
                8,
                Z_DEFAULT_STRATEGY,
                ZLIB_VERSION,
                Int32(MemoryLayout<z_stream>.size)
            ) == Z_OK
        else { throw FileError("not enough memory to compress the workbook") }
        defer { deflateEnd(&stream) }
        var outputBuffer = [UInt8](repeating: 0, count: Self.chunkBytes)
        var isAtEnd = false
        while !isAtEnd {
            var chunk = try next() ?? []
            isAtEnd = chunk.isEmpty
            entry.bytes += chunk.count
            entry.checksum = UInt32(
                truncatingIfNeeded: crc32(UInt(entry.checksum), chunk, UInt32(chunk.count))
            )
            var used = 0
            var packed = 0
            repeat {
                (used, packed) = Self.deflate(
                    &stream,
                    &chunk,
                    from: used,
                    isAtEnd,
                    into: &outputBuffer
                )
                entry.compressedBytes += packed
                offset += packed
                if packed > 0 { try sink(Array(outputBuffer[..<packed])) }
            } while used < chunk.count || packed == outputBuffer.count
        }
        try write(
            [(0x0807_4B50, 4)] + entry.sizes,
            [],
            to: sink
        )
        entries.append(entry)
    }

    /// Writes the central directory, which ends the archive.
    mutating func finish(to sink: Sink) throws {
        let start = offset
        for entry in entries {
            try write(
                [(0x0201_4B50, 4), (20, 2), (20, 2), (Self.flags, 2), (8, 2), (Self.date, 4)]
                    + entry.sizes
                    + [(UInt64(entry.path.utf8.count), 2), (0, 2), (0, 2), (0, 2), (0, 2), (0, 4)]
                    + [(UInt64(entry.offset), 4)],
                Array(entry.path.utf8),
                to: sink
            )
        }
        let count = UInt64(entries.count)
        try write(
            [(0x0605_4B50, 4), (0, 2), (0, 2), (count, 2), (count, 2), (UInt64(offset - start), 4)]
                + [(UInt64(start), 4), (0, 2)],
            [],
            to: sink
        )
    }

    /// Writes each number as little-endian with its given width in bytes, followed by `rest`.
    private mutating func write(
        _ numbers: [(UInt64, Int)],
        _ rest: [UInt8],
        to sink: Sink
    ) throws {
        var bytes: [UInt8] = []
        for (number, count) in numbers {
            for index in 0..<count {
                bytes.append(UInt8(truncatingIfNeeded: number >> UInt64(8 * index)))
            }
        }
        bytes += rest
        offset += bytes.count
        try sink(bytes)
    }

    private static func deflate(
        _ stream: inout z_stream,
        _ chunk: inout [UInt8],
        from start: Int,
        _ isAtEnd: Bool,
        into outputBuffer: inout [UInt8]
    ) -> (used: Int, packed: Int) {
        chunk.withUnsafeMutableBufferPointer { input in
            outputBuffer.withUnsafeMutableBufferPointer { output in
                stream.next_in = input.baseAddress.map { $0 + start }
                stream.avail_in = UInt32(input.count - start)
                stream.next_out = output.baseAddress
                stream.avail_out = UInt32(output.count)
                _ = CZlib.deflate(&stream, isAtEnd ? Z_FINISH : Z_NO_FLUSH)
                return (
                    input.count - Int(stream.avail_in), output.count - Int(stream.avail_out)
                )
            }
        }
    }
}
