import CChecksum
import CZlib
import ProcessSupport
import SystemPackage
import Threads

/// Writes a backup file as a gzip stream of the database, with the label in its header.
final class BackupWriter {
    let label: BackupLabel
    private let output: FileDescriptor
    // These are heap-allocated because zlib keeps pointers to them, so they must not move.
    private let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
    private let header = UnsafeMutablePointer<gz_header>.allocate(capacity: 1)
    private let comment: UnsafeMutableBufferPointer<UInt8>
    private var outputBuffer = [UInt8](repeating: 0, count: 256 * 1_024)
    private(set) var byteCount: UInt64 = 0
    private var checksum: UInt32 = 0

    init(_ label: BackupLabel, to output: FileDescriptor) throws(CommandFailure) {
        self.label = label
        self.output = output
        let text = Array(label.text.utf8) + [0]
        comment = .allocate(capacity: text.count)
        _ = comment.initialize(from: text)
        header.initialize(to: gz_header())
        header.pointee.comment = comment.baseAddress
        // Enable the header checksum, which protects the label.
        header.pointee.hcrc = 1
        header.pointee.os = 255
        stream.initialize(to: z_stream())
        let gzip: Int32 = 15 + 16
        guard
            deflateInit2_(
                stream,
                Z_BEST_SPEED,
                Z_DEFLATED,
                gzip,
                8,
                Z_DEFAULT_STRATEGY,
                ZLIB_VERSION,
                Int32(MemoryLayout<z_stream>.size)
            ) == Z_OK, deflateSetHeader(stream, header) == Z_OK
        else { throw CommandFailure("not enough memory to compress the backup") }
    }

    deinit {
        deflateEnd(stream)
        stream.deallocate()
        header.deallocate()
        comment.deallocate()
    }

    func add(_ bytes: [UInt8]) throws {
        byteCount += UInt64(bytes.count)
        checksum = bytes.withUnsafeBytes {
            estoque_crc32c(checksum, $0.baseAddress, $0.count)
        }
        try pack(bytes, Z_NO_FLUSH)
    }

    /// Checks the size and checksum of the received bytes against the label, and writes the end of the gzip stream.
    func finish() throws {
        guard byteCount == label.byteCount, checksum == label.checksum else {
            throw CommandFailure(
                "the backup arrived damaged or incomplete, and was discarded"
            )
        }
        try pack([], Z_FINISH)
    }

    private func pack(_ bytes: [UInt8], _ flush: Int32) throws {
        var bytes = bytes
        try bytes.withUnsafeMutableBufferPointer { input in
            stream.pointee.next_in = input.baseAddress
            stream.pointee.avail_in = UInt32(input.count)
            repeat {
                let count = outputBuffer.withUnsafeMutableBufferPointer { output in
                    stream.pointee.next_out = output.baseAddress
                    stream.pointee.avail_out = UInt32(output.count)
                    deflate(stream, flush)
                    return output.count - Int(stream.pointee.avail_out)
                }
                try output.writeAll(outputBuffer[..<count])
            } while stream.pointee.avail_out == 0
        }
        Writeback.begin(output.rawValue)
    }
}
