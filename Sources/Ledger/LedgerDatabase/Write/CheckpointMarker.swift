import CChecksum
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

    init(salts: UInt64, position: Position, isWhole: Bool) {
        self.salts = salts
        self.position = position
        self.isWhole = isWhole
    }

    /// Durably replaces the marker file at `path`.
    func write(to path: String) throws(DatabaseError) {
        try FileOperations.write(encoded(), to: path)
    }

    /// Reads the marker file, or returns nil if it is missing or damaged.
    static func read(_ path: String) throws(DatabaseError) -> CheckpointMarker? {
        try FileOperations.read(path, at: 0, count: 64).flatMap { CheckpointMarker(decoding: $0) }
    }

    private func encoded() -> [UInt8] {
        var bytes: [UInt8] = []
        func append<Number: FixedWidthInteger>(_ number: Number) {
            withUnsafeBytes(of: number.littleEndian) { bytes.append(contentsOf: $0) }
        }
        append(Self.magic)
        append(Self.version)
        append(salts)
        append(position.rawValue)
        append(isWhole ? 1 : 0 as UInt32)
        append(bytes.withUnsafeBytes { estoque_crc32c(0, $0.baseAddress, $0.count) })
        return bytes
    }

    private init?(decoding bytes: [UInt8]) {
        guard bytes.count == 32 else { return nil }
        let salts: UInt64 = Self.number(bytes, 8)
        let position: UInt64 = Self.number(bytes, 16)
        let isWhole: UInt32 = Self.number(bytes, 24)
        self.init(salts: salts, position: Position(position), isWhole: isWhole == 1)
        guard encoded() == bytes else { return nil }
    }

    private static func number<Number: FixedWidthInteger>(
        _ bytes: [UInt8],
        _ offset: Int
    ) -> Number {
        bytes.withUnsafeBytes {
            Number(littleEndian: $0.loadUnaligned(fromByteOffset: offset, as: Number.self))
        }
    }
}
