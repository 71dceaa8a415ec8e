import Bytes
package import Raft
package import RaftLog

/// Identifies a snapshot file by its position, size and checksum.
///
/// Snapshots of the same position have the same contents on every node, but not the same bytes.
package struct SnapshotDescription: Hashable, Sendable {
    /// The position of the last entry that the snapshot includes.
    package var last: LogPosition
    package var byteCount: UInt64
    /// The checksum of the whole file, from ``checksum(of:byteCount:)``.
    package var checksum: UInt64

    /// Returns the CRC-32C of a whole file, the same algorithm that protects each chunk.
    package static func checksum(
        of file: any LogFile,
        byteCount: UInt64
    ) throws(FileSystemError) -> UInt64 {
        var checksum: UInt32 = 0
        var offset: UInt64 = 0
        while offset < byteCount {
            let count = Int(min(byteCount - offset, chunkBytes))
            let bytes = try file.read(at: Int(offset), count: count)
            guard bytes.count == count else {
                throw FileSystemError(.read, file.path, .other("it ends at byte \(offset)"))
            }
            checksum = bytes.withUnsafeBytes { CheckedRecord.checksum($0, seed: checksum) }
            offset += UInt64(count)
        }
        return UInt64(checksum)
    }

    private static let chunkBytes: UInt64 = 1 << 20

    func append(to bytes: inout [UInt8]) {
        bytes.append(little: last.index.rawValue)
        bytes.append(little: last.term.rawValue)
        bytes.append(little: byteCount)
        bytes.append(little: checksum)
    }

    package init(last: LogPosition, byteCount: UInt64, checksum: UInt64) {
        self.last = last
        self.byteCount = byteCount
        self.checksum = checksum
    }

    /// Decodes the output of ``append(to:)``, and fails on invalid bytes.
    init?(_ reader: inout ByteReader) {
        guard let index: UInt64 = reader.integer(), let term: UInt64 = reader.integer(),
            let byteCount: UInt64 = reader.integer(), let checksum: UInt64 = reader.integer(),
            index <= .max >> 2, term <= .max >> 2, byteCount <= .max >> 2
        else { return nil }
        last = LogPosition(index: LogIndex(index), term: Term(term))
        self.byteCount = byteCount
        self.checksum = checksum
    }
}
