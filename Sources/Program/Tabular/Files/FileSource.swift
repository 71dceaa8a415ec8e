import CZlib
import Glibc
import SystemPackage

/// A `ByteSource` for a file or standard input, which decompresses gzip and xz.
///
/// zlib reads gzip, because libarchive doesn't check that format's checksum. zlib passes other files through unchanged.
///
/// Its streams belong to no thread, but must not be used by two at once. That can't happen, because every pass over a
/// file opens a source of its own and gives it to one reader, whose mutating methods Swift makes exclusive.
/// ``ZipArchive`` uses only the constants.
package final class FileSource: ByteSource, @unchecked Sendable {
    let descriptor: FileDescriptor
    let name: String
    /// The file's size on disk, before any decompression.
    let bytes: Int
    /// The first bytes on disk, which show the format; none for a pipe, which can't be read twice.
    let signature: [UInt8]
    private let stream: gzFile
    private var xz: ArchiveReader?
    private var bytesRead = 0

    /// Opens the file; `-` is standard input.
    ///
    /// Errors call the file `name`, if that is given.
    package init(_ path: String, name: String? = nil) throws(ByteSourceError) {
        let descriptor = try Self.open(path)
        guard let stream = gzdopen(descriptor.rawValue, "r") else {
            preconditionFailure("out of memory")
        }
        gzbuffer(stream, 64 << 10)
        (self.descriptor, self.stream, self.name) = (descriptor, stream, name ?? path)
        bytes = Int((try? descriptor.stat().size) ?? 0)
        signature = [UInt8](unsafeUninitializedCapacity: 6) { buffer, count in
            count = max(0, pread(descriptor.rawValue, buffer.baseAddress, 6, 0))
        }
        guard signature == [0xFD, 0x37, 0x7A, 0x58, 0x5A, 0x00] else { return }
        xz = try? ArchiveReader(descriptor, .xz)
        guard (try? xz?.nextEntry()) != nil else { throw damaged }
    }

    // This closes the descriptor too.
    deinit { gzclose(stream) }

    /// Returns a new descriptor for a path, or for standard input.
    static func open(_ path: String) throws(ByteSourceError) -> FileDescriptor {
        do {
            if path == "-" { return try FileDescriptor.standardInput.duplicate() }
            return try FileDescriptor.open(FilePath(path), .readOnly, options: .closeOnExec)
        } catch {
            throw ByteSourceError(description: "\(path) can't be opened: \(error)")
        }
    }

    package var compressedBytesRead: Int? {
        xz?.bytesRead ?? (signature.starts(with: [0x1F, 0x8B]) ? gzoffset(stream) : nil)
    }

    package func read(into buffer: inout [UInt8], max: Int) throws(ByteSourceError) -> Int {
        guard let chunk = xz == nil ? try readStream(max: max) : try? xz?.read(max: max) else {
            throw damaged
        }
        bytesRead += chunk.count
        if let packed = compressedBytesRead {
            try UnpackingLimit.check(unpacked: bytesRead, packed: packed, of: name)
        }
        buffer += chunk
        return chunk.count
    }

    /// Returns the next bytes from zlib, or nil if the file is damaged or truncated.
    private func readStream(max: Int) throws(ByteSourceError) -> [UInt8]? {
        let chunk = [UInt8](unsafeUninitializedCapacity: max) { buffer, count in
            count = Swift.max(0, Int(gzread(stream, buffer.baseAddress, UInt32(max))))
        }
        let cause = Errno(rawValue: errno)
        // Only the status tells a truncated file from a complete one.
        var status = Z_OK
        gzerror(stream, &status)
        guard status != Z_ERRNO else {
            throw ByteSourceError(description: "\(name) can't be read: \(cause)")
        }
        return status == Z_OK ? chunk : nil
    }

    private var damaged: ByteSourceError {
        ByteSourceError(
            description:
                "\(name) can't be fully decompressed, because it is damaged or truncated: get the file again"
        )
    }
}
