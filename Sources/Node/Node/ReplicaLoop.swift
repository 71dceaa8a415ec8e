import DequeModule
import JournalFeed
import Ledger
import LedgerDatabase
import Logging
import NIOCore
import NetSupport
import NodeInterface
import Raft
import RaftLog
import RaftTransport
import Replica

/// The thin driver around ``ReplicaCore``: it gives it a loop, sockets, files and the time.
///
/// Confined to one event loop, on which the peers' and the clients' connections live too. Whatever
/// arrives during a turn of the loop is stepped at once and flushed together at the turn's end.
final class ReplicaLoop {
    typealias Core = ReplicaCore<SQLiteLedgerState>

    /// With so much waiting for a peer's socket, heartbeats are late already.
    private static let crowdedBytes = 1 << 20

    let eventLoop: any EventLoop
    let limits: NodeLimits
    let logger: Logger
    let shared: SharedNodeState
    let network: PeerNetwork
    let log: NodeLog
    let store: NodeDatabase
    let snapshots: NodeSnapshots
    let peers: PeerDirectory

    var core: Core
    var neighbours: Neighbours
    var effects = ReplicaEffects()
    var pace = SendPace()
    var submissions = Submissions()
    let admission: Admission
    /// What is left of each turn's verdicts, the oldest first; while there is any, a slice is due.
    var untold = Deque<ArraySlice<(token: SubmitToken, verdict: SubmitVerdict)>>()
    var readers: [ReadTicket: (ReadFailure?) -> Void] = [:]
    var lastTicket: UInt64 = 0
    var admins: [AdminToken: (AdminResult) -> Void] = [:]
    var lastAdmin: UInt64 = 0
    var digests = BoundaryDigests()
    var marks = PersistenceTracker()
    var slicedReads = SlicedReads()
    /// Of unanswered requests that only ask, as entries.
    var trialBytes = 0
    var statusQueries = StatusQueries()
    var volumes = VolumeWatch()
    let hearings: RequestCoalescer<ReadFailure?>
    let leaderQuestions: RequestCoalescer<NodeStatus?>
    /// What has been sent of copies, to peers that lately asked for a piece.
    var statesOnTheirWay: [NodeID: SnapshotTransferProgress] = [:]
    /// The last promotion that was given up here.
    var givenUp: AbandonedPromotion?
    var peersAsOf = PeersAsOf()
    /// Cached for the readers' view; an entry is dropped when its location or its agent's link changes.
    var places: [LocationKey: LocationInfo] = [:]
    var links = StoreLinks()
    var recalls = RecallWaiters()
    var contactsToldAt = NodeInstant(nanoseconds: 0)
    /// A peer has said that this node was removed.
    var isTurnedAway = false
    /// Waits to be added, or was removed: there is no leader to wait for.
    var isOutside = false

    var isTurnScheduled = false
    let rest: LoopRest
    /// A turn has left some of its applying for after the rest.
    private var isApplyResting = false
    /// The same for `untold`.
    var isTellingResting = false
    var isFlushScheduled = false
    var isStopped = false
    var isApplyBraked = false
    var isApplyPaused = false
    /// The log's disk is full: no more is written for now; what is in flight waits, reads go on.
    var isLogFull = false
    var logFailure: LogError?
    /// From when damage was found until a copy takes the database's place.
    var isDamaged = false
    var databaseMonitor: DatabaseMonitor
    /// What the core was told of both disks.
    var isDiskBlocked = false
    var storedPosition: Position
    var checkpointedPosition = Position(0)
    var shelf = SnapshotCache()
    /// A backup that waits for its copy of the state, and the last one as long as it lasts.
    var backup: PendingBackup?
    weak var lastBackup: BackupSender?
    /// The log is kept behind this for the archive, as it is for a peer; nil without one.
    var archivedThrough: LogIndex?
    /// When something of an incoming state was last seen here; nil once nothing of one is left.
    var incomingSeenAt: NodeInstant? = SystemClock.monotonic()
    /// The exchange of the state that is under way, and what waits for its end.
    var exchange: Exchange?
    /// Counts the files that were the database; reports of an earlier one count no more.
    var storeEpoch: UInt64 = 1
    var compaction = CompactionProgress()
    /// The cluster's identity, as text.
    let cluster: String
    /// The ledger's identity; nil until the first entry is applied.
    var ledger: LedgerID?
    var ticker: RepeatedTask?
    var nextSeal = NodeInstant(nanoseconds: 0)
    var counters = NodeCounters()
    /// Told once, when the node must end its process: why.
    let onHalt: (ReplicaHalt) -> Void

    init(
        eventLoop: any EventLoop,
        limits: NodeLimits,
        logger: Logger,
        shared: SharedNodeState,
        network: PeerNetwork,
        log: NodeLog,
        store: NodeDatabase,
        snapshots: NodeSnapshots,
        peers: PeerDirectory,
        neighbours: Neighbours,
        core: Core,
        cluster: String,
        onHalt: @escaping (ReplicaHalt) -> Void
    ) {
        self.eventLoop = eventLoop
        self.limits = limits
        self.logger = logger
        self.shared = shared
        self.network = network
        self.log = log
        self.store = store
        self.snapshots = snapshots
        self.peers = peers
        self.neighbours = neighbours
        self.core = core
        self.cluster = cluster
        storedPosition = Position(core.appliedIndex.rawValue)
        databaseMonitor = DatabaseMonitor(patienceMilliseconds: limits.databaseStallMilliseconds)
        rest = LoopRest(on: eventLoop)
        admission = Admission(
            bytesMax: core.settings.admissionBytesMax,
            laneBytesMax: core.settings.queuedBytesMax
        )
        hearings = RequestCoalescer(on: eventLoop)
        leaderQuestions = RequestCoalescer(on: eventLoop)
        self.onHalt = onHalt
    }

    /// Begins to tick; what was committed before the start is applied first.
    func start() {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        ticker = eventLoop.scheduleRepeatedTask(
            initialDelay: .zero,
            delay: .milliseconds(limits.tickMilliseconds)
        ) { _ in
            bound.value.tick()
        }
    }

    // MARK: - Turns

    func step(_ input: ReplicaInput) {
        core.step(input, now: SystemClock.monotonic())
        scheduleTurn()
    }

    /// Everything that the loop's current turn brings is worked on as one batch.
    func scheduleTurn() {
        guard !isTurnScheduled, !isStopped else { return }
        isTurnScheduled = true
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        eventLoop.assumeIsolated().execute {
            bound.value.turn()
        }
    }

    private func tick() {
        guard !isStopped else { return }
        watchStore()
        admit()
        core.step(.tick, now: SystemClock.monotonic())
        turn()
        tidySnapshots()
        tellContacts()
        watchStoreLinks()
        endOverdueRecalls()
        keepMarks()
        shared.changes.tick(now: .now())
        publishStatus()
    }

    private func turn() {
        isTurnScheduled = false
        guard !isStopped else { return }
        effects.removeAll()
        let now = SystemClock.monotonic()
        core.replicate(
            now: now,
            wallMicroseconds: SystemClock.wallMicroseconds(),
            proposalMin: pace.proposalMin(among: core.configuration.configuration, now: now),
            isConnected: { network.version(of: $0) != nil },
            into: &effects
        )
        sendAndWrite()
        let unstored = unstoredWeight
        let end = NIODeadline.now() + .microseconds(limits.applySliceMicroseconds)
        core.conclude(
            now: now,
            applying: !isApplyResting && !isApplyBraked,
            isCrowded: { network.waitingByteCount(to: $0) >= Self.crowdedBytes },
            until: { .now() >= end },
            into: &effects
        )
        brake(after: unstoredWeight - unstored)
        isApplyResting = !isApplyBraked && withCore { $0.hasMoreToApply }
        if let halt = effects.halt {
            stopAfter(halt)
            return
        }
        noteDamage()
        sendAndWrite()
        let names = changedNames()
        bringViewUpToDate()
        publishChanges(names)
        answer()
        resumeRecalls()
        for event in effects.events { note(event) }
        moveSnapshots()
        for request in effects.load { load(request) }
        if let range = effects.loadToApply { loadToApply(range) }
        sealIfDue()
        goOnAfterRest()
    }

    /// Asks the core where it lies: as a property of this class it is copied whole for each question.
    func withCore<Value>(_ question: (inout Core) -> Value) -> Value { question(&core) }

    /// Long work goes on after a look at the sockets.
    func goOnAfterRest() {
        guard !isStopped, isApplyResting || isTellingResting || !slicedReads.isEmpty else { return }
        rest.take { [self] in
            if isTellingResting {
                isTellingResting = false
                tell()
            }
            slicedReads.spent = SlicedReads.Spent()
            readSlice()
            if isApplyResting {
                isApplyResting = false
                scheduleTurn()
            }
            goOnAfterRest()
        }
    }

    /// Peers first: their way to a disk is the longer one.
    private func sendAndWrite() {
        if let index = effects.persist.last?.entries.last?.index {
            pace.noteWrite(through: index, now: SystemClock.monotonic())
        }
        send()
        guard !effects.persist.isEmpty else { return }
        beginExchangeIfDue()
        log.append(effects.persist)
        effects.persist.removeAll(keepingCapacity: true)
    }

    // MARK: - Requests

    func submit(
        _ entries: [[UInt8]],
        _ label: SubmittedCall.Label,
        deadline: NIODeadline,
        completion: @escaping (Int, SubmitResult) -> Void
    ) {
        let lines = withCore { $0.longDocuments.lines(of: label.documents) }
        let submitted = SubmittedCall(entries, label, knownLines: lines, deadline: deadline) {
            index,
            verdict in
            switch verdict {
            case .result(let result): completion(index, result)
            case .boundary: completion(index, .unknown)
            }
        }
        submit(submitted)
    }

    /// Submits one request from the loop itself.
    func submit(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping (SubmitResult) -> Void
    ) {
        submit([request.entry], SubmittedCall.Label([request]), deadline: deadline) {
            completion($1)
        }
    }

    func submit(_ submitted: SubmittedCall) {
        if admission.takes(submitted) {
            admit()
        } else {
            handIn(submitted.entries, deadline: submitted.deadline, done: submitted.done)
        }
    }

    /// What every write is told at once, while this node can take none.
    private var refusalOfWrites: SubmitResult? {
        isStopped || isOutside ? .noLeader : mustRefuseWrites ? .overloaded : nil
    }

    func admit() {
        if let result = refusalOfWrites { admission.refuseWaiting(result) }
        admission.advance(isStoreBehind: databaseMonitor.isBehind && !isStopped, handIn: handIn)
    }

    private func handIn(
        _ entries: [[UInt8]],
        deadline: NIODeadline,
        done: @escaping (Int, SubmitVerdict) -> Void
    ) {
        if let result = refusalOfWrites {
            for index in entries.indices { done(index, .result(result)) }
            return
        }
        let now = SystemClock.monotonic()
        let instant = instant(of: deadline)
        for (index, entry) in entries.enumerated() {
            let token = submissions.add(Submission(index: index, begunAt: now, done: done))
            core.step(.submit(token, entry: entry, deadline: instant), now: now)
        }
        counters.requests += UInt64(entries.count)
        scheduleTurn()
    }

    func administer(
        _ request: AdminRequest,
        deadline: NIODeadline,
        _ done: @escaping (AdminResult) -> Void
    ) {
        guard !isStopped, !isOutside else {
            done(.noLeader)
            return
        }
        lastAdmin += 1
        let token = AdminToken(rawValue: lastAdmin)
        admins[token] = done
        step(.administer(token, request, deadline: instant(of: deadline)))
    }

    func submitBoundary(deadline: NIODeadline, _ done: @escaping (Position?) -> Void) {
        let entry = LedgerEntry(
            stamp: LogTime(microseconds: 0),
            content: .boundary(token: submissions.last)
        )
        var bytes: [UInt8] = []
        entry.encode(into: &bytes)
        handIn([bytes], deadline: deadline) { _, verdict in
            switch verdict {
            case .boundary(let position): done(position)
            case .result(.answered(let answer)): done(answer.position)
            case .result: done(nil)
            }
        }
    }

    // MARK: - Reads

    /// Calls back once the state may be read at the level asked for; a failure says why not.
    func whenReadable(
        _ consistency: Consistency,
        deadline: NIODeadline,
        _ ready: @escaping (ReadFailure?) -> Void
    ) {
        guard !isStopped, !isDamaged else {
            ready(.notReady)
            return
        }
        switch consistency {
        case .stale:
            ready(hasState ? nil : .notReady)
        case .bounded:
            ready(consistency.failure(atStaleness: shared.status().staleness))
        case .session(let position):
            let index = LogIndex(position.rawValue)
            guard index > core.appliedIndex else {
                ready(nil)
                return
            }
            let latest = NIODeadline.now() + .milliseconds(limits.sessionWaitMilliseconds)
            wait(for: .applied(index), deadline: min(deadline, latest)) { [unowned self] failure in
                ready(
                    failure == nil
                        ? nil
                        : .sessionAhead(applied: Position(core.appliedIndex.rawValue))
                )
            }
        case .linearizable where isOutside:
            ready(.noQuorum)
        case .linearizable:
            wait(for: .quorumRound, deadline: deadline, ready)
        }
    }

    private func wait(
        for requirement: ReadRequirement,
        deadline: NIODeadline,
        _ ready: @escaping (ReadFailure?) -> Void
    ) {
        lastTicket += 1
        let ticket = ReadTicket(rawValue: lastTicket)
        readers[ticket] = ready
        step(.read(ticket, requirement, deadline: instant(of: deadline)))
    }

    /// The driver's deadlines on the core's clock.
    func instant(of deadline: NIODeadline) -> NodeInstant {
        let left = deadline - NIODeadline.now()
        return SystemClock.monotonic().advanced(byNanoseconds: UInt64(max(left.nanoseconds, 0)))
    }
}

/// The kinds of frames between nodes.
enum FrameKinds {
    static let raft: UInt8 = 1
    static let replica: UInt8 = 2
    static let status: UInt8 = 3
    /// Stores' agents that were heard of; to peers that speak this version of ``PeerMessage`` or a later one.
    static let contacts: UInt8 = 4
    static let contactsSince: UInt16 = 3
    static let marks: UInt8 = 5
    static let marksSince: UInt16 = 6
    static let urlsSince: UInt16 = 10
    static let volumes: UInt8 = 6
    static let volumesSince: UInt16 = 11
    static let room: UInt8 = 7
    static let roomSince: UInt16 = 11
}
