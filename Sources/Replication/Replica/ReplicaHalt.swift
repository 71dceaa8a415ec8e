import Raft

/// Why a node stops: going on could break a promise.
public enum ReplicaHalt: Error, Equatable, Sendable {
    /// The consensus core found a proof broken, or the log's disk failed.
    case consensus(FatalViolation)
    /// The state or the log can't be read or written.
    case state(String)
    /// The state is not what was written, and no other node has brought a sound one.
    case damage(String)
    /// The state or the log can't be had for want of something that a new process may have.
    case shortage(String)
    /// The log holds an entry that this version doesn't understand (rule 21).
    case unreadableEntry(LogIndex, String)
    /// The log no longer has an entry that is committed and not applied.
    case missingEntry(LogIndex)
    /// A neighbour remembers more of this disk than it has (rule 27).
    case wentBackInTime(String)
}
