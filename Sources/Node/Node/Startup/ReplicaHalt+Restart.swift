import Raft
import RaftLog
package import Replica
import SQLiteSupport

extension ReplicaHalt {
    /// The action that is needed before a halted node may run again.
    package enum Remedy: Sendable {
        /// A restart is enough, because the node's files are intact.
        case restart
        /// The node must be upgraded to a version that can read its log.
        case upgrade
        /// An operator must intervene, because the disk may lack data that the node has acknowledged.
        case admin
    }

    package var remedy: Remedy {
        switch self {
        case .shortage: .restart
        case .unreadableEntry, .consensus(.unreadableConfiguration): .upgrade
        case .consensus, .state, .damage, .missingEntry, .wentBackInTime: .admin
        }
    }

    /// The cause of the halt, worded for the operator.
    package var explanation: String {
        switch self {
        case .damage(let reason):
            """
            the database is damaged: \(reason). If a healthy node remains, start that node, then run `estoque node \
            clear-halt` and start this one; otherwise restore a backup with `estoque restore`
            """
        case .state(let reason), .wentBackInTime(let reason): reason
        case .shortage(let reason):
            "\(reason); the node's files are intact, and it can be restarted"
        case .unreadableEntry(let index, let what): Self.unknown(index, what)
        case .consensus(.unreadableConfiguration(let index)):
            Self.unknown(index, "a list of members")
        case .missingEntry(let index):
            "entry \(index) is committed, but is in neither the log nor the database"
        case .consensus(.storageFailed): "the log's disk failed"
        case .consensus(.truncationBelowCommit(let index, let commit)):
            """
            the leader's log differs from this one at entry \(index), although all entries up to \(commit) were \
            committed
            """
        case .consensus(.twoLeaders(let term, let one, let other)):
            "both \(one) and \(other) are leaders in term \(term)"
        case .consensus(.driverContract(let fault)): "internal error: \(fault)"
        }
    }

    private static func unknown(_ index: LogIndex, _ what: String) -> String {
        "this version can't read entry \(index) of the log (\(what)): start the version that the other nodes run"
    }

    /// Classifies a failure to read or write the database or the log.
    init(_ error: any Error) {
        if let error = error as? DatabaseError, error.isDamage {
            self = .damage(error.message)
        } else {
            let reason = error is DatabaseError ? "the database failed: \(error)" : "\(error)"
            self = Self.isShortage(error) ? .shortage(reason) : .state(reason)
        }
    }

    private static func isShortage(_ error: any Error) -> Bool {
        switch error {
        case let error as DatabaseError:
            [.full, .fullAtSync, .busy, .tooManyFiles, .cancelled].contains(error.code)
                || shortages.contains(error.sqliteCode & 0xFF)
        // Restarting is safe, because startup rewrites or rereads whatever a sync on a full disk may have lost.
        case let error as FileSystemError, LogError.disk(let error), LogError.noSpace(let error):
            [.tooManyFiles, .noSpace].contains(error.reason)
        default: false
        }
    }

    /// The codes `SQLITE_NOMEM` and `SQLITE_CANTOPEN`.
    private static let shortages: Set<Int32> = [7, 14]
}
