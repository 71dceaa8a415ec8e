import SystemPackage

/// A `ByteSource` for a file or standard input.
///
/// A gzip or xz file is decompressed as it is read.
package struct FileSource: ByteSource {
    private let descriptor: FileDescriptor
    private let unpacker: Decompressor?
    private let name: String
    private var chunk: [UInt8] = []
    private var bytesRead = 0

    /// Opens the file; `-` is standard input.
    package init(_ path: String) throws(ByteSourceError) {
        name = path
        guard path != "-" else {
            descriptor = .standardInput
            unpacker = nil
            return
        }
        do {
            descriptor = try FileDescriptor.open(FilePath(path), .readOnly, options: .closeOnExec)
        } catch {
            throw ByteSourceError(description: "\(path) can't be opened: \(error)")
        }
        guard let compression = Compression(of: descriptor) else {
            unpacker = nil
            return
        }
        do {
            unpacker = try Decompressor(compression, descriptor, name: path)
        } catch {
            try? descriptor.close()
            throw error
        }
    }

    /// The file's size on disk, before any decompression, or nil for a pipe.
    var bytes: Int? {
        guard unpacker == nil else { return unpacker?.bytes }
        guard let end = try? descriptor.seek(offset: 0, from: .end),
            (try? descriptor.seek(offset: 0, from: .start)) != nil
        else { return nil }
        return Int(end)
    }

    package var compressedBytesRead: Int? { unpacker?.bytesRead }

    package mutating func read(into buffer: inout [UInt8], max: Int) throws(ByteSourceError) -> Int
    {
        if chunk.count != max { chunk = [UInt8](repeating: 0, count: max) }
        let source = unpacker?.output ?? descriptor
        let count: Int
        do {
            count = try chunk.withUnsafeMutableBytes { try source.read(into: $0) }
        } catch {
            throw ByteSourceError(description: "\(name) can't be read: \(error)")
        }
        // A truncated compressed file must not be mistaken for a complete one.
        if count == 0 { try unpacker?.checkEnd() }
        bytesRead += count
        if let packed = compressedBytesRead {
            try UnpackingLimit.check(unpacked: bytesRead, packed: packed, of: name)
        }
        buffer.append(contentsOf: chunk[..<count])
        return count
    }

    package func close() {
        unpacker?.close()
        guard descriptor != .standardInput else { return }
        // Errors from closing don't matter, because the file was only read.
        try? descriptor.close()
    }
}
