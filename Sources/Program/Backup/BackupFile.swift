import CChecksum
import CZlib
import Glibc
package import LedgerDatabase
package import LedgerVerify
import ProcessSupport
import SQLiteSupport
import SystemPackage
import Threads

/// A reader of a backup file.
///
/// It parses the label on opening, and can then unpack the database.
package final class BackupFile {
    package let label: BackupLabel
    private let input: FileDescriptor
    /// The compressed bytes that have been read but not yet unpacked.
    private var chunk: ArraySlice<UInt8>

    private static let chunkBytes = 256 * 1_024

    /// Opens a file; `-` is standard input.
    package init(_ path: String) throws {
        do {
            input = path == "-" ? .standardInput : try .open(FilePath(path), .readOnly)
            chunk = try Self.read(input)
        } catch {
            throw CommandFailure("\(path) can't be read: \(error)")
        }
        label = try Self.label(chunk)
    }

    deinit { if input != .standardInput { try? input.close() } }

    /// Reads a full chunk, or less only at the end of the file.
    ///
    /// One read from a pipe may return less than the label.
    private static func read(_ input: FileDescriptor) throws -> ArraySlice<UInt8> {
        var bytes = [UInt8](repeating: 0, count: chunkBytes)
        var count = 0
        while count < chunkBytes {
            let more = try bytes.withUnsafeMutableBytes {
                try input.read(into: UnsafeMutableRawBufferPointer(rebasing: $0[count...]))
            }
            guard more > 0 else { break }
            count += more
        }
        return bytes[..<count]
    }

    /// Parses the label from the comment of the gzip header, which must have only a comment and a checksum.
    private static func label(_ bytes: ArraySlice<UInt8>) throws(CommandFailure) -> BackupLabel {
        let (headerBytes, hasCommentAndChecksum): (Int, UInt8) = (10, 0x12)
        guard bytes.count > headerBytes, bytes.starts(with: [0x1F, 0x8B, 8, hasCommentAndChecksum])
        else { throw CommandFailure("this file is not an Estoque backup") }
        let text = bytes.dropFirst(headerBytes).prefix { $0 != 0 }
        return try BackupLabel(String(decoding: text, as: UTF8.self))
    }

    /// Unpacks the database into a new file, syncs it, and checks its size and checksum against the label.
    package func unpack(to path: String) throws {
        let output: FileDescriptor
        do {
            output = try .open(
                FilePath(path),
                .writeOnly,
                options: [.create, .exclusiveCreate, .closeOnExec],
                permissions: [.ownerReadWrite, .groupRead]
            )
        } catch {
            throw CommandFailure("could not create \(path): \(error)")
        }
        try output.closeAfter {
            try unpack(to: output)
            guard fsync(output.rawValue) == 0 else {
                throw CommandFailure("\(path) can't be written: \(Errno(rawValue: errno))")
            }
        }
    }

    private func unpack(to output: FileDescriptor) throws {
        let damaged = CommandFailure("the backup is damaged or incomplete")
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        stream.initialize(to: z_stream())
        defer {
            inflateEnd(stream)
            stream.deallocate()
        }
        let gzip: Int32 = 15 + 16
        let size = Int32(MemoryLayout<z_stream>.size)
        guard inflateInit2_(stream, gzip, ZLIB_VERSION, size) == Z_OK else {
            throw CommandFailure("not enough memory to unpack the backup")
        }
        var outputBuffer = [UInt8](repeating: 0, count: 4 * Self.chunkBytes)
        var byteCount: UInt64 = 0
        var checksum: UInt32 = 0
        var code = Z_OK
        while code != Z_STREAM_END {
            if chunk.isEmpty { chunk = try Self.read(input) }
            guard !chunk.isEmpty else { throw damaged }
            let given = chunk.count
            let count = chunk.withUnsafeMutableBufferPointer { input in
                outputBuffer.withUnsafeMutableBufferPointer { output in
                    stream.pointee.next_in = input.baseAddress
                    stream.pointee.avail_in = UInt32(input.count)
                    stream.pointee.next_out = output.baseAddress
                    stream.pointee.avail_out = UInt32(output.count)
                    code = inflate(stream, Z_NO_FLUSH)
                    return output.count - Int(stream.pointee.avail_out)
                }
            }
            guard code == Z_OK || code == Z_STREAM_END else { throw damaged }
            chunk = chunk.dropFirst(given - Int(stream.pointee.avail_in))
            byteCount += UInt64(count)
            checksum = outputBuffer.withUnsafeBytes {
                estoque_crc32c(checksum, $0.baseAddress, count)
            }
            try output.writeAll(outputBuffer[..<count])
            Writeback.begin(output.rawValue)
        }
        guard chunk.isEmpty, try Self.read(input).isEmpty, byteCount == label.byteCount,
            checksum == label.checksum
        else { throw damaged }
    }
}

extension BackupFile {
    /// Unpacks the backup into a temporary directory, migrates it there, and checks every invariant of its ledger.
    ///
    /// Returns the verification report, and the volumes that the database refers to.
    package func check() throws -> (report: VerifyReport, volumes: [Volume]) {
        let directory = try WorkDirectory.selfDeleting()
        defer { directory.removeIfTemporary() }
        let file = DatabaseFile(path: "\(directory.path)/ledger.sqlite", cluster: label.cluster)
        try unpack(to: file.path)
        do throws(DatabaseError) {
            _ = try file.verifyImmutable()
            try file.prepare()
            let reader = try file.openReader()
            return (try reader.verify(), try reader.sealedVolumes())
        } catch {
            throw CommandFailure("\(error)")
        }
    }
}
