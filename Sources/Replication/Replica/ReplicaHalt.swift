import Raft

/// The reason why a node stops, because continuing could break its guarantees.
public enum ReplicaHalt: Error, Equatable, Sendable {
    /// The Raft core found a safety invariant broken, or the log's disk failed.
    case consensus(FatalViolation)
    /// The database or the log can't be read or written.
    case state(String)
    /// The database is corrupt, and no other node has supplied an intact snapshot.
    case damage(String)
    /// The database or the log is unavailable for lack of a resource that a restarted process may get.
    case shortage(String)
    /// The log holds an entry that this release doesn't understand (rule 21).
    case unreadableEntry(LogIndex, String)
    /// A committed entry that has not been applied is missing from the log.
    case missingEntry(LogIndex)
    /// A peer remembers that this node's disk had more than it has now, so the disk was rolled back (rule 27).
    case wentBackInTime(String)
}
