package import Raft

/// Replaces the state machine's files when a snapshot is installed.
///
/// The log writer calls the hook on its own thread, in the order of the batches:
///
///     replaceFiles ─▶ the log durably restarts after the snapshot ─▶ settle ─▶ the batch is reported
///
/// The log and the files cannot be changed atomically. `replaceFiles` therefore first writes a record from which
/// recovery can complete both changes, and `settle` removes that record.
package protocol SnapshotInstallHook: Sendable {
    /// Durably replaces the current files with the snapshot's.
    ///
    /// It may be called again for the same snapshot, if this step or the following log write found the disk full.
    func replaceFiles(_ install: SnapshotInstall) throws(LogError)

    /// Removes the recovery record, once the log has durably restarted after the snapshot.
    func settle(_ install: SnapshotInstall) throws(LogError)
}
