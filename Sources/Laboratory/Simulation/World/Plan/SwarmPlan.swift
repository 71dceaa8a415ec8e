import Ledger
import Node
import Raft
import RaftLog
import Replica

/// The parameters of one seed's simulation: its faults, their strength, and every size and timer.
///
/// Each seed draws a different subset of faults. Enabling all at once would hide the bugs that appear only when some
/// are absent (Groce and others, "Swarm testing", ISSTA 2012).
struct SwarmPlan: Sendable {
    struct NetworkPlan: Sendable {
        var delay: ClosedRange<Nanoseconds>
        /// The share of messages that take `slowDelay`, in thousandths.
        var slowPermille: Int
        var slowDelay: ClosedRange<Nanoseconds>
        var lossPermille: Int
        var repeatPermille: Int
        /// Whether the network behaves like TCP: messages arrive in order, and are lost only with their connection.
        var isOrdered: Bool
    }

    struct DiskPlan: Sendable {
        var write: ClosedRange<Nanoseconds>
        var sync: ClosedRange<Nanoseconds>
        /// The share of syncs that take `slowSync`, in thousandths.
        var slowPermille: Int
        var slowSync: ClosedRange<Nanoseconds>
        var log: LogLimits
    }

    struct StatePlan: Sendable {
        /// The time after which a database transaction is sealed, unless it reaches `sealEntries` first.
        var sealAfter: Nanoseconds
        var sealEntries: Int
        /// How long a transaction takes to be written.
        var write: ClosedRange<Nanoseconds>
        /// The interval between checkpoints, after which written transactions survive a power cut.
        var checkpointEvery: Nanoseconds
        /// The number of applied but unwritten entries at which applying pauses.
        var backlogMax: Int
    }

    struct ClockPlan: Sendable {
        /// How far a node's clock may run fast or slow, in parts per million.
        var driftPPM: Int
        var tick: Nanoseconds
        /// The maximum random delay that is added to each tick.
        var tickJitter: Nanoseconds
    }

    struct ClientPlan: Sendable {
        var count: Int
        var pauseBetween: Nanoseconds
        var timeout: Nanoseconds
        var readPermille: Int
        var skus: Int
        var locations: Int
        /// The share of requests that are sent twice at once, in thousandths.
        var hedgePermille: Int
        /// The share of commands that repeat an already answered request, in thousandths.
        var repeatPermille: Int
        /// The share of operations that the client abandons at the first failure, in thousandths.
        var abandonPermille: Int
        /// The share of requests and replies that the network loses, in thousandths.
        var lossPermille: Int
        /// The share of requests that go to the node that answered last, in thousandths.
        var leaderFirstPermille: Int
        /// Whether the items are sold by weight, and handed over at other weights than were ordered.
        var weighs = false
        /// Whether the clients send every kind of command, to a ledger that starts at the newest feature version.
        ///
        /// Otherwise they send only those of which the search for a linearization has a model, and the ledger starts with
        /// the rules that old logs replay.
        var sendsEverything = false
    }

    struct ReplicaPlan: Sendable {
        var queuedRequestsMax: Int
        var unappliedMax: Int
        var forwardedMax: Int
        var readsWaitingMax: Int
        var readRoundsMax: Int
        var leaderWait: Nanoseconds
        var loadToApplyEntriesMax: Int
    }

    struct SnapshotPlan: Sendable {
        /// The size of a snapshot file in bytes.
        var bytes: Int
        var chunkBytes: Int
        var bytesPerSecond: UInt64
        var timeout: Nanoseconds
        var retriesMax: Int
        var limits: SnapshotLimits
    }

    struct CompactionPlan: Sendable {
        /// The bytes of log that are retained for slow peers.
        var retainedBytes: Int
        /// The log size beyond which entries are compacted even if a peer still needs them.
        var bytesMax: Int
    }

    /// The behaviour of the operator who changes members, replaces lost nodes, and transfers leadership.
    struct MembershipPlan: Sendable {
        var every: Nanoseconds
        /// The share of the operator's actions that are leadership transfers, in thousandths.
        var transferPermille: Int
        /// Whether the operator sometimes mistypes the address of a new node.
        var makesTypos = false
    }

    /// Plans a feature version upgrade, and a burst of hold expiries before, during or after it.
    struct BurstPlan: Sendable {
        /// The interval between attempts to raise the feature version.
        var raiseEvery: Nanoseconds
        /// The number of operations that start before the burst's first hold.
        var after: Int
        var holds: Int

        /// The version to raise to, which is the first with paced expiry or the newest.
        var version: FeatureVersion { after.isMultiple(of: 2) ? .pacedExpiry : .newest }
    }

    var nodes: Int
    var electionTicks: Int
    var heartbeatTicks: Int
    var raftLimits: Limits
    var replica: ReplicaPlan
    var network: NetworkPlan
    var disk: DiskPlan
    var state: StatePlan
    var clock: ClockPlan
    var clients: ClientPlan
    var snapshots: SnapshotPlan
    /// The compaction settings, or nil if the log is never compacted.
    var compaction: CompactionPlan?
    /// The operator's behaviour, or nil if the members never change.
    var membership: MembershipPlan?
    /// Whether the catalogue and the stock are loaded before faults and other clients begin.
    ///
    /// Otherwise faults can hit an empty log, but much of the catalogue is lost and most commands are refused.
    var opensWithoutFaults = false
    /// Whether the nodes' loops and connections behave as they do under load.
    var isLoaded = false
    /// The burst of hold expiries, or nil if the cluster stays at the first feature version.
    var burst: BurstPlan?
    private(set) var knownBug: KnownBug?
    /// The kinds of fault to inject, which may be none.
    var faults: [FaultKind]
    /// The typical time between two faults.
    var faultEvery: Nanoseconds
    /// The typical duration of a temporary fault.
    var faultLasts: Nanoseconds
    /// The typical time for which a crashed node stays down.
    var downFor: Nanoseconds
}

extension SwarmPlan {
    /// Lets the clients send every kind of command, and raises the limits that some of them would always exceed.
    mutating func sendEverything() {
        (clients.sendsEverything, clients.weighs) = (true, false)
        raftLimits.uncommittedBytesMax = max(raftLimits.uncommittedBytesMax, 20_000)
        replica.queuedRequestsMax = max(replica.queuedRequestsMax, 64)
    }

    /// Makes the cluster one that stores can work with: it has no other clients, and never loses its quorum for good.
    mutating func serveStores() {
        sendEverything()
        clients.count = 0
        (opensWithoutFaults, burst) = (true, nil)
        faults.removeAll(where: FaultKind.destructive.contains)
        faultEvery = max(faultEvery, Span.seconds(1))
    }

    /// Switches a known bug on in every node.
    mutating func switchOn(_ bug: KnownBug?) {
        knownBug = bug
        // This bug needs writes that wait in the scheduler, which happens only under load.
        if bug == .overtakesStream { isLoaded = true }
        #if KNOWN_BUGS
        disk.log.knownBug = bug
        #endif
    }

    func replicaSettings(for id: NodeID) -> ReplicaSettings {
        var settings = ReplicaSettings(
            raft: RaftConfiguration(
                id: id,
                electionTicks: electionTicks,
                heartbeatTicks: heartbeatTicks,
                limits: raftLimits
            )
        )
        // Each node proposes a different ledger id, so that the checks would notice a second id in the log.
        let nameHash = id.name.utf8.reduce(UInt64(0)) { $0 &* 31 &+ UInt64($1) }
        settings.raft.proposedLedger = LedgerID(high: 1, low: nameHash)
        if clients.sendsEverything {
            settings.raft.proposedFeatureVersion = FeatureVersion.newest.rawValue
        }
        #if KNOWN_BUGS
        settings.raft.knownBug = knownBug
        #endif
        // Under load the window holds about one command, so that writes wait for each other.
        if isLoaded { (settings.writes.quantumBytes, settings.writes.windowBytesMax) = (96, 192) }
        settings.writes.waitingBytesMax =
            replica.queuedRequestsMax * max(settings.writes.quantumBytes, 512)
        settings.backlogMax = state.backlogMax
        settings.unappliedMax = replica.unappliedMax
        settings.forwardedMax = replica.forwardedMax
        if isLoaded { settings.shortAnswerBytes = 0 }
        settings.readsWaitingMax = replica.readsWaitingMax
        settings.readRoundsMax = replica.readRoundsMax
        settings.leaderWaitNanoseconds = replica.leaderWait
        settings.loadToApplyEntriesMax = replica.loadToApplyEntriesMax
        settings.snapshotChunkBytes = UInt64(snapshots.chunkBytes)
        settings.snapshotBytesPerSecond = snapshots.bytesPerSecond
        settings.snapshotTimeoutNanoseconds = snapshots.timeout
        settings.snapshotRetriesMax = snapshots.retriesMax
        return settings
    }
}
