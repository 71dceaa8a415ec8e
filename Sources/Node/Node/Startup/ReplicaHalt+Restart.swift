import Raft
import RaftLog
package import Replica
import SQLiteSupport

extension ReplicaHalt {
    /// What has to happen before the node may run again.
    package enum Remedy: Sendable {
        /// Nothing: its files are as good as they were.
        case restart
        /// A version that understands what the log holds.
        case upgrade
        /// A person looks: what is on the disks may not be what the node has said.
        case admin
    }

    package var remedy: Remedy {
        switch self {
        case .shortage: .restart
        case .unreadableEntry, .consensus(.unreadableConfiguration): .upgrade
        case .consensus, .state, .damage, .missingEntry, .wentBackInTime: .admin
        }
    }

    /// For the admin.
    package var explanation: String {
        switch self {
        case .damage(let reason):
            "the database is damaged: \(reason). Where a sound node is left, start it, and then this one after "
                + "`estoque node clear-halt`; otherwise go back to a backup with `estoque restore`"
        case .state(let reason), .wentBackInTime(let reason): reason
        case .shortage(let reason): "\(reason); its files are sound, and it may start again"
        case .unreadableEntry(let index, let what): Self.unknown(index, what)
        case .consensus(.unreadableConfiguration(let index)):
            Self.unknown(index, "a list of members")
        case .missingEntry(let index):
            "entry \(index) is committed, and neither in the log nor in the database"
        case .consensus(.storageFailed): "the log's disk failed"
        case .consensus(.truncationBelowCommit(let index, let commit)):
            "the leader's log differs from this one at entry \(index), though all up to \(commit) were committed"
        case .consensus(.twoLeaders(let term, let one, let other)):
            "both \(one) and \(other) lead in term \(term)"
        case .consensus(.driverContract(let fault)): "a mistake in this program: \(fault)"
        }
    }

    private static func unknown(_ index: LogIndex, _ what: String) -> String {
        "this version can't read entry \(index) of the log (\(what)): start the version that the other nodes run"
    }

    /// Why the ledger's state, or the log, could not be read or written.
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
        // A start rewrites or rereads whatever a sync without space may have lost.
        case let error as FileSystemError, LogError.disk(let error), LogError.noSpace(let error):
            [.tooManyFiles, .noSpace].contains(error.reason)
        default: false
        }
    }

    /// SQLite's codes for no memory, and for a file that can't be opened.
    private static let shortages: Set<Int32> = [7, 14]
}
