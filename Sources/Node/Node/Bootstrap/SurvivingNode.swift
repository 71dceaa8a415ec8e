import Foundation
package import Ledger
import LedgerDatabase
package import Logging
package import NodeInterface
package import Raft
import RaftLog
import RaftTransport
import SQLiteSupport
import Threads

/// The files of one stopped node, from which a cluster that has lost its majority is recovered.
///
/// ```
/// DATA/recovery/          the new cluster's complete files, until they have replaced the old ones
/// DATA/replaced-by-ID/    the old files, retained until an operator deletes them
/// ```
package final class SurvivingNode {
    /// The last position in this node's log; the lost nodes may have had later entries.
    package let lastPosition: Position
    package let node: NodeID
    package var cluster: String { found.clusterID.description }

    private let log: LogStorage
    private let found: RecoveredFiles

    /// Opens and locks a stopped node's files; only copies of its database are migrated.
    package init(
        _ expected: NodeID? = nil,
        in directory: DataDirectory,
        logger: Logger
    ) throws {
        let identity = try LogStorage.identity(
            fileSystem: PosixFileSystem(),
            directory: directory.log
        )
        guard let identity else {
            throw NodeStartError.dataDirectory(
                path: directory.path,
                reason: "no node has run there"
            )
        }
        node = expected ?? identity.node
        var settings = NodeSettings(
            id: node,
            dataDirectory: directory.path,
            peerListen: PeerAddress(host: "127.0.0.1", port: 0),
            members: [],
            clusterName: ""
        )
        settings.clusterID = ClusterID(identity.cluster)
        settings.isJoining = true
        (log, found) = try RecoveredFiles.recover(settings, migrates: false, logger: logger)
        lastPosition = Position(log.lastIndex.rawValue)
    }

    /// Closes the files without changing them.
    package func close() throws { try log.close() }

    /// Turns this node into a one-node cluster that contains every entry of its log.
    ///
    /// The new files are first built next to the old ones. A crash before they are complete leaves the node unchanged.
    /// After a later crash, ``finish(in:)`` completes the swap.
    package func found(_ cluster: ClusterBootstrap) throws -> Position {
        let fileSystem = PosixFileSystem()
        let recoveryPath = found.directory.recovery
        let draft = DataDirectory(path: DataDirectory.draft(of: recoveryPath))
        if try fileSystem.exists(draft.path) {
            try FileManager.default.removeItem(atPath: draft.path)
        }
        try fileSystem.createDirectory(draft.path)
        try copyLedger(to: draft.database)
        let position = try cluster.found(in: draft, after: log.hardState.term)
        try fileSystem.syncDirectory(draft.path)
        try fileSystem.rename(draft.path, to: recoveryPath)
        try fileSystem.syncDirectory(found.directory.path)
        try log.close()
        try Self.finish(in: found.directory)
        return position
    }

    private func copyDatabase(to path: String) throws {
        let end = Monitor<Result<DatabaseHeader, DatabaseError>?>(nil)
        let copy = SnapshotBuilder(
            of: found.databaseFile,
            to: path,
            progress: DatabaseProgress(found.header)
        ) { result in end.update { $0 = result } }
        defer { copy.cancel() }
        _ = try end.wait { $0 }.get()
    }

    /// Writes a single-file database to `path`, with the whole log applied, committed or not.
    ///
    /// A write that the old cluster acknowledged is included, unless only the lost nodes had it. Writes that were never
    /// acknowledged may be included too; a client that retries one is recognized by its request id.
    package func copyLedger(to path: String) throws {
        try copyDatabase(to: path)
        let file = DatabaseFile(path: path, cluster: cluster)
        try file.apply {
            try log.reader.entries(from: $0, through: log.lastIndex, payloadBytesMax: 4 << 20)
        }
        try file.adopt { _ in }
    }

    /// Writes the ledger to `path` as `copyLedger(to:)` does, and describes the file as a backup.
    package func backUp(to path: String) throws -> BackupDescription {
        try copyLedger(to: path)
        let file = try PosixFileSystem().open(path, create: false)
        let byteCount = UInt64(try file.size())
        let checksum = try SnapshotDescription.checksum(of: file, byteCount: byteCount)
        return BackupDescription(
            position: lastPosition,
            digest: try DatabaseFile(path: path, cluster: cluster).openSnapshotReader().digest {
                false
            },
            byteCount: byteCount,
            checksum: UInt32(truncatingIfNeeded: checksum)
        )
    }

    /// Completes the swap of the old files for the recovered ones, or returns false if no recovery is pending.
    @discardableResult
    package static func finish(in directory: DataDirectory) throws -> Bool {
        let fileSystem = PosixFileSystem()
        let new = DataDirectory(path: directory.recovery)
        guard try fileSystem.exists(new.path) else { return false }
        let identity = try LogStorage.identity(
            fileSystem: fileSystem,
            directory: try fileSystem.exists(new.log) ? new.log : directory.log
        )
        let replaced = "\(directory.path)/replaced-by-\(identity?.cluster.description ?? "unknown")"
        try fileSystem.createDirectory(replaced)
        let companions = DatabaseFile.companions(of: directory.database)
        let beside =
            [
                directory.peers, directory.marks, directory.archived, directory.incoming,
                directory.progress,
            ] + companions
        // The log moves last, so a new log in place proves that all other files have been replaced.
        for (from, to, old) in [
            (new.database, directory.database, beside), (new.log, directory.log, []),
        ] where try fileSystem.exists(from) {
            for path in old + [to] where try fileSystem.exists(path) {
                let name = path.dropFirst(directory.path.count + 1)
                try fileSystem.rename(path, to: "\(replaced)/\(name)")
            }
            try fileSystem.rename(from, to: to)
            try fileSystem.syncDirectory(replaced)
            try fileSystem.syncDirectory(directory.path)
        }
        try FileManager.default.removeItem(atPath: new.path)
        try fileSystem.syncDirectory(directory.path)
        return true
    }
}
