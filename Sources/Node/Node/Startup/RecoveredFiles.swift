import Foundation
import Ledger
import LedgerDatabase
import Logging
import Raft
import RaftLog
import RaftTransport
import SQLiteSupport

/// The contents of a data directory, after any operation that a crash interrupted was completed or undone.
///
/// See ``DataDirectory`` for the files. The log is the source of truth and the database is derived from it, so the
/// database's position must lie within the log.
struct RecoveredFiles: Sendable {
    let directory: DataDirectory
    let clusterID: ClusterID
    let incarnation: UInt64
    let restored: RestoredState
    /// The index of the first grant that is in the log but not yet in the database.
    let unappliedGrant: LogIndex?
    /// The database's header, which holds its position.
    let header: DatabaseHeader
    let databaseFile: DatabaseFile
    /// Whether the node may start with a damaged database, because it has peers that could send it a snapshot.
    let mayHeal: Bool
    /// The damage that prevents the database from being opened, if any.
    var damage: DatabaseError?

    /// Records the error if it is damage that a peer's snapshot could repair, and throws it otherwise.
    mutating func tolerate(_ error: DatabaseError) throws(NodeStartError) {
        guard mayHeal, error.isDamage else { throw .store(databaseFile.damage ?? error) }
        damage = error
    }

    /// Opens a data directory, creating it if necessary, performs crash recovery, and validates the files.
    static func recover(
        _ settings: NodeSettings,
        fileSystem: any FileSystem = PosixFileSystem(),
        toleratesDamage: Bool = false,
        migrates: Bool = true,
        logger: Logger
    ) throws(NodeStartError) -> sending (LogStorage, RecoveredFiles) {
        let clusterID =
            settings.clusterID
            ?? ClusterID(founding: settings.clusterName, members: settings.members)
        let directory = DataDirectory(path: settings.dataDirectory)
        var shelf = settings.volumeArchive
        shelf.owner = "\(settings.id)"
        let databaseFile = DatabaseFile(
            path: directory.database,
            cluster: clusterID.description,
            limits: settings.limits.database,
            checksumVFS: ChecksumVFS(),
            archive: shelf
        )
        do {
            try make(directory, fileSystem)
            guard try !fileSystem.exists(directory.recovery) else {
                throw NodeStartError.restore(
                    "a recovery was interrupted; run the same `estoque node recover` command again to finish it"
                )
            }
            guard try !fileSystem.exists(directory.restoring) else {
                throw NodeStartError.dataDirectory(
                    path: directory.path,
                    reason: DataDirectory.unfinishedRestore
                )
            }
            if let note = try HaltNote(in: directory.path) { throw NodeStartError.halted(note) }
            var log = try openLog(settings, clusterID)
            note(log.recovered.report, logger)
            let completion = try SnapshotInstaller.complete(directory, fileSystem, log) {
                (_) throws(DatabaseError) in try databaseFile.verifyImmutable()
            }
            note(completion, logger)
            if case .completed = completion {
                try log.close()
                log = try openLog(settings, clusterID)
            }
            try NodeSnapshots.prepareSnapshotDirectory(directory, fileSystem)
            let mayHeal = try toleratesDamage && fileSystem.exists(directory.peers)
            var header = DatabaseHeader()
            var damage: DatabaseError?
            do throws(DatabaseError) {
                header = try open(databaseFile, migrating: migrates, logger)
            } catch {
                guard mayHeal, error.isDamage else { throw databaseFile.damage ?? error }
                damage = error
                header.ledger.position = Position(log.base.index.rawValue)
                header.term = log.base.term.rawValue
            }
            shelf.assign(to: damage == nil ? LedgerID(of: header) : nil)
            let found = RecoveredFiles(
                directory: directory,
                clusterID: clusterID,
                incarnation: log.identity.incarnation,
                restored: try RestoredState(
                    log: log,
                    applied: LogIndex(header.ledger.position.rawValue),
                    membership: header.membership,
                    // Once the log is compacted, only the damaged database knew the members at the log's start.
                    founding: damage != nil && log.base.index > 0
                        ? .empty : try bootstrapConfiguration(settings)
                ),
                unappliedGrant: log.firstGrant(after: LogIndex(header.ledger.position.rawValue)),
                header: header,
                databaseFile: databaseFile,
                mayHeal: mayHeal,
                damage: damage
            )
            return (log, found)
        } catch let error as NodeStartError {
            throw error
        } catch let error as DatabaseError {
            throw .store(error)
        } catch let error as LogError {
            throw .log(error)
        } catch {
            throw .dataDirectory(path: directory.path, reason: "\(error)")
        }
    }

    private static func open(
        _ file: DatabaseFile,
        migrating: Bool,
        _ logger: Logger
    ) throws(DatabaseError) -> DatabaseHeader {
        if let position = try file.dropDamagedLog() {
            logger.warning(
                "the database's write-ahead log is damaged; rolled back to its last checkpoint",
                metadata: ["store.position": "\(position)"]
            )
        }
        try file.beginChecking { $0.log(to: logger) }
        return try file.prepare(migrating: migrating)
    }

    /// Creates the directory and any missing parents, and makes the new directory entries durable.
    private static func make(
        _ directory: DataDirectory,
        _ fileSystem: any FileSystem
    ) throws {
        var parents: [URL] = []
        var url = URL(filePath: directory.path).absoluteURL
        while !FileManager.default.fileExists(atPath: url.path) {
            url.deleteLastPathComponent()
            parents.append(url)
        }
        do {
            try FileManager.default.createDirectory(
                atPath: directory.path,
                withIntermediateDirectories: true
            )
        } catch {
            throw NodeStartError.dataDirectory(
                path: directory.path,
                reason: error.localizedDescription
            )
        }
        for parent in parents { try fileSystem.syncDirectory(parent.path) }
    }

    private static func openLog(
        _ settings: NodeSettings,
        _ clusterID: ClusterID
    ) throws -> sending LogStorage {
        do throws(LogError) {
            return try LogStorage.open(
                fileSystem: settings.logFileSystem,
                directory: DataDirectory(path: settings.dataDirectory).log,
                cluster: clusterID.log,
                node: settings.id,
                newIncarnation: .random(in: .min ... .max),
                limits: settings.limits.log
            )
        } catch {
            guard case .wrongCluster(_, let found, _) = error else { throw error }
            throw NodeStartError.otherCluster(
                path: settings.dataDirectory,
                found: ClusterID(found).description,
                described: clusterID.description
            )
        }
    }

    /// Returns the configuration that applies until the log has one: the initial members, or none for a joining node.
    private static func bootstrapConfiguration(
        _ settings: NodeSettings
    ) throws(NodeStartError) -> Configuration {
        guard !settings.isJoining else { return .empty }
        let addresses = settings.members.compactMap {
            MemberAddress(id: $0.id, text: $0.address.description)
        }
        guard addresses.count == settings.members.count else {
            throw .badMembers("an address is too long, or not printable")
        }
        guard
            let first = Configuration(
                voters: settings.members.map(\.id),
                addresses: addresses
            )
        else { throw .badMembers("the members don't form a valid Raft configuration") }
        return first
    }

    private static func note(_ report: RecoveryReport, _ logger: Logger) {
        if let torn = report.tornTail {
            logger.notice(
                "truncated an interrupted write at the end of the log",
                metadata: [
                    "log.file": "\(torn.file)", "log.offset": "\(torn.offset)",
                    "log.bytes": "\(torn.byteCount)",
                ]
            )
        }
    }

    private static func note(_ completion: SnapshotInstaller.Completion, _ logger: Logger) {
        switch completion {
        case .nothing: break
        case .completed(let position):
            logger.notice(
                "completed an interrupted install of a snapshot",
                metadata: ["snapshot.index": "\(position.index)"]
            )
        case .undone(let position):
            logger.warning(
                "the snapshot that was being installed is damaged; kept the previous database",
                metadata: ["snapshot.index": "\(position.index)"]
            )
        }
    }
}
