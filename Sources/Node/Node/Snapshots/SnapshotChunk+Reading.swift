package import RaftLog
package import Replica

extension SnapshotChunk {
    /// Reads up to `bytesMax` bytes of a snapshot file, or returns nil if the read fails or `offset` is past the end.
    package static func read(
        _ file: any LogFile,
        of description: SnapshotDescription,
        from offset: UInt64,
        bytesMax: UInt64
    ) -> SnapshotChunk? {
        guard offset < description.byteCount,
            let bytes = try? file.read(
                at: Int(offset),
                count: Int(min(bytesMax, description.byteCount - offset))
            ), !bytes.isEmpty
        else { return nil }
        return SnapshotChunk(
            offset: offset,
            totalBytes: description.byteCount,
            totalChecksum: description.checksum,
            checksum: bytes.withUnsafeBytes { CheckedRecord.checksum($0) },
            bytes: bytes
        )
    }
}
