import LedgerStore
import Raft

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
        case .consensus, .state, .missingEntry, .wentBackInTime: .admin
        }
    }

    /// Why the ledger's state, or the log, could not be read or written.
    init(_ error: any Error) {
        let isShortage = (error as? StoreError).map(Self.isShortage) ?? false
        self = isShortage ? .shortage("\(error)") : .state("\(error)")
    }

    private static func isShortage(_ error: StoreError) -> Bool {
        switch error.code {
        case .full, .busy, .cancelled: true
        default: shortages.contains(error.sqliteCode & 0xFF)
        }
    }

    /// SQLite's codes for no memory, and for a file that can't be opened, most often one too many.
    private static let shortages: Set<Int32> = [7, 14]
}
