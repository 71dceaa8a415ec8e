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
    /// Puts the snapshot's files in the place of the present ones, durably.
    ///
    /// It may be called again for the same snapshot, if it or what follows it found the disk full.
    func replaceFiles(_ install: SnapshotInstall) throws(LogError)

    /// The log begins after the snapshot now: a crash from here on leaves nothing to be completed.
    func settle(_ install: SnapshotInstall) throws(LogError)
}
