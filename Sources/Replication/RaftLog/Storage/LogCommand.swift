package import Raft

/// An operation on the log; operations are performed strictly in order.
package enum LogCommand: Hashable, Sendable {
    /// Writes a batch from the Raft core.
    case persist(PersistBatch)
    /// Deletes the segments whose entries are all at or below this index.
    case compact(through: LogIndex)
    /// Takes the next step towards removing the entries up to an index from every file; `limit` bounds the compaction.
    case purge(through: LogIndex, limit: LogIndex)
    /// Discards the whole log and restarts it after a snapshot's position.
    case reset(to: LogPosition)
}

/// Counts of the log's activity since it was opened.
package struct LogCounters: Hashable, Sendable {
    package var batches = 0
    package var entries = 0
    /// The number of writes to disk, each of which may hold many batches.
    package var groups = 0
    package var bytes = 0
    package var syncs = 0
    /// The number of segments started.
    package var segments = 0
}
