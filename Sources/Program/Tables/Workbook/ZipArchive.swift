import CZlib
import SystemPackage

/// The files in a ZIP archive, as workbooks are: found by the directory at its end, read one by one.
struct ZipArchive {
    private struct Entry {
        var isPacked: Bool
        var packedBytes: Int
        var offset: Int
    }

    private let file: FileDescriptor
    private let name: String
    private let size: Int
    private var entries: [String: Entry] = [:]

    /// What unpacked files may have together; a small archive can hold endless ones.
    private static let unpackedBytesMax = 4 * 1_024 * 1_024 * 1_024
    private static let chunkBytes = 256 * 1_024

    /// Whether bytes are the beginning of an archive.
    static func begins(_ bytes: some Collection<UInt8>) -> Bool {
        bytes.starts(with: [0x50, 0x4B, 0x03, 0x04])
    }

    init(_ file: FileDescriptor, name: String) throws(ByteSourceError) {
        self.file = file
        self.name = name
        do { size = Int(try file.seek(offset: 0, from: .end)) } catch {
            throw ByteSourceError(description: "\(name) can't be read: \(error)")
        }
        // The directory's end has a comment of up to 64 KB behind it.
        let tailBytes = min(size, 22 + 65_535)
        let tail = try read(tailBytes, at: size - tailBytes)
        let end = stride(from: tail.count - 22, through: 0, by: -1).first {
            tail.word(at: $0) == 0x0605_4B50
        }
        guard let end else { throw damaged() }
        let count = tail.half(at: end + 10)
        let directory = try read(tail.word(at: end + 12), at: tail.word(at: end + 16))
        var offset = 0
        for _ in 0..<count {
            guard offset + 46 <= directory.count, directory.word(at: offset) == 0x0201_4B50 else {
                throw damaged()
            }
            let nameBytes = directory.half(at: offset + 28)
            let next =
                offset + 46 + nameBytes + directory.half(at: offset + 30)
                + directory.half(at: offset + 32)
            guard next <= directory.count else { throw damaged() }
            let method = directory.half(at: offset + 10)
            let isLocked = directory.half(at: offset + 8) & 1 == 1
            guard !isLocked, method == 0 || method == 8 else {
                throw ByteSourceError(description: "\(name) has a password or an unknown packing")
            }
            let path = String(
                decoding: directory[offset + 46..<offset + 46 + nameBytes],
                as: UTF8.self
            )
            entries[path] = Entry(
                isPacked: method == 8,
                packedBytes: directory.word(at: offset + 20),
                offset: directory.word(at: offset + 42)
            )
            offset = next
        }
    }

    func has(_ path: String) -> Bool { entries[path] != nil }

    /// Unpacks a file piece by piece.
    func unpack(
        _ path: String,
        _ take: ([UInt8]) throws(ByteSourceError) -> Void
    ) throws(ByteSourceError) {
        guard let entry = entries[path] else { throw damaged("it has no \(path)") }
        let head = try read(30, at: entry.offset)
        guard head.word(at: 0) == 0x0403_4B50 else { throw damaged() }
        var offset = entry.offset + 30 + head.half(at: 26) + head.half(at: 28)
        let end = offset + entry.packedBytes
        var stream = z_stream()
        // Negative: the bytes have no header of zlib's own.
        guard
            inflateInit2_(&stream, -15, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK
        else { throw ByteSourceError(description: "\(name) can't be unpacked: no memory") }
        defer { inflateEnd(&stream) }
        var room = [UInt8](repeating: 0, count: Self.chunkBytes)
        var total = 0
        while offset < end {
            var packed = try read(min(Self.chunkBytes, end - offset), at: offset)
            offset += packed.count
            guard entry.isPacked else {
                try take(packed)
                continue
            }
            var used = 0
            while used < packed.count {
                let (status, taken, given) = Self.inflate(&stream, &packed, from: used, into: &room)
                used += taken
                total += given
                guard status == Z_OK || status == Z_STREAM_END, total <= Self.unpackedBytesMax,
                    taken + given > 0
                else { throw damaged() }
                if given > 0 { try take(Array(room[..<given])) }
                if status == Z_STREAM_END { return }
            }
        }
        guard !entry.isPacked else { throw damaged("it breaks off") }
    }

    private static func inflate(
        _ stream: inout z_stream,
        _ packed: inout [UInt8],
        from start: Int,
        into room: inout [UInt8]
    ) -> (status: Int32, taken: Int, given: Int) {
        packed.withUnsafeMutableBufferPointer { input in
            room.withUnsafeMutableBufferPointer { output in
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

    /// A small file whole.
    func contents(_ path: String) throws(ByteSourceError) -> [UInt8] {
        var bytes: [UInt8] = []
        try unpack(path) { (piece) throws(ByteSourceError) in bytes += piece }
        return bytes
    }

    private func read(_ count: Int, at offset: Int) throws(ByteSourceError) -> [UInt8] {
        guard count >= 0, offset >= 0, offset + count <= size else { throw damaged() }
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
            guard got > 0 else { throw damaged("it breaks off") }
            filled += got
        }
        return bytes
    }

    private func damaged(_ why: String = "its parts aren't where they should be") -> ByteSourceError
    {
        ByteSourceError(description: "\(name) is no workbook, or damaged: \(why)")
    }
}

extension [UInt8] {
    /// Two bytes, little-endian.
    fileprivate func half(at offset: Int) -> Int {
        Int(self[offset]) | Int(self[offset + 1]) << 8
    }

    /// Four bytes, little-endian.
    fileprivate func word(at offset: Int) -> Int {
        half(at: offset) | half(at: offset + 2) << 16
    }
}
