import Foundation
import Logging
import RaftLog
import SQLiteSupport
import Threads

/// A node's opened data directory: the state recovered from it, and the threads that write to it.
struct NodeFiles: Sendable {
    let found: RecoveredFiles
    let log: NodeLog
    let database: NodeDatabase
    let snapshots: NodeSnapshots
    let reports: DiskReports

    /// Opens the log and the database, checks that they match each other and this node, and starts their threads.
    static func open(
        _ settings: NodeSettings,
        logger: Logger
    ) throws(NodeStartError) -> NodeFiles {
        restrictAccess(to: settings.dataDirectory, logger)
        let (logStorage, recovered) = try RecoveredFiles.recover(
            settings,
            toleratesDamage: true,
            logger: logger
        )
        var found = recovered
        let reports = DiskReports()
        let database = try openDatabase(&found, settings, reports)
        let exchange = SnapshotInstaller(
            fileSystem: PosixFileSystem(),
            directory: found.directory,
            close: { database.closeForInstall() },
            reopen: { database.reopen(after: $0) }
        )
        return NodeFiles(
            found: found,
            log: NodeLog(logStorage, exchange: exchange, reports: reports),
            database: database,
            snapshots: NodeSnapshots(
                fileSystem: PosixFileSystem(),
                directory: found.directory,
                databaseFile: found.databaseFile,
                limits: settings.limits.snapshots
            ),
            reports: reports
        )
    }

    /// Closes the data directory to other users, because earlier releases left it readable.
    private static func restrictAccess(to directory: String, _ logger: Logger) {
        let open = PrivateFiles.restrictDataDirectory(
            directory,
            owning: [
                "log", "*ledger.sqlite*", "incoming.*", "volumes", "imports", "copies", "outbox",
                "recovery*", "replaced-by-*", "left-out.jsonl",
            ]
        )
        guard let first = open.first else { return }
        logger.warning(
            "other users can read some of the node's files; make the node's user their owner",
            metadata: ["path": "\(first)", "count": "\(open.count)"]
        )
    }

    private static func openDatabase(
        _ found: inout RecoveredFiles,
        _ settings: NodeSettings,
        _ reports: DiskReports
    ) throws(NodeStartError) -> NodeDatabase {
        do throws(DatabaseError) {
            let header = found.damage == nil ? found.header : nil
            return try NodeDatabase(
                found.databaseFile,
                of: settings.id,
                header: header,
                limits: settings.limits,
                reports: reports
            )
        } catch {
            try found.tolerate(error)
            return try openDatabase(&found, settings, reports)
        }
    }
}
