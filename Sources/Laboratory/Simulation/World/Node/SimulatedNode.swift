import Doubles
import Ledger
import LedgerMachine
import LedgerModel
import Node
import Raft
import RaftLog
import Replica

/// A simulated machine with its disk, its clocks and, while it is running, a node's process.
///
/// A crash loses `core`, `log` and the queues, but keeps `disk` and `restartPoint`.
final class SimulatedNode {
    enum Phase: Sendable {
        case running
        /// The process is suspended until it is resumed.
        case paused
        case down
        /// The node refused its damaged log, and never runs under this name again.
        case lost
    }

    let slot: Int
    let id: NodeID
    var disk = FaultyFileSystem()
    var clock: SimulatedClock
    var chance: Chance
    var phase = Phase.down
    /// The number of times that the process has started.
    var starts: Int32 = 0

    var core: ReplicaCore<LedgerMachine<SimulatedLedgerState>>?
    var effects = ReplicaEffects<Answer>()
    var isTurnScheduled = false
    /// The events that arrived while the process was paused.
    var heldBack: [WorldEvent] = []

    // The state of the log writer.
    var log: LogStorage?
    var commands: [LogCommand] = []
    /// The index in `commands` of the first command that isn't written yet.
    var nextCommand = 0
    /// The index in `commands` of the first command of the group being written.
    var groupStart = 0
    var isWriting = false
    var isShortOfSpace = false
    var idleSince = WorldTime.zero
    /// The extra time that each sync takes, injected by a fault.
    var syncDelay: Nanoseconds = 0

    // The state of the simulated database.
    var unwritten: [PersistedPoint] = []
    /// The written transactions, of which the first is checkpointed and survives any crash.
    var stored: [PersistedPoint] = [PersistedPoint()]
    var isStateWriting = false
    var lastSeal = NodeInstant(nanoseconds: 0)
    /// The extra time that each database transaction takes, injected by a fault.
    var stateDelay: Nanoseconds = 0
    /// Whether the core has been notified that the database's disk is blocked.
    var isReportedStuck = false
    /// The database's state at the process's next start.
    var restartPoint = PersistedPoint()

    // The state of snapshot transfers.
    let directory: DataDirectory
    var snapshotCache = SnapshotCache()
    var incoming: IncomingSnapshot?
    /// The time at which all queued writes of the incoming snapshot will be done.
    var incomingUntil = WorldTime.zero
    var installFiles: SnapshotInstaller?
    let signals = InstallSignals()
    /// The snapshot install that is in progress.
    var pendingInstall: PendingInstall?
    /// The position at which the database file began: zero, or that of an installed snapshot.
    var base = Position(0)

    // The client requests that are waiting.
    var writes = SimulatedWrites()
    var readers: [ReadTicket: ClientCall] = [:]
    var lastTicket: UInt64 = 0

    /// The checks' record of this node.
    var record = NodeRecord()
    /// Whether the node started without a configuration, to be added to the cluster later.
    var isSpare = false
    /// Whether a fault has corrupted the node's log.
    var isRotten = false
    /// Whether the node's database is damaged, which lasts until a snapshot replaces it.
    var isStateDamaged = false
    var marks = DiskWatermarks()
    var savedMarks = DiskWatermarks()
    var marksSavedAt = WorldTime.zero
    /// The disk image to which a fault may roll the node's disk back.
    var copy: DiskImage?
    /// The durable log that the node had before its disk was rolled back.
    var forgotten: LogTrail?
    /// Whether the machine has lost power since its log was last opened.
    var hasLostPower = false

    init(slot: Int, id: NodeID, clock: SimulatedClock, chance: Chance) {
        self.slot = slot
        self.id = id
        directory = DataDirectory(path: "/\(id)")
        self.clock = clock
        self.chance = chance
    }

    /// Whether database transactions never finish, as when the disk is full or the file is locked.
    var isStateStuck: Bool { stateDelay == .max }

    var isSound: Bool { phase != .lost && !isRotten && !isStateDamaged && forgotten == nil }

    var life: Life { Life(slot: Int32(slot), number: starts) }

    /// Returns whether the run of the process that `life` identifies is still going.
    func lives(_ life: Life) -> Bool { core != nil && life.number == starts }

    /// The client attempts that wait for this process: first the writes and then the reads, each in order of arrival.
    var waitingAttempts: [Attempt] {
        writes.waitingAttempts
            + readers.sorted { $0.key.rawValue < $1.key.rawValue }.map(\.value.attempt)
    }

    /// Discards all state that a crash of the process loses.
    func loseMemory() {
        core = nil
        log = nil
        isTurnScheduled = false
        heldBack = []
        commands = []
        nextCommand = 0
        groupStart = 0
        isWriting = false
        isShortOfSpace = false
        snapshotCache = SnapshotCache()
        incoming = nil
        incomingUntil = .zero
        installFiles = nil
        pendingInstall = nil
        unwritten = []
        isStateWriting = false
        isReportedStuck = false
        writes = SimulatedWrites()
        readers = [:]
    }
}

/// A client's attempt that has reached a node.
struct ClientCall: Sendable {
    let attempt: Attempt
    let intent: ClientIntent
    let arrivedAt: WorldTime
}
