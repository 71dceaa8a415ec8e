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
    /// Everything up to here is in its log; whether the others had more, it can't know.
    package let lastPosition: Position
    package let node: NodeID
    package var cluster: String { found.clusterID.description }

    private let log: LogStorage
    private let found: RecoveredFiles

    /// Opens a stopped node's files, which nobody else can do meanwhile.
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
        (log, found) = try RecoveredFiles.recover(settings, logger: logger)
        lastPosition = Position(log.lastIndex.rawValue)
    }

    /// Leaves everything as it is.
    package func close() throws { try log.close() }

    /// Makes the node a cluster of its own, with everything that is in its log.
    ///
    /// All of it is made beside the old files first. Whatever stops it before those give way leaves the node as it
    /// was; after that, ``finish(in:)`` does the rest.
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

    /// Makes a database elsewhere that has everything up to the log's end, as one file.
    ///
    /// What the old cluster has acknowledged is there, since a majority had it, or was lost with the others. Some
    /// of it nobody was told of: such requests were without an answer, and are known by their ids.
    package func copyLedger(to path: String) throws {
        try copyDatabase(to: path)
        let file = DatabaseFile(path: path, cluster: cluster)
        try file.apply {
            try log.reader.entries(from: $0, through: log.lastIndex, payloadBytesMax: 4 << 20)
        }
        try file.adopt { _ in }
    }

    /// The same, with what a backup says of it.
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

    /// Lets the new cluster's files take the old ones' place, as far as that isn't done; false if there are none.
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
        // The log comes last: where it is the new one, everything else is, too.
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
