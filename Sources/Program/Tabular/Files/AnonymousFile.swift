import Foundation
import SystemPackage

/// An unlinked temporary file, which spools a pipe or a workbook's sheet.
///
/// The system frees it when its last reader closes it, even if this process crashes.
final class AnonymousFile: Sendable {
    private let descriptor: FileDescriptor

    init() throws(ByteSourceError) {
        let path = FileManager.default.temporaryDirectory
            .appending(path: "estoque-\(UUID().uuidString)").path
        do {
            descriptor = try FileDescriptor.open(
                FilePath(path),
                .readWrite,
                options: [.create, .exclusiveCreate, .closeOnExec],
                permissions: .ownerReadWrite
            )
        } catch {
            throw ByteSourceError(
                description:
                    "could not create a temporary file: \(error). Set TMPDIR to a writable directory"
            )
        }
        unlink(path)
    }

    // Errors from closing don't matter, because the content is discarded.
    deinit { try? descriptor.close() }

    func append(_ bytes: [UInt8]) throws(ByteSourceError) {
        do { try descriptor.writeAll(bytes) } catch {
            throw ByteSourceError(description: "could not write a temporary file: \(error)")
        }
    }

    /// Opens the file for reading from its beginning.
    func open() throws(ByteSourceError) -> OwnedFile { try OwnedFile(path, keeping: self) }

    /// A path by which this process, and no other, can open the unlinked file.
    var path: String { "/proc/self/fd/\(descriptor.rawValue)" }
}

/// A `FileSource` that closes its file when the last copy of this value is released.
struct OwnedFile: ByteSource {
    private final class Closer: Sendable {
        let file: FileSource
        let spool: AnonymousFile?

        init(_ file: FileSource, _ spool: AnonymousFile?) {
            (self.file, self.spool) = (file, spool)
        }

        deinit { file.close() }
    }

    private var file: FileSource
    private let closer: Closer

    init(_ path: String, keeping spool: AnonymousFile? = nil) throws(ByteSourceError) {
        file = try FileSource(path)
        closer = Closer(file, spool)
    }

    /// The file's size on disk, before any decompression, or nil for a pipe.
    var bytes: Int? { file.bytes }

    var compressedBytesRead: Int? { file.compressedBytesRead }

    mutating func read(into buffer: inout [UInt8], max: Int) throws(ByteSourceError) -> Int {
        try file.read(into: &buffer, max: max)
    }
}
