import Raft

/// The settings and limits of a ``ReplicaCore``.
public struct ReplicaSettings: Sendable {
    public var raft: RaftConfiguration
    /// From one tick of the driver to the next.
    public var tickNanoseconds: UInt64 = 10_000_000
    public var writes = WriteSchedulerSettings()
    /// The backlog of the state machine's disk at which applying pauses.
    public var backlogMax: Int = 65_536
    /// Proposed and not yet applied; more wait in the queue.
    public var unappliedMax = 16_384
    /// Forwarded and not yet answered.
    public var forwardedMax = 16_384
    /// So long an answer is always sent: all that a follower may wait for fit into half of what may wait for its socket.
    public var shortAnswerBytes = 1 << 10
    public var readsWaitingMax = 65_536
    /// Rounds for reads that may be on their way at once.
    public var readRoundsMax = 64
    /// A certificate of freshness is asked for so often when no read asks anyway.
    public var freshnessNanoseconds: UInt64 = 50_000_000
    /// A round without an answer is given up after this.
    public var readRoundNanoseconds: UInt64 = 1_000_000_000
    /// A follower that isn't answered for so long respects its leader no more; so long it waits for a former one's answer to an admin.
    public var leaderAnswerNanoseconds: UInt64 = 1_000_000_000
    /// Without a leader, requests wait this long at most before they are refused.
    public var leaderWaitNanoseconds: UInt64 = 2_000_000_000
    /// Payload bytes read out of the log at once when memory no longer has them.
    public var loadToApplyEntriesMax = 4_096

    /// Admins' requests in flight.
    public var adminRequestsMax = 64
    /// The usual piece of a state; ``AdaptiveChunkSize`` fits it to slow lines and to long ones.
    public var snapshotChunkBytes: UInt64 = 256 << 10
    /// A state is sent no faster than this, to all peers together (bytes a second).
    public var snapshotBytesPerSecond: UInt64 = 64 << 20
    /// A piece that hasn't come by then is asked for again.
    public var snapshotTimeoutNanoseconds: UInt64 = 500_000_000
    /// A state whose pieces were asked for in vain so often in a row is given up.
    public var snapshotRetriesMax = 10

    public init(raft: RaftConfiguration) {
        self.raft = raft
    }
}
