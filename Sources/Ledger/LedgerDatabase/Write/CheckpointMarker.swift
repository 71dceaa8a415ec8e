import Bytes
import Ledger
import SQLiteSupport

/// Records, in a file beside the database, how much of the write-ahead log has been checkpointed.
///
/// SQLite drops the log from its first damaged frame on, and reads the earlier frames in place of the file's pages.
/// That is correct only if none of the dropped frames was checkpointed; otherwise pages of two states are mixed. The
/// marker distinguishes the two cases, because it is durable before a checkpoint copies its first page.
struct CheckpointMarker: Equatable {
    /// The salts from the write-ahead log's header, which tie the marker to one generation of the log.
    var salts: UInt64
    /// The newest position whose pages may have been copied into the database file.
    var position: Position
    /// Whether the database file alone, without the log, is complete as of `position`.
    var isWhole: Bool

    private static let magic: UInt32 = 0x4B43_5145  // "EQCK"
    private static let version: UInt32 = 1

    /// Durably replaces the marker file at `path`.
    func write(to path: String) throws(DatabaseError) {
        try FileOperations.write(encoded(), to: path)
    }

    /// Reads the marker file, or returns nil if it is missing or damaged.
    static func read(_ path: String) throws(DatabaseError) -> CheckpointMarker? {
        guard let bytes = try FileOperations.read(path, at: 0, count: 64) else { return nil }
        var reader = ByteReader(bytes, from: 8)
        guard let salts = reader.number(), let position = reader.number(),
            let isWhole: UInt32 = reader.integer()
        else { return nil }
        let marker = Self(salts: salts, position: Position(position), isWhole: isWhole == 1)
        return marker.encoded() == bytes ? marker : nil
    }

    private func encoded() -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(littleEndian: Self.magic)
        bytes.append(littleEndian: Self.version)
        bytes.append(littleEndian: salts)
        bytes.append(littleEndian: position.rawValue)
        bytes.append(littleEndian: isWhole ? 1 : 0 as UInt32)
        bytes.append(littleEndian: CRC.of(bytes))
        return bytes
    }
}
