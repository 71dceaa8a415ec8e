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

    func append(_ bytes: some Sequence<UInt8>) throws(ByteSourceError) {
        do { try descriptor.writeAll(bytes) } catch {
            throw ByteSourceError(description: "could not write a temporary file: \(error)")
        }
    }

    /// Opens the file for reading from its beginning.
    func open() throws(ByteSourceError) -> FileSource { try FileSource(path) }

    /// A path by which this process, and no other, can open the unlinked file.
    var path: String { "/proc/self/fd/\(descriptor.rawValue)" }
}
