import Doubles
import Ledger
import LedgerDatabase
import LedgerModel
import Node
import Raft
import RaftLog
import SQLiteSupport
import Synchronization

/// A simulated database file, which holds a position and a digest instead of rows.
///
/// Its padding is derived from the digest, so that only the right chunks in the right order form a valid file.
///
///     magic  position  term  digest  membership bytes  membership  padding
///     u64    u64       u64   u64     u64               …           …
struct StateFile: Equatable, Sendable {
    var point: PersistedPoint
    var digest: UInt64

    private static let magic: UInt64 = 0x4C45_4454_4154_5345
    private static let headBytes = 40

    init(point: PersistedPoint, digest: UInt64) {
        self.point = point
        self.digest = digest
    }

    /// Returns the file's bytes, padded to at least `byteCount`.
    func encoded(byteCount: Int) -> [UInt8] {
        var bytes: [UInt8] = []
        let head = [
            Self.magic, point.position.rawValue, point.term, digest,
            UInt64(point.membership.count),
        ]
        for word in head { Self.append(word, to: &bytes) }
        bytes += point.membership
        var padding = Chance(seed: digest)
        while bytes.count < byteCount { Self.append(padding.bits(), to: &bytes) }
        return bytes
    }

    /// Decodes the output of ``encoded(byteCount:)``, or returns nil for any other bytes.
    init?(_ bytes: [UInt8]) {
        guard bytes.count >= Self.headBytes else { return nil }
        let words = (0..<5).map { Self.word(bytes, at: $0 * 8) }
        let end = Self.headBytes + Int(clamping: words[4])
        guard words[0] == Self.magic, end <= bytes.count else { return nil }
        point = PersistedPoint(
            position: Position(words[1]),
            term: words[2],
            membership: Array(bytes[Self.headBytes..<end])
        )
        digest = words[3]
        guard encoded(byteCount: bytes.count) == bytes else { return nil }
    }

    private static func append(_ word: UInt64, to bytes: inout [UInt8]) {
        for shift in stride(from: UInt64(0), to: 64, by: 8) {
            bytes.append(UInt8(truncatingIfNeeded: word >> shift))
        }
    }

    private static func word(_ bytes: [UInt8], at offset: Int) -> UInt64 {
        (0..<8).reduce(0) { $0 | UInt64(bytes[offset + $1]) << UInt64(8 * $1) }
    }
}

extension StateFile {
    /// Reads the state file at a path, or returns nil if there is no file.
    static func read(
        _ fileSystem: FaultyFileSystem,
        _ path: String
    ) throws(DatabaseError) -> StateFile? {
        do {
            guard try fileSystem.exists(path) else { return nil }
            let file = try fileSystem.open(path, create: false)
            let bytes = try file.read(at: 0, count: try file.size())
            guard let found = StateFile(bytes) else {
                throw DatabaseError(.corrupt, "\(path) is not a simulated database")
            }
            return found
        } catch let error as DatabaseError {
            throw error
        } catch {
            throw DatabaseError(.io, "\(error)")
        }
    }

    /// Verifies a fetched snapshot file and returns its header, as production does for a SQLite file.
    static func verify(
        _ fileSystem: FaultyFileSystem,
        _ path: String
    ) throws(DatabaseError) -> DatabaseHeader {
        guard let found = try read(fileSystem, path) else {
            throw DatabaseError(.unrecognizedFile, "\(path) is missing")
        }
        var ledger = LedgerHeader()
        ledger.position = found.point.position
        return DatabaseHeader(
            ledger: ledger,
            term: found.point.term,
            membership: found.point.membership
        )
    }
}

/// A snapshot install that is in progress, as the node's loop sees it.
struct PendingInstall: Sendable {
    /// The ticket of the log write that carries the install.
    var ticket: Ticket
    var last: LogPosition
    /// The latest durable write, which is reported to the core only once the snapshot is installed.
    var durableTicket: Ticket?
}

/// Signals that an installed snapshot's files are in place, so that the new state can be opened.
///
/// It needs a lock because the installer's callbacks are `Sendable`, although a simulated node has only one thread.
final class InstallSignals: Sendable {
    private let reopened = Mutex<SnapshotInstall?>(nil)

    func reopen(_ install: SnapshotInstall) { reopened.withLock { $0 = install } }

    func take() -> SnapshotInstall? {
        reopened.withLock { reopened in
            defer { reopened = nil }
            return reopened
        }
    }
}
