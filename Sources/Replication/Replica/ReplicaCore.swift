import Bytes
import DequeModule
import Raft

/// A whole node as a synchronous state machine: consensus, the write scheduler, forwarding, read
/// rounds, freshness, and a ``StateMachine`` that is applied in memory.
///
/// No clock, disk, thread or socket: inputs in, effects out, time as data. The driver steps every
/// input of a turn and then calls ``replicate(now:wallMicroseconds:proposalMin:isConnected:into:)`` and ``conclude(now:applying:into:)``
/// once, so that whatever came together becomes one log write and one message a peer.
///
/// Invariants:
/// - `pending` is ascending and without gaps in its indices within a term; each request in it is
///   answered exactly once: by the entry applied at its index, or as unknown when leadership ends
///   before it is committed, or this node can't apply it.
/// - a request that was forwarded goes nowhere else, unless that leader says that it hasn't taken it.
/// - the machine's position never passes what consensus handed out as committed.
public struct ReplicaCore<Machine: StateMachine> {
    /// Who asked for an entry.
    enum Origin {
        /// A command of a ``Write``, with its chunk in the ``BulkWindow`` if it is bulk.
        case local(SubmitToken, offset: Int, chunk: Int?)
        case peer(NodeID, id: UInt64)
        /// The node itself: a tick.
        case none
    }

    struct QueuedRequest {
        var origin: Origin
        var entry: [UInt8]
        /// When its client has gone.
        var deadline: NodeInstant
        /// When it is refused if it still waits here: for a leader, or for room.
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
    /// Commands that wait to be proposed or forwarded, and what they are charged.
    var queue = Deque<QueuedRequest>()
    var queuedBytes = 0
    var pending = Deque<PendingRequest>()
    var forwarded: [UInt64: ForwardedRequest] = [:]
    /// Keys of those that take long to cross a thin line; some may have been answered since the last tick.
    var longForwarded: [UInt64] = []
    var awaitedAnswers = Deque<AwaitedAnswer>()
    var formerLeader = FormerLeader<QueuedRequest>()
    var lastForwardID: UInt64 = 0
    var lastProposal: UInt64 = 0
    /// Between a proposal and its outcome, which the core gives in the same step.
    var proposing: (token: ProposalToken, origins: [Origin])?
    var lastTickAt = NodeInstant(nanoseconds: 0)
    var hasLostLeadership = false
    var nextForwardedCheck = NodeInstant(nanoseconds: 0)

    /// Effects that wait for the end of the turn.
    var verdicts: [WriteVerdict<Machine.Output>] = []
    var startedWrites: [SubmitToken] = []
    var peerMessages: [(to: NodeID, message: PeerMessage)] = []
    /// Messages that wait for a log write.
    var deferred = Deque<DeferredEnvelope>()

    /// Committed and not yet applied: memory lacks the entries, or apply is paused.
    var toApply = Deque<CommittedRange>()
    var isLoadingToApply = false
    var backpressure: Backpressure
    var applyWatch = ApplyWatch()
    /// When the first turn since the last tick began that has applied anything.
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
    /// The exchange of the state that is under way.
    var installing: SnapshotInstall?
    var healing = Healing()
    public internal(set) var halted: ReplicaHalt?
    /// What peers understood when they were last connected: the first order mustn't wait for a member that is down.
    var versions: [NodeID: UInt16] = [:]
    var clocks: ClockComparison
    /// Peers that wait to be told the time.
    var clockQueries: [(peer: NodeID, id: UInt64)] = []
    var logClock = LogClock()
    /// What the last turn's entries were stamped with, or would have been.
    public internal(set) var stamp: UInt64 = 0
    /// Whether this node led then, and knew enough of clocks and log to write that.
    var mayStamp = false
    /// By how many microseconds the log's time was ahead of the time that counts, in the last turn.
    public internal(set) var logTimeLead: UInt64 = 0
    /// Peers' messages that could not be understood.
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
        // A peer may still answer what an earlier life of this node asked: numbers that no other
        // life used keep such an answer from being taken for one to this life's question.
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
    /// What the writes in the scheduler are charged.
    public var waitingWriteBytes: Int { scheduler.waitingBytes }
    public var isApplyPaused: Bool { backpressure.isPaused }
    /// The feature version as of the applied position.
    public var featureVersion: UInt8 { configuration.configuration.level }
    public var clockVerdict: ClockComparison.Verdict { clocks.verdict }

    /// When the core wants another turn even if no input comes; a time in the past means as soon as possible.
    public var nextTurn: NodeInstant? {
        let update = scheduler.window.nextUpdate
        guard hasMoreToApply else { return update }
        return min(backpressure.resumesAt, update ?? backpressure.resumesAt)
    }

    /// Whether this node leads no more, and has yet to apply what it committed: followers wait for those answers.
    public var owesLastAnswers: Bool { !isLeader && !pending.isEmpty }
    public var completeAsOf: NodeInstant? { freshness.completeAsOf }

    /// Whether this node leads and there is no other: then nothing is fresher than its state.
    ///
    /// After a start it must have applied an entry of its own term first: before that its state may
    /// lack what it acknowledged in its last life. A learner may have applied, and shown, what its
    /// only voter has yet to apply.
    public var isSoleAuthority: Bool {
        guard isLeader else { return false }
        let status = raft.status
        let configuration = status.configuration.configuration
        return appliedTerm == status.term
            && appliedIndex >= status.commitIndex
            && configuration.voters == [id] && configuration.learners.isEmpty
            && !configuration.isJoint
    }

    /// Takes one input in; what it leads to comes out of the next turn.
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
            // Other messages may come on and on from a node that leads no more.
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
            fetchGoesOn(at: position, offset: offset, now: now)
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

    /// The first half of a turn: proposes, forwards and confirms everything that can be.
    ///
    /// Where there is something to apply, it hands out the writes and messages of consensus already, so that
    /// disk and peers work while this node applies. A leader leaves fewer requests than `proposalMin` in the queue.
    /// A follower asks nothing of a leader that is silent or not connected: it would be lost, and the next one may be near.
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

    /// The second half: applies what is committed, unless the driver puts that off, and says all that is left to do.
    ///
    /// `isCongested` says whether much waits for a peer's socket.
    public mutating func conclude(
        now: NodeInstant,
        applying: Bool = true,
        isCongested: (NodeID) -> Bool = { _ in false },
        until isTimeUp: () -> Bool = { false },
        into effects: inout ReplicaEffects<Machine.Output>
    ) {
        if halted == nil {
            // Applying can make consensus say more (what became applied), and an expiry due.
            if applying { applyCommitted(now: now, isCongested: isCongested, until: isTimeUp) }
            recallAnswers(until: isTimeUp)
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
                // A new leader doesn't know what the old one was doing with these.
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
            // Nothing may leave a node that halted, not even what was ready before (rule 17).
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
