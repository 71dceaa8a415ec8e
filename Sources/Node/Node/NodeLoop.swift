import JournalFeed
import Ledger
import LedgerDatabase
import LedgerMachine
import Logging
import NIOCore
import NetSupport
import Raft
import RaftTransport
import Replica

/// Drives a ``ReplicaCore`` with an event loop, sockets, files and the time.
///
/// Everything here is confined to one event loop, which also serves the peers and the gRPC clients. Inputs are stepped
/// as they arrive, and one turn then works on all of them as a batch. Each concern is a part with its own state.
/// The parts don't retain the loop, so work that they defer to another thread or a timer must do so.
final class NodeLoop {
    typealias Machine = LedgerMachine<SQLiteLedgerState>
    typealias Core = ReplicaCore<Machine>

    /// A peer counts as congested when this many bytes are queued for its socket, which already delays heartbeats.
    private static let congestedBytes = 1 << 20

    let eventLoop: any EventLoop
    let limits: NodeLimits
    let logger: Logger
    let shared: SharedNodeState
    let network: PeerNetwork
    let log: NodeLog
    let database: NodeDatabase
    let snapshots: NodeSnapshots
    let peers: PeerDirectory
    /// The cluster's identity, as text.
    let cluster: String
    private let recordsAtStart: PeerRecords
    /// Called once, when the node must end its process.
    private let onHalt: (ReplicaHalt) -> Void

    var core: Core
    var effects = ReplicaEffects<Answer>()
    var counters = NodeCounters()
    private(set) var isStopped = false

    private(set) lazy var writes = PendingWrites(self)
    private(set) lazy var oldRequests = OldRequests(self)
    private(set) lazy var admin = PendingAdminRequests(self)
    private(set) lazy var view = ViewUpdater(self)
    private(set) lazy var connections = PeerConnections(self)
    private(set) lazy var rollback = RollbackDetector(self, records: recordsAtStart)
    private(set) lazy var reporter = StatusReporter(self)
    private(set) lazy var statusQueries = StatusQueries(self)
    private(set) lazy var metrics = MetricsCollector(self)
    private(set) lazy var writeBack = DatabaseWriteBack(self)
    private(set) lazy var health = DiskHealth(self)
    private(set) lazy var logDriver = LogDriver(self)
    private(set) lazy var snapshotSource = SnapshotSource(self)
    private(set) lazy var snapshotReceiver = SnapshotReceiver(self)
    private(set) lazy var storeLinks = StoreLinks(self)
    private(set) lazy var heartbeats = StoreHeartbeats(self)
    private(set) lazy var recalls = Recalls(self)
    private(set) lazy var volumeTransfer = VolumeTransfer(self)
    private(set) lazy var upgrade = FeatureUpgrade(self)
    private(set) lazy var sweeper = OrderSweeper(self)
    private(set) lazy var purge = ErasurePurge(self)
    private(set) lazy var reads = StateReads(self)

    private lazy var applying = makeGroup()
    private var isTurnScheduled = false
    private var isWaitingForBudget = false
    private var timerDue: NodeInstant?
    private var ticker: RepeatedTask?

    init(
        eventLoop: any EventLoop,
        limits: NodeLimits,
        logger: Logger,
        shared: SharedNodeState,
        network: PeerNetwork,
        log: NodeLog,
        database: NodeDatabase,
        snapshots: NodeSnapshots,
        peers: PeerDirectory,
        records: PeerRecords,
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
        self.database = database
        self.snapshots = snapshots
        self.peers = peers
        recordsAtStart = records
        self.core = core
        self.cluster = cluster
        self.onHalt = onHalt
        // `DatabaseWriteBack` starts from the applied position, which equals the stored one only before the first turn.
        _ = writeBack
    }

    /// Binds the peers' port, dials the other nodes, and begins to tick.
    func start() -> EventLoopFuture<Void> {
        network.start(delegate: connections).assumeIsolated().flatMap { [eventLoop] _ in
            RunQueue.of(eventLoop).prepare()
        }.map { [self] in
            connections.dialPeers()
            let bound = NIOLoopBound(self, eventLoop: eventLoop)
            let interval = TimeAmount.milliseconds(limits.tickMilliseconds)
            ticker = eventLoop.scheduleRepeatedTask(initialDelay: .zero, delay: interval) { _ in
                bound.value.tick()
            }
        }.nonisolated()
    }

    // MARK: - Shared by the parts

    /// Whether the ledger state is unreadable, because it is damaged or a snapshot is being installed.
    var isStateUnavailable: Bool { snapshotReceiver.pendingInstall != nil || health.isDamaged }

    /// The current ledger time, less the tolerated clock skew of one second, so that it is ahead of no node's clock.
    var ledgerTime: LogTime {
        let tolerance = UInt64(ClockComparison.tolerance)
        let time = LogTime(microseconds: core.stamp - min(core.stamp, tolerance))
        return max(core.machine.state.header.logTime, time)
    }

    /// The retention horizon; a disk error is ignored here, because the next important read will hit it too.
    var horizon: LogTime { ((try? core.machine.state.retention()) ?? Retention()).horizon }

    /// Accesses the core in place, because reading the class property would copy the whole struct for each query.
    func withCore<Value>(_ query: (inout Core) -> Value) -> Value { query(&core) }

    func makeGroup() -> SchedulingGroup {
        SchedulingGroup(on: eventLoop, budget: limits.runQueueBudget)
    }

    /// Converts a deadline to the core's clock.
    func instant(of deadline: NIODeadline) -> NodeInstant {
        let left = deadline - NIODeadline.now()
        return SystemClock.monotonic().advanced(byNanoseconds: UInt64(max(left.nanoseconds, 0)))
    }

    // MARK: - Turns

    func step(_ input: ReplicaInput) {
        core.step(input, now: SystemClock.monotonic())
        scheduleTurn()
    }

    /// Schedules a turn to run after all sockets of the current poll have been read.
    func scheduleTurn() {
        guard !isTurnScheduled, !isStopped else { return }
        isTurnScheduled = true
        eventLoop.assumeIsolated().execute { [self] in turn() }
    }

    /// Schedules the next turn if the core has work or a timer that needs no further input.
    func scheduleNextTurn() {
        guard !isStopped, let due = withCore({ $0.nextTurn }) else { return }
        let wait = due.nanoseconds(since: SystemClock.monotonic())
        if wait == 0, !isWaitingForBudget {
            isWaitingForBudget = true
            applying.whenBudgetIsLeft { [self] in
                isWaitingForBudget = false
                scheduleTurn()
            }
        } else if wait > 0, timerDue.map({ due < $0 }) ?? true {
            timerDue = due
            eventLoop.assumeIsolated().scheduleTask(in: .nanoseconds(Int64(wait))) { [self] in
                timerDue = nil
                scheduleTurn()
            }
        }
    }

    private func tick() {
        guard !isStopped else { return }
        health.checkDatabase()
        writes.refuseWaitingIfBlocked()
        core.step(.tick, now: SystemClock.monotonic())
        turn()
        snapshotSource.tick()
        snapshotReceiver.tick()
        logDriver.compactIfDue()
        purge.tick()
        upgrade.raiseIfPossible()
        sweeper.sweepIfDue()
        heartbeats.sendContacts()
        storeLinks.watchStoreLinks()
        recalls.endOverdueRecalls()
        rollback.shareWatermarks()
        shared.changes.tick(now: .now())
        reporter.publishStatus()
    }

    private func turn() {
        isTurnScheduled = false
        guard !isStopped else { return }
        effects.removeAll()
        let now = SystemClock.monotonic()
        core.replicate(
            now: now,
            wallMicroseconds: SystemClock.wallMicroseconds(),
            proposalMin: connections.pace.proposalMin(
                among: core.appliedConfiguration.configuration,
                now: now
            ),
            isConnected: { network.version(of: $0) != nil },
            into: &effects
        )
        sendAndWrite()
        if !applying.runNow({ conclude(now: now, applyingUntil: $0) }) {
            conclude(now: now, applyingUntil: nil)
        }
        if let halt = effects.halt { return stopAfter(halt) }
        health.noteDamage()
        sendAndWrite()
        // Update the view before answering, so that a client can read its own write from this node.
        view.update()
        // That client's next request may depend on a feature version that its write has just raised.
        connections.noteFeatureVersion()
        writes.performEffects()
        admin.performEffects()
        reads.performEffects()
        recalls.resumeRecalls()
        for event in effects.events { reporter.note(event) }
        snapshotSource.performEffects()
        snapshotReceiver.performEffects()
        for request in effects.load { logDriver.load(request) }
        if let range = effects.loadToApply { logDriver.loadToApply(range) }
        writeBack.sealIfDue()
        scheduleNextTurn()
    }

    private func conclude(now: NodeInstant, applyingUntil end: NIODeadline?) {
        core.conclude(
            now: now,
            applying: end != nil,
            isCongested: { network.waitingByteCount(to: $0) >= Self.congestedBytes },
            until: { .now() >= end ?? .distantPast },
            into: &effects
        )
    }

    /// Sends to the peers before writing the local log, because their copies take longer to reach a disk.
    private func sendAndWrite() {
        if let index = effects.persist.last?.entries.last?.index {
            connections.pace.noteWrite(through: index, now: SystemClock.monotonic())
        }
        connections.send()
        guard !effects.persist.isEmpty else { return }
        snapshotReceiver.beginInstallIfDue()
        log.append(effects.persist)
        effects.persist.removeAll(keepingCapacity: true)
    }

    // MARK: - Stopping

    /// Halts the node because continuing could break a guarantee; `onHalt` then ends the process.
    func stopAfter(_ halt: ReplicaHalt) {
        guard !isStopped else { return }
        var halt = halt
        // The core only knows that a write failed. The cause decides whether an operator must intervene.
        if case .consensus(.storageFailed) = halt, let failure = logDriver.logFailure {
            halt = ReplicaHalt(failure)
        }
        logger.critical("node halts", metadata: ["halt": "\(halt.explanation)"])
        failEverything()
        onHalt(halt)
    }

    /// Shuts down gracefully, writing applied changes to the database if the log makes them durable by `latest`.
    func stop(by latest: NIODeadline = .now() + .seconds(1), _ done: @escaping @Sendable () -> Void)
    {
        guard !isStopped else {
            done()
            return
        }
        if !isStateUnavailable {
            if core.entriesAheadOfLog > 0 || core.owesLastAnswers, .now() < latest {
                eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(1)) { [self] in
                    stop(by: latest, done)
                }
                return
            }
            core.seal()
            writeBack.writeSealed()
        }
        rollback.saveWatermarks()
        failEverything()
        // The state holds a database connection, which must be released for the database to close cleanly.
        if let nothing = try? SQLiteLedgerState.placeholder() { core.machine.state = nothing }
        network.shutdown().whenComplete {
            [log, database, snapshots, bound = NIOLoopBound(self, eventLoop: eventLoop)] _ in
            // Keep the loop alive until here, because the network calls its delegate until it has shut down.
            withExtendedLifetime(bound) {}
            snapshots.close {
                database.close {
                    log.close {
                        done()
                    }
                }
            }
        }
    }

    private func failEverything() {
        isStopped = true
        ticker?.cancel()
        writes.failAll()
        reads.failAll()
        recalls.endOverdueRecalls()
        admin.failAll()
        writeBack.digests.failAll()
        shared.changes.end()
        writeBack.persistence.expire(now: .distantFuture)
        statusQueries.abandonStatusQueries()
        reporter.publishStatus()
    }
}
