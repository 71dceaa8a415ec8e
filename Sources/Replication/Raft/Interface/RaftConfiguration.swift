/// The settings of one `RaftCore`: its node's name, its timers and its limits.
public struct RaftConfiguration: Hashable, Sendable {
    public var id: NodeID
    /// The minimum election timeout; a node refuses pre-votes for this long after a message from its leader.
    public var electionTicks: Int
    /// The interval between the leader's heartbeats.
    public var heartbeatTicks: Int
    /// The range from which each election deadline is drawn at random; a single value makes the deadline fixed.
    public var electionDeadlineTicks: ClosedRange<Int>
    /// The limits on memory use and on data in flight.
    public var limits: Limits
    /// The identity that this node gives the ledger if it writes the log's first entry (rule 30).
    public var proposedLedger: LedgerID?
    /// The feature version that this node gives the ledger together with its identity.
    public var proposedFeatureVersion: UInt8 = 0
    #if KNOWN_BUGS
    /// The bug that a test has switched on.
    public var knownBug: KnownBug?
    #endif

    /// Creates settings whose election deadlines by default lie between one and two election timeouts.
    public init(
        id: NodeID,
        electionTicks: Int = 10,
        heartbeatTicks: Int = 1,
        electionDeadlineTicks: ClosedRange<Int>? = nil,
        limits: Limits = Limits()
    ) {
        self.id = id
        self.electionTicks = electionTicks
        self.heartbeatTicks = heartbeatTicks
        self.electionDeadlineTicks =
            electionDeadlineTicks ?? electionTicks...max(electionTicks, 2 * electionTicks - 1)
        self.limits = limits
    }

    /// Whether the values make sense together.
    public var isValid: Bool {
        heartbeatTicks > 0 && electionTicks > heartbeatTicks
            && electionDeadlineTicks.lowerBound >= electionTicks && limits.isValid
    }
}

/// Bounds on everything that could grow in a core.
public struct Limits: Hashable, Sendable {
    public var appendEntriesMax = 4096
    /// The maximum payload bytes in one append; a single larger entry is still sent.
    public var appendBytesMax = 1 << 20
    /// The maximum number of appends in flight to one peer.
    public var inFlightAppendsMax = 64
    /// The maximum payload bytes in flight to one peer.
    public var inFlightBytesMax = 8 << 20
    /// The maximum payload bytes that a leader may have uncommitted; proposals beyond that are refused.
    public var uncommittedBytesMax = 64 << 20
    /// The maximum number of entries cached in memory once they are durable and applied.
    ///
    /// The limit is low so that their memory is still in the CPU cache when it is reused.
    public var windowEntriesMax = 8_192
    /// The maximum payload bytes cached in memory once their entries are durable and applied.
    public var windowBytesMax = 32 << 20
    /// The maximum payload bytes that a follower holds in memory before they are durable and applied.
    ///
    /// If an append does not fit, the follower accepts only its first entries (rule 25).
    public var unsettledBytesMax = 64 << 20
    /// The maximum number of entries that a peer may have left to apply when it becomes a voter or the leader.
    ///
    /// A state machine applies this many in a few milliseconds.
    public var unappliedEntriesMax = 4096
    public var votersMax = 9
    public var membersMax = 64
    /// The maximum number of retired node names in a configuration.
    public var retiredMax = 4096
    /// The number of catch-up rounds after which a learner's promotion is cancelled.
    public var catchUpRoundsMax = 10
    /// The maximum number of reads that may wait for a quorum's confirmation.
    public var readsWaitingMax = 65_536

    public init() {}

    /// Whether every limit allows some progress.
    public var isValid: Bool {
        appendEntriesMax > 0 && appendBytesMax > 0 && inFlightAppendsMax > 0
            && inFlightBytesMax > 0 && uncommittedBytesMax > 0 && windowEntriesMax >= 0
            && windowBytesMax >= 0 && readsWaitingMax > 0 && unsettledBytesMax > 0
            && votersMax > 0 && membersMax > 0 && retiredMax >= 0 && catchUpRoundsMax > 0
            && unappliedEntriesMax >= 0
    }
}
