import Foundation
import Ledger
import LedgerDatabase
import Logging
import Raft
import RaftLog
import RaftTransport
import SQLiteSupport
import Threads

/// A node's data directory, opened: what was found there, and the threads that write it.
struct NodeFiles: Sendable {
    let found: RecoveredFiles
    let log: NodeLog
    let store: NodeStore
    let snapshots: NodeSnapshots
    let reports: DiskReports

    /// Opens log and database, checks that they belong together and to this node, and starts their
    /// threads.
    static func open(
        _ settings: NodeSettings,
        logger: Logger
    ) throws(NodeStartError) -> NodeFiles {
        restrictAccess(to: settings.dataDirectory, logger)
        let (logStore, recovered) = try RecoveredFiles.recover(
            settings,
            bearsDamage: true,
            logger: logger
        )
        var found = recovered
        let reports = DiskReports()
        let store = try openStore(&found, settings.limits, reports)
        let exchange = StateExchange(
            fileSystem: PosixFileSystem(),
            directory: found.directory,
            close: { store.closeForExchange() },
            reopen: { store.reopen(after: $0) }
        )
        return NodeFiles(
            found: found,
            log: NodeLog(logStore, exchange: exchange, reports: reports),
            store: store,
            snapshots: NodeSnapshots(
                fileSystem: PosixFileSystem(),
                directory: found.directory,
                storeFile: found.storeFile,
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

    private static func openStore(
        _ found: inout RecoveredFiles,
        _ limits: NodeLimits,
        _ reports: DiskReports
    ) throws(NodeStartError) -> NodeStore {
        do throws(DatabaseError) {
            let header = found.damage == nil ? found.header : nil
            return try NodeStore(found.storeFile, header: header, limits: limits, reports: reports)
        } catch {
            try found.bear(error)
            return try openStore(&found, limits, reports)
        }
    }
}
