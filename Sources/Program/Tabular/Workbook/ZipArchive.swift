import CZlib
import Foundation
import ProcessSupport
import SystemPackage

/// Reads the files of a ZIP archive, such as a workbook, using the central directory at its end.
///
/// Deflate has no checksum of its own, so each file is compared with the CRC-32 and the size in the directory.
struct ZipArchive {
    private struct Entry {
        var isCompressed: Bool
        var checksum: Int
        var bytes: Int
        var compressedBytes: Int
        var offset: Int
    }

    private let file: FileDescriptor
    private let name: String
    /// The size of the archive in bytes.
    let size: Int
    /// The files by their normalized paths.
    private var entries: [String: Entry] = [:]

    private static let chunkBytes = 256 * 1_024

    /// Returns whether `bytes` starts with the signature of a ZIP archive.
    static func begins(_ bytes: some Collection<UInt8>) -> Bool {
        bytes.starts(with: [0x50, 0x4B, 0x03, 0x04])
    }

    init(_ file: FileDescriptor, name: String) throws(ByteSourceError) {
        self.file = file
        self.name = name
        do { size = Int(try file.seek(offset: 0, from: .end)) } catch {
            throw ByteSourceError(description: "\(name) can't be read: \(error)")
        }
        let (count, directory) = try readDirectory()
        var offset = 0
        for _ in 0..<count {
            guard offset + 46 <= directory.count, directory.word(at: offset) == 0x0201_4B50 else {
                throw damaged()
            }
            let nameEnd = offset + 46 + directory.half(at: offset + 28)
            let extraEnd = nameEnd + directory.half(at: offset + 30)
            let next = extraEnd + directory.half(at: offset + 32)
            guard next <= directory.count else { throw damaged() }
            let path = String(decoding: directory[offset + 46..<nameEnd], as: UTF8.self)
            let entry = try entry(
                Array(directory[offset..<offset + 46]),
                extra: Array(directory[nameEnd..<extraEnd])
            )
            guard entries.updateValue(entry, forKey: Self.normalized(path)) == nil else {
                throw damaged("it has \(Printable.text(path)) twice")
            }
            offset = next
        }
    }

    // MARK: - The directory

    /// Returns the number of files, and the directory that lists them.
    private func readDirectory() throws(ByteSourceError) -> (count: Int, bytes: [UInt8]) {
        // A comment of up to 64 KB may follow the end record, and the zip64 locator may precede it.
        let tailBytes = min(size, 20 + 22 + 65_535)
        let tail = try read(tailBytes, at: size - tailBytes)
        let end = stride(from: tail.count - 22, through: 0, by: -1).first {
            tail.word(at: $0) == 0x0605_4B50
        }
        guard let end else { throw damaged() }
        guard end >= 20, tail.word(at: end - 20) == 0x0706_4B50 else {
            let directory = try read(tail.word(at: end + 12), at: tail.word(at: end + 16))
            return (tail.half(at: end + 10), directory)
        }
        let zip64 = try read(56, at: tail.long(at: end - 12))
        guard zip64.word(at: 0) == 0x0606_4B50 else { throw damaged() }
        return (zip64.long(at: 32), try read(zip64.long(at: 40), at: zip64.long(at: 48)))
    }

    /// Decodes a directory entry from its fixed header and its extra fields.
    private func entry(_ header: [UInt8], extra: [UInt8]) throws(ByteSourceError) -> Entry {
        let method = header.half(at: 10)
        let isLocked = header.half(at: 8) & 1 == 1
        guard !isLocked, method == 0 || method == 8 else {
            throw ByteSourceError(
                description: "\(name) is password-protected, or uses an unknown compression method"
            )
        }
        // A field with all bits set has its real value in the zip64 field, in this order.
        var numbers = [24, 20, 42].map(header.word)
        var wide = Self.zip64Numbers(in: extra)[...]
        for index in numbers.indices where numbers[index] == 0xFFFF_FFFF {
            guard let number = wide.popFirst() else { throw damaged() }
            numbers[index] = number
        }
        return Entry(
            isCompressed: method == 8,
            checksum: header.word(at: 16),
            bytes: numbers[0],
            compressedBytes: numbers[1],
            offset: numbers[2]
        )
    }

    private static func zip64Numbers(in extra: [UInt8]) -> [Int] {
        var offset = 0
        while offset + 4 <= extra.count {
            let end = min(offset + 4 + extra.half(at: offset + 2), extra.count)
            if extra.half(at: offset) == 1 {
                return stride(from: offset + 4, through: end - 8, by: 8).map(extra.long)
            }
            offset = end
        }
        return []
    }

    /// Paths in a workbook ignore letter case and may be percent-encoded, and some programs write backslashes.
    private static func normalized(_ path: String) -> String {
        (path.removingPercentEncoding ?? path).lowercased()
            .split { $0 == "/" || $0 == "\\" }.joined(separator: "/")
    }

    func has(_ path: String) -> Bool { entries[Self.normalized(path)] != nil }

    // MARK: - Files

    /// Unpacks a file in chunks.
    ///
    /// The checksum is known only after the last chunk, so the caller must not act on the data before this returns.
    func unpack(_ path: String, _ take: ([UInt8]) -> Void) throws(ByteSourceError) {
        let shown = Printable.text(path)
        guard let entry = entries[Self.normalized(path)] else {
            throw damaged("it has no \(shown)")
        }
        let head = try read(30, at: entry.offset)
        let start = entry.offset + 30 + head.half(at: 26) + head.half(at: 28)
        guard head.word(at: 0) == 0x0403_4B50, entry.compressedBytes <= size - start else {
            throw damaged()
        }
        try UnpackingLimit.check(unpacked: entry.bytes, packed: entry.compressedBytes, of: name)
        let mismatch = damaged("\(shown) doesn't match its checksum")
        var checksum = crc32(0, nil, 0)
        var total = 0
        try readChunks(of: entry, at: start, else: mismatch) { (chunk) throws(ByteSourceError) in
            total += chunk.count
            guard total <= entry.bytes else { throw mismatch }
            checksum = crc32(checksum, chunk, UInt32(chunk.count))
            take(chunk)
        }
        guard total == entry.bytes, checksum == entry.checksum else { throw mismatch }
    }

    private func readChunks(
        of entry: Entry,
        at start: Int,
        else broken: ByteSourceError,
        _ take: ([UInt8]) throws(ByteSourceError) -> Void
    ) throws(ByteSourceError) {
        var stream = z_stream()
        // Negative window bits mean raw deflate, without a zlib header.
        guard
            inflateInit2_(&stream, -15, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK
        else { throw ByteSourceError(description: "\(name) can't be unpacked: not enough memory") }
        defer { inflateEnd(&stream) }
        var outputBuffer = [UInt8](repeating: 0, count: Self.chunkBytes)
        let end = start + entry.compressedBytes
        for offset in stride(from: start, to: end, by: Self.chunkBytes) {
            var packed = try read(min(Self.chunkBytes, end - offset), at: offset)
            guard entry.isCompressed else {
                try take(packed)
                continue
            }
            var used = 0
            // zlib may hold more output after it has taken all input, so it runs until it makes no progress.
            while true {
                let (status, taken, given) = Self.inflate(
                    &stream,
                    &packed,
                    from: used,
                    into: &outputBuffer
                )
                used += taken
                if status == Z_BUF_ERROR { break }
                guard status == Z_OK || status == Z_STREAM_END else { throw broken }
                if given > 0 { try take(Array(outputBuffer[..<given])) }
                if status == Z_STREAM_END { return }
            }
        }
        guard !entry.isCompressed else { throw broken }
    }

    private static func inflate(
        _ stream: inout z_stream,
        _ packed: inout [UInt8],
        from start: Int,
        into outputBuffer: inout [UInt8]
    ) -> (status: Int32, taken: Int, given: Int) {
        packed.withUnsafeMutableBufferPointer { input in
            outputBuffer.withUnsafeMutableBufferPointer { output in
                stream.next_in = input.baseAddress.map { $0 + start }
                stream.avail_in = UInt32(input.count - start)
                stream.next_out = output.baseAddress
                stream.avail_out = UInt32(output.count)
                let status = CZlib.inflate(&stream, Z_NO_FLUSH)
                return (
                    status, input.count - start - Int(stream.avail_in),
                    output.count - Int(stream.avail_out)
                )
            }
        }
    }

    private func read(_ count: Int, at offset: Int) throws(ByteSourceError) -> [UInt8] {
        guard count >= 0, offset >= 0, count <= size - offset else { throw damaged() }
        var bytes = [UInt8](repeating: 0, count: count)
        var filled = 0
        while filled < count {
            let got: Int
            do {
                got = try bytes.withUnsafeMutableBytes { buffer in
                    try file.read(
                        fromAbsoluteOffset: Int64(offset + filled),
                        into: UnsafeMutableRawBufferPointer(rebasing: buffer[filled...])
                    )
                }
            } catch {
                throw ByteSourceError(description: "\(name) can't be read: \(error)")
            }
            guard got > 0 else { throw damaged("it is truncated") }
            filled += got
        }
        return bytes
    }

    private func damaged(_ why: String = "its ZIP structure is invalid") -> ByteSourceError {
        .damagedWorkbook(name, why)
    }
}

extension ByteSourceError {
    /// The error for a workbook that can't be trusted, with the cause and the remedy.
    static func damagedWorkbook(_ name: String, _ cause: String) -> ByteSourceError {
        ByteSourceError(
            description: """
                \(name) is not a workbook, or is damaged: \(cause). Get the file again, or save it again as .xlsx. \
                Nothing was imported
                """
        )
    }
}

extension [UInt8] {
    /// Reads two bytes as a little-endian number.
    fileprivate func half(at offset: Int) -> Int {
        Int(self[offset]) | Int(self[offset + 1]) << 8
    }

    /// Reads four bytes as a little-endian number.
    fileprivate func word(at offset: Int) -> Int {
        half(at: offset) | half(at: offset + 2) << 16
    }

    /// Reads eight bytes, little-endian; a number that is too large for any file becomes `Int.max`.
    fileprivate func long(at offset: Int) -> Int {
        Int(clamping: UInt64(word(at: offset)) | UInt64(word(at: offset + 4)) << 32)
    }
}
