/// A node's Raft role in the current term.
@frozen
public enum Role: UInt8, Hashable, Sendable {
    /// Follows a leader, or waits for one.
    case follower = 0
    /// Requests pre-votes, to find out whether it could win an election.
    case preCandidate = 1
    /// Requests votes in a real election.
    case candidate = 2
    /// Accepts proposals and replicates them to the other nodes.
    case leader = 3
}

/// The state of a `RaftCore` at one moment.
public struct Status: Hashable, Sendable {
    public var id: NodeID
    public var role: Role
    public var term: Term
    /// The candidate that the node voted for in the current term.
    public var vote: NodeID?
    /// The leader of the current term, if known; the node itself if it leads.
    public var leader: NodeID?
    /// The position of the last log entry, durable or not.
    public var last: LogPosition
    /// The position just before the log's first entry.
    public var snapshot: LogPosition
    /// The index up to which the node's log is durable.
    public var durableIndex: LogIndex
    /// The index up to which the node knows the log to be committed.
    public var commitIndex: LogIndex
    /// The index up to which the state machine has applied the log.
    public var appliedIndex: LogIndex
    /// The active configuration: the last one in the log.
    public var configuration: LoggedConfiguration
    /// The age of the oldest unfinished log write in ticks, or 0 if no write is in flight.
    public var oldestWriteAgeTicks: Int
    /// Bytes that a leader has appended and not yet committed.
    public var uncommittedBytes: Int
    /// The progress of the learner that is waiting for promotion; only the leader knows it.
    public var catchUp: CatchUpStatus?
    /// The target of the leadership transfer in progress.
    public var transferTarget: NodeID?
    /// The reason why the core halted, if it did.
    public var halt: FatalViolation?
}

/// The progress of a learner that is catching up before its promotion.
public struct CatchUpStatus: Hashable, Sendable {
    public var node: NodeID
    /// The number of the current catch-up round, starting at 1.
    public var round: Int
    /// The index that the learner must reach to finish the current round.
    public var target: LogIndex
    /// The index up to which the learner's log matches the leader's.
    public var match: LogIndex
    /// The applied index that the learner last reported.
    public var applied: LogIndex
}

/// The leader's view of one peer's replication progress.
public struct PeerStatus: Hashable, Sendable {
    public var id: NodeID
    public var mode: ReplicationMode
    /// The index up to which the peer's durable log matches the leader's.
    public var match: LogIndex
    /// The next entry to send.
    public var next: LogIndex
    /// The number of appends sent to the peer and not yet acknowledged.
    public var inFlightAppends: Int
    /// The number of ticks since the peer's last message.
    public var silentTicks: Int
}

/// The mode in which a leader sends entries to a peer.
@frozen
public enum ReplicationMode: UInt8, Hashable, Sendable {
    /// The leader sends one append at a time, until it finds where the peer's log matches its own.
    case probe = 0
    /// The leader pipelines appends without waiting for replies, up to the in-flight limits.
    case replicate = 1
    /// The peer needs entries that were compacted away, so it gets no appends until it has installed a snapshot.
    case snapshot = 2
}
