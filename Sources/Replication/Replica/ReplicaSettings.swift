import Raft

/// The settings and limits of a ``ReplicaCore``.
public struct ReplicaSettings: Sendable {
    public var raft: RaftConfiguration
    /// The interval between the driver's ticks.
    public var tickNanoseconds: UInt64 = 10_000_000
    public var writes = WriteSchedulerSettings()
    /// The backlog of entries not yet written to the database at which applying pauses.
    public var backlogMax: Int = 65_536
    /// The maximum number of requests that are proposed and not yet applied; further ones wait in the queue.
    public var unappliedMax = 16_384
    /// The maximum number of requests that are forwarded to the leader and not yet answered.
    public var forwardedMax = 16_384
    /// An answer up to this size is always sent to a follower in full, even on a congested link.
    ///
    /// `forwardedMax` such answers fill only half of the link's send buffer.
    public var shortAnswerBytes = 1 << 10
    public var readsWaitingMax = 65_536
    /// The maximum number of read rounds in flight.
    public var readRoundsMax = 64
    /// The interval at which a read round renews the staleness bound when no read starts a round anyway.
    public var freshnessNanoseconds: UInt64 = 50_000_000
    /// The timeout for a read round.
    public var readRoundNanoseconds: UInt64 = 1_000_000_000
    /// The time without a reply after which a follower considers its leader late.
    ///
    /// It is also the timeout for a former leader's reply to an admin request.
    public var leaderAnswerNanoseconds: UInt64 = 1_000_000_000
    /// The longest time that a request waits for a leader before it is refused.
    public var leaderWaitNanoseconds: UInt64 = 2_000_000_000
    /// The maximum number of entries read from disk at once, to apply entries that are not in memory.
    public var loadToApplyEntriesMax = 4_096

    /// The maximum number of admin requests in flight.
    public var adminRequestsMax = 64
    /// The standard size of a snapshot chunk, which ``AdaptiveChunkSize`` adjusts to the link's bandwidth and latency.
    public var snapshotChunkBytes: UInt64 = 256 << 10
    /// The maximum rate at which snapshots are sent, to all peers together.
    public var snapshotBytesPerSecond: UInt64 = 64 << 20
    /// The timeout after which a snapshot chunk is requested again.
    public var snapshotTimeoutNanoseconds: UInt64 = 500_000_000
    /// The number of consecutive retries of a chunk after which the snapshot download is abandoned.
    public var snapshotRetriesMax = 10

    public init(raft: RaftConfiguration) {
        self.raft = raft
    }
}
