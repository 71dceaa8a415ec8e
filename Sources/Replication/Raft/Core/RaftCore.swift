import Bytes

/// One node's Raft logic, as a pure state machine that turns inputs into effects.
///
/// The driver calls `step` for every queued input, calls `flush` once, and then carries out the effects. Many inputs
/// thus share one write, one append per peer and one round of heartbeats, which is the source of the throughput.
///
///     drain ─▶ step, step, step … ─▶ flush ─▶ persist ∥ send ─▶ storageDone ─▶ release sendAfter
///
/// The core halts permanently when a safety invariant is broken or a write fails; after that `step` always throws.
public struct RaftCore: Sendable {
    let settings: RaftConfiguration
    var random: SplitMix64
    var now: Tick = 0
    var halted: FatalViolation?

    // Persistent state, which must be durable before other nodes may rely on it.
    var hardState: HardState
    var log: CoreLog
    var storage: StorageQueue
    /// The changes that the next log write will contain.
    var staged: Staged
    /// The ticket of the write, finished or not, that contains the current hard state.
    var hardStateTicket: Ticket = 0

    // This node's view of the cluster.
    /// This node's role in the current term.
    public internal(set) var role = Role.follower
    /// The leader of the current term, if this node knows it.
    public internal(set) var leader: NodeID?
    /// When the leader's last message arrived; nil if that leader is no reason to refuse votes any more.
    var leaderLastSeenAt: Tick?
    /// Whether the leader's messages arrive with a long delay, so that they don't prove that it is working.
    var isLeaderLate = false
    var lateElectionAt: Tick?
    /// The tick until which other nodes are assumed to be busy, so that their silence is not held against them.
    var silenceCountsFrom = Tick(0)
    var electionElapsedTicks = 0
    var electionDeadlineTicks = 0
    /// The tick before which this node must not campaign, because its disk stalled recently (rule 18).
    var holdOffUntil: Tick = 0
    var isStorageStalled = false
    var slowDiskDetector = SlowDiskDetector()
    /// Whether the state machine is currently unable to apply entries.
    var isApplyBlocked = false
    /// Whether the state machine has lost its contents and waits for a snapshot (rule 28).
    var lacksState = false
    /// The tick until which this node avoids leading, because its state machine was recently unable to apply entries.
    var unfitUntil: Tick = 0
    /// The number of elections that this unfit node has skipped since its last contact with a leader.
    var electionsSkipped = 0
    /// The replies to this node's own pre-vote or election, in order of arrival.
    var ballots: [Ballot] = []
    /// The write that makes this node's vote for itself durable; the vote counts only after that write.
    var ownVoteTicket: Ticket?
    /// The acknowledgement that the next flush will send, which covers all appends since the last flush.
    var pendingAck: (to: NodeID, match: LogIndex)?
    /// The snapshot that is being fetched, if any; the node does not campaign meanwhile (rule 26).
    var fetching: Fetching?
    /// The ticket of the write that installs a snapshot in the state machine.
    var installTicket: Ticket?

    // The progress of committing and applying.
    var commitIndex: LogIndex
    /// The last index that was passed to the driver to be applied.
    var handedOutIndex: LogIndex
    var appliedIndex: LogIndex

    // State that mostly the leader uses.
    var peers: [Progress] = []
    var isOwnVoter = false
    var isOwnOutgoing = false
    /// The index of the leader's first entry in this term; reads wait until that entry has committed.
    var termStartIndex: LogIndex = 0
    var heartbeatElapsedTicks = 0
    /// Whether the next flush must recompute the commit index, because an input may have advanced it.
    var mustRecount = false
    var reads = ReadQueue()
    var transfer: Transfer?
    /// The tick before which an unfit leader does not retry transferring its leadership.
    var handOverAfter: Tick = 0
    var catchUp: CatchUp?

    /// Creates a core from the state found on disk.
    ///
    /// `seed` determines the random election deadlines, and should differ between nodes. Throws `RestoreError` if the
    /// state or the settings are inconsistent.
    public init(
        _ configuration: RaftConfiguration,
        restoring state: RestoredState,
        seed: UInt64
    ) throws(RestoreError) {
        guard configuration.isValid else { throw .badSettings }
        settings = configuration
        random = SplitMix64(seed: seed)
        log = try CoreLog(restoring: state)
        log.activatesOnApply = configuration.has(.activatesConfigurationOnApply)
        hardState = state.hardState
        storage = StorageQueue(durableIndex: log.lastIndex)
        staged = Staged(from: log.lastIndex.next)
        commitIndex = state.appliedIndex
        handedOutIndex = state.appliedIndex
        appliedIndex = state.appliedIndex
        refreshMembership()
        restartElectionTimer()
    }

    public var id: NodeID { settings.id }

    var term: Term { hardState.term }
    var limits: Limits { settings.limits }
}

/// The changes to persistent state since the last log write was issued.
struct Staged: Sendable {
    var hasHardState = false
    var install: SnapshotInstall?
    var truncateFrom: LogIndex?
    /// The first index that is not yet part of any write.
    var from: LogIndex

    init(from index: LogIndex) { from = index }
}

/// One voter's reply in a pre-vote or an election.
struct Ballot: Sendable {
    let voter: NodeID
    let isGranted: Bool
}

/// A leadership transfer in progress.
struct Transfer: Sendable {
    let target: NodeID
    let startedAt: Tick
    var isOffered = false
}
