import Ledger
import LedgerDatabase
import NIOCore
import NodeInterface
import Raft

/// A backup that waits for its copy of the state.
struct PendingBackup {
    var run: BackupSender
    /// The copy in the making is this one's; one that was begun before may lack what it has to have.
    var isBegun = false
}

/// Copies for backups are made, kept and offered to peers like those that a peer has asked for.
extension ReplicaLoop {
    /// Gives a backup a copy that has what such a read would see; one backup at a time.
    func backUp(_ run: BackupSender, _ consistency: Consistency, deadline: NIODeadline) {
        guard lastBackup == nil else { return run.fail(.read(.overloaded)) }
        lastBackup = run
        whenReadable(consistency, deadline: deadline) { [unowned self] failure in
            if let failure { return run.fail(.read(failure)) }
            let position = Position(core.appliedIndex.rawValue)
            whenStored(position, deadline: deadline) { [unowned self] isStored in
                guard isStored else { return run.fail(.read(.sessionAhead(applied: position))) }
                backup = PendingBackup(run: run)
                copyForBackup()
            }
        }
    }

    /// Begins the copy that a backup waits for, unless another is still being made.
    func copyForBackup() {
        guard let run = backup?.run, shelf.inProgress == nil else { return }
        backup?.isBegun = true
        guard !beginCopy(for: nil) else { return }
        backup = nil
        run.fail(.read(.notReady))
    }

    /// A copy has been made, or not: the backup that it was for can begin.
    func backupCopyEnded(_ result: Result<SnapshotCache.Copy, any Error>) {
        guard let backup, backup.isBegun else { return copyForBackup() }
        self.backup = nil
        switch result {
        case .success(let copy): snapshots.start(backup.run, copy)
        case .failure(let error): backup.run.fail(.store("\(error)"))
        }
    }
}
