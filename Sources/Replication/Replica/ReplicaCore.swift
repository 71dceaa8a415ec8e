import Bytes
import DequeModule
import Raft

/// A node's whole replication logic as a synchronous state machine.
///
/// It combines Raft, the write scheduler, forwarding to the leader, read rounds, the staleness bound, and a
/// ``StateMachine`` that is applied in memory.
///
/// It has no clock, disk, thread or socket: it takes inputs and returns effects, with time as data. In each *turn* the
/// driver calls `step` for every input, and then calls `replicate` and `conclude` once. So inputs that arrive together
/// share one log write and one message per peer.
///
/// Invariants:
/// - `pending` is in index order, with no gaps within a term. Each request in it is answered exactly once: by the entry
///   applied at its index, or as unknown if leadership ends before it commits or this node can't apply it.
/// - A forwarded request is never sent to another node, unless the leader replies that it did not accept it.
/// - The state machine never gets ahead of the entries that Raft has reported as committed.
public struct ReplicaCore<Machine: StateMachine> {
    /// The requester of a log entry, to whom its result goes.
    enum Origin {
        /// A command of a ``Write``, with its chunk in the ``BulkWindow`` if it is bulk.
        case local(SubmitToken, offset: Int, chunk: Int?)
        case peer(NodeID, id: UInt64)
        /// The node itself proposed the entry, as a tick that only advances the time.
        case none
    }

    struct QueuedRequest {
        var origin: Origin
        var entry: [UInt8]
        /// The time after which the client is not waiting for the result any more.
        var deadline: NodeInstant
        /// The time at which the request is refused if it is still queued, for lack of a leader or of capacity.
        var waitsUntil: NodeInstant
    }

    struct PendingRequest {
        var position: LogPosition
        var origin: Origin
    }

    struct ForwardedRequest {
        var queued: QueuedRequest
        var leader: NodeID
        var term: Term
    }

    public let settings: ReplicaSettings
    var raft: RaftCore
    var raftEffects = Effects()
    public var machine: Machine

    var scheduler: WriteScheduler
    /// The commands that wait to be proposed or forwarded; `queuedBytes` is their charge against the queue's limit.
    var queue = Deque<QueuedRequest>()
    var queuedBytes = 0
    var pending = Deque<PendingRequest>()
    var forwarded: [UInt64: ForwardedRequest] = [:]
    /// The keys in `forwarded` of large requests, which are slow on a slow link; answered ones are removed on each
    /// tick.
    var longForwarded: [UInt64] = []
    var awaitedAnswers = Deque<AwaitedAnswer>()
    var formerLeader = FormerLeader<QueuedRequest>()
    var lastForwardID: UInt64 = 0
    var lastProposal: UInt64 = 0
    /// The proposal that the Raft core is handling in the current step, with the origins of its commands.
    var proposing: (token: ProposalToken, origins: [Origin])?
    var lastTickAt = NodeInstant(nanoseconds: 0)
    var hasLostLeadership = false
    var nextForwardedCheck = NodeInstant(nanoseconds: 0)

    /// The results of writes, held back like the next two lists until the end of the turn.
    var verdicts: [WriteVerdict<Machine.Output>] = []
    var startedWrites: [SubmitToken] = []
    var peerMessages: [(to: NodeID, message: PeerMessage)] = []
    /// Messages that wait for a log write.
    var deferred = Deque<DeferredEnvelope>()

    /// The committed ranges not yet applied; a range waits if its entries are not in memory or applying is paused.
    var toApply = Deque<CommittedRange>()
    var isLoadingToApply = false
    var backpressure: Backpressure
    var applyWatch = ApplyWatch()
    /// When this node first applied entries since the last tick; nil if it has applied none.
    var applyBegunAt: NodeInstant?
    var leaderWatch = LeaderWatch()
    var applied: LogIndex
    var appliedTerm: Term
    var sealedIndex: LogIndex
    var sealed: [Sealed] = []
    var configuration: LoggedConfiguration

    var reads = ReadRounds()
    var freshness = StalenessProof()
    var admin = AdminRequests()
    var snapshots = SnapshotTraffic()
    /// The snapshot install in progress, if any.
    var installing: SnapshotInstall?
    var healing = Healing()
    public internal(set) var halted: ReplicaHalt?
    /// Each peer's protocol version when it was last connected.
    ///
    /// It is kept after a disconnect, so that a member that is down doesn't block raising the feature version.
    var versions: [NodeID: UInt16] = [:]
    var clocks: ClockComparison
    /// The peers' clock queries that have not been answered yet.
    var clockQueries: [(peer: NodeID, id: UInt64)] = []
    var logClock = LogClock()
    /// The timestamp for entries proposed in the latest turn, in microseconds; it is computed on followers too.
    public internal(set) var stamp: UInt64 = 0
    /// Whether in the latest turn this node was the leader, and sure enough of the time to stamp entries.
    var mayStamp = false
    /// The microseconds by which the log's time was ahead of the members' agreed time in the latest turn.
    public internal(set) var logTimeLead: UInt64 = 0
    /// The number of messages from peers that could not be decoded.
    public var malformedMessages: UInt64 = 0

    public init(
        settings: ReplicaSettings,
        restoring restored: RestoredState,
        appliedIn: Term,
        seed: UInt64,
        machine: Machine
    ) throws(RestoreError) {
        self.settings = settings
        self.raft = try RaftCore(settings.raft, restoring: restored, seed: seed)
        self.machine = machine
        scheduler = WriteScheduler(
            settings.writes,
            ignoresStreams: settings.raft.has(.overtakesStream)
        )
        backpressure = Backpressure(limit: settings.backlogMax)
        clocks = ClockComparison(id: settings.raft.id)
        applied = restored.appliedIndex
        appliedTerm = appliedIn
        sealedIndex = applied
        configuration = restored.configuration
        // A peer may still reply to a request from before this node restarted. Starting the ids at a random number
        // keeps such a reply from being matched to a new request.
        var numbers = SplitMix64(seed: seed)
        let first = numbers.next()
        lastForwardID = first
        reads.lastRound = first
        admin.lastID = first
    }

    public var id: NodeID { settings.raft.id }
    public var isLeader: Bool { raft.role == .leader }
    public var raftStatus: Status { raft.status }
    public var peerStatuses: [PeerStatus] { raft.peerStatuses }
    public var appliedIndex: LogIndex { applied }
    public var requestsInFlight: Int {
        queue.count + pending.count + forwarded.count + formerLeader.takenBack.count
    }
    /// The bytes that the writes waiting in the scheduler count against its limit.
    public var waitingWriteBytes: Int { scheduler.waitingBytes }
    public var isApplyPaused: Bool { backpressure.isPaused }
    /// The feature version as of the applied position.
    public var featureVersion: UInt8 { configuration.configuration.level }
    public var clockVerdict: ClockComparison.Verdict { clocks.verdict }

    /// The time at which the driver should run another turn even without input; a time in the past means at once.
    public var nextTurn: NodeInstant? {
        let update = scheduler.window.nextUpdate
        guard hasMoreToApply else { return update }
        return min(backpressure.resumesAt, update ?? backpressure.resumesAt)
    }

    /// Whether this node has stopped leading, but must still apply entries that it committed and send their answers.
    public var owesLastAnswers: Bool { !isLeader && !pending.isEmpty }
    public var completeAsOf: NodeInstant? { freshness.completeAsOf }

    /// Whether this node is the leader and the only member, and is fully applied, so that no state can be fresher.
    ///
    /// After a restart it must first apply an entry of its own term, because until then its state may lack writes that
    /// it acknowledged earlier. Learners count as members, since a learner may apply an entry before its only voter
    /// does.
    public var isSoleAuthority: Bool {
        guard isLeader else { return false }
        let status = raft.status
        let configuration = status.configuration.configuration
        return appliedTerm == status.term
            && appliedIndex >= status.commitIndex
            && configuration.voters == [id] && configuration.learners.isEmpty
            && !configuration.isJoint
    }

    /// Processes one input; its effects are returned by the next calls to `replicate` and `conclude`.
    public mutating func step(_ input: ReplicaInput, now: NodeInstant) {
        guard halted == nil else { return }
        switch input {
        case .tick:
            scheduler.expire(now: now)
            watchApply()
            allowForLongApply(now: now)
            watchLeader(now: now)
            requestSnapshot(now: now)
            stepRaft(.tick)
        case .raft(let envelope):
            stepRaft(.received(envelope))
            if settings.raft.has(.certifiesByContact), raft.leader == envelope.from {
                freshness.confirm(index: applied, requestedAt: now, applied: applied)
            }
        case .peer(let message, let sender):
            receive(message, from: sender, now: now)
        case .arriving(let peer, let isOfConsensus):
            // Only Raft messages show that the sender still leads; a former leader may keep sending other messages.
            guard isOfConsensus || raft.role == .leader else { return }
            stepRaft(.arriving(from: peer))
            leaderWatch.waitedForLink(with: peer, until: now)
        case .peerConnected(let peer, let version):
            versions[peer] = version
        case .peerUnreachable(let peer):
            stepRaft(.peerUnreachable(peer))
            leaderWatch.failedToReach(peer)
            abandonRequests(to: peer)
        case .peerInterrupted(let peer):
            abandonRequests(to: peer)
        case .submit(let write):
            submit(write, now: now)
        case .refuseWaiting(let refusal):
            scheduler.refuseAll(refusal)
        case .read(let ticket, let requirement, let deadline):
            reads.add(
                ticket,
                requirement,
                deadline: deadline,
                applied: applied,
                limit: settings.readsWaitingMax
            )
        case .administer(let token, let request, let deadline):
            administer(token, request, deadline: deadline)
        case .snapshotTaken(let peer, let last, let configuration):
            stepRaft(
                .snapshotTaken(
                    SnapshotTaken(peer: peer, last: last, configuration: configuration)
                )
            )
        case .snapshotBeingTaken(let peer):
            stepRaft(.snapshotProgress(peer: peer))
        case .chunkRead(let peer, let position, let chunk):
            send(chunk, of: position, to: peer)
        case .fetchBegun(let position, let offset), .chunkWritten(let position, let offset):
            resumeFetch(at: position, offset: offset, now: now)
        case .fetchCompleted(let position):
            endFetch(of: position, succeeded: true)
        case .fetchFailed(let position):
            endFetch(of: position, succeeded: false)
        case .storageDone(let ticket):
            stepRaft(.storageDone(ticket))
            releaseDeferred(through: ticket)
        case .storageFailed(let ticket):
            stepRaft(.storageFailed(ticket))
        case .entriesLoaded(let loaded):
            stepRaft(.entriesLoaded(loaded))
        case .entriesToApply(let entries):
            takeLoadedToApply(entries)
        case .compacted(let index):
            stepRaft(.compacted(through: index))
        case .backlog(let backlog):
            backpressure.update(backlog: backlog, now: now)
        case .diskBlocked(let isBlocked):
            applyWatch.isDiskBlocked = isBlocked
        case .stateDamaged(let reason):
            fail(.damage(reason))
        }
    }

    /// Runs the first half of a turn, which proposes or forwards the queued writes and starts read rounds.
    ///
    /// If there are entries to apply, it already returns Raft's log writes and messages, so that the disk and the peers
    /// work while this node applies.
    ///
    /// A leader proposes nothing while fewer than `proposalMin` requests are queued. A follower sends nothing to a
    /// leader that is silent or disconnected, because the request would be lost and a new leader may be elected soon.
    public mutating func replicate(
        now: NodeInstant,
        wallMicroseconds: UInt64,
        proposalMin: Int = 1,
        isConnected: (NodeID) -> Bool = { _ in true },
        into effects: inout ReplicaEffects<Machine.Output>
    ) {
        guard halted == nil else { return }
        readClocks(wallMicroseconds: wallMicroseconds, now: now)
        var leader = isLeader ? nil : raft.leader
        if let known = leader, !isConnected(known) || raft.isLeaderSilent { leader = nil }
        settleFormerLeader(requesting: leader, now: now)
        scheduler.schedule(backpressure: backpressure, now: now)
        performSchedulerActions(now: now)
        if !formerLeader.isAwaited { proposeQueued(atLeast: proposalMin, orForwardTo: leader) }
        settleAdmin(requesting: leader, now: now)
        watchFetch(now: now)
        serveSnapshots(now: now)
        beginReadRounds(requesting: leader, now: now)
        flushRaft()
        if hasMoreToApply { handOutConsensus(into: &effects) }
    }

    /// Runs the second half of a turn, which applies committed entries if `applying` is set and returns all other
    /// effects.
    ///
    /// `isCongested` returns whether a lot of data is queued for a peer's socket.
    public mutating func conclude(
        now: NodeInstant,
        applying: Bool = true,
        isCongested: (NodeID) -> Bool = { _ in false },
        until isTimeUp: () -> Bool = { false },
        into effects: inout ReplicaEffects<Machine.Output>
    ) {
        if halted == nil {
            // Apply first, because that can give Raft more work, or require a tick entry that expires holds.
            if applying { applyCommitted(now: now, isCongested: isCongested, until: isTimeUp) }
            lookUpAwaitedAnswers(until: isTimeUp)
            noteLogTime(now: now)
            proposeTickIfDue(now: now)
            flushRaft()
            expireWaiting(now: now)
        }
        drain(now: now, into: &effects)
    }

    // MARK: - Consensus

    mutating func stepRaft(_ input: Input) {
        do {
            try raft.step(input, into: &raftEffects)
        } catch {
            halted = halted ?? .consensus(error)
        }
    }

    private mutating func flushRaft() {
        guard halted == nil else { return }
        raft.flush(into: &raftEffects)
        if let violation = raftEffects.halt {
            halted = .consensus(violation)
            return
        }
        takeProposalOutcomes()
        takeReadOutcomes()
        takeFetches()
        beginInstall()
        for range in raftEffects.apply {
            toApply.append(range)
        }
        raftEffects.apply.removeAll(keepingCapacity: true)
        deferred.append(contentsOf: raftEffects.sendAfter)
        raftEffects.sendAfter.removeAll(keepingCapacity: true)
        for event in raftEffects.events {
            switch event {
            case .leadershipLost:
                hasLostLeadership = true
            case .leaderChanged(let leader, _):
                // The new leader knows nothing of the requests and rounds that were sent to the old one.
                if !formerLeader.isAwaited { abandonForwarded(to: nil) }
                abandonRounds { $0.leader != nil && $0.leader != leader }
            default:
                break
            }
        }
    }

    private mutating func releaseDeferred(through ticket: Ticket) {
        while let first = deferred.first, first.ticket <= ticket {
            raftEffects.send.append(first.envelope)
            deferred.removeFirst()
        }
    }

    // MARK: - Effects

    private mutating func handOutConsensus(into effects: inout ReplicaEffects<Machine.Output>) {
        effects.persist.append(contentsOf: raftEffects.persist)
        raftEffects.persist.removeAll(keepingCapacity: true)
        effects.send.append(contentsOf: raftEffects.send)
        raftEffects.send.removeAll(keepingCapacity: true)
    }

    private mutating func drain(
        now: NodeInstant,
        into effects: inout ReplicaEffects<Machine.Output>
    ) {
        if halted != nil || (!isLeader && applyWatch.isReportedBlocked) {
            abandonPending()
        } else if hasLostLeadership {
            abandonPending(after: toApply.last?.last ?? applied)
        }
        hasLostLeadership = false
        if halted != nil { scheduler.refuseAll(.noLeader) }
        performSchedulerActions(now: now)
        swap(&effects.verdicts, &verdicts)
        swap(&effects.startedWrites, &startedWrites)
        swap(&effects.reads, &reads.verdicts)
        swap(&effects.admin, &admin.results)
        if let halted {
            // A halted node must send and write nothing, not even effects that were ready before the halt (rule 17).
            raftEffects.removeAll()
            peerMessages.removeAll()
            effects.persist.removeAll()
            effects.send.removeAll()
            effects.halt = halted
            return
        }
        handOutConsensus(into: &effects)
        swap(&effects.load, &raftEffects.load)
        swap(&effects.takeSnapshots, &snapshots.takes)
        swap(&effects.readChunks, &snapshots.reads)
        swap(&effects.writeChunks, &snapshots.writes)
        swap(&effects.beginFetch, &snapshots.begin)
        swap(&effects.events, &raftEffects.events)
        swap(&effects.peerMessages, &peerMessages)
        effects.loadToApply = rangeToLoad()
        raftEffects.removeAll()
    }
}
