import LedgerStore
import Raft
import RaftLog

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
        guard case .damage(let reason) = self else { return "\(self)" }
        return
            "the database is damaged: \(reason). Where a sound node is left, start it, and then this one after "
            + "`estoque node clear-halt`; otherwise go back to a backup with `estoque restore`"
    }

    /// Why the ledger's state, or the log, could not be read or written.
    init(_ error: any Error) {
        if let error = error as? StoreError, error.isDamage {
            self = .damage(error.message)
        } else {
            self = Self.isShortage(error) ? .shortage("\(error)") : .state("\(error)")
        }
    }

    private static func isShortage(_ error: any Error) -> Bool {
        switch error {
        case let error as StoreError:
            [.full, .busy, .tooManyFiles, .cancelled].contains(error.code)
                || shortages.contains(error.sqliteCode & 0xFF)
        case let error as FileSystemError, LogError.disk(let error): error.reason == .tooManyFiles
        default: false
        }
    }

    /// SQLite's codes for no memory, and for a file that can't be opened.
    private static let shortages: Set<Int32> = [7, 14]
}
