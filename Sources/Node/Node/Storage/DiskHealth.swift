import Logging
import NIOPosix
import NodeInterface
import Raft
import Replica
import SQLiteSupport

/// Detects blocked disks and a damaged database, so that a leader can hand over and errors can name the cause.
final class DiskHealth {
    private unowned let node: NodeLoop
    /// Whether the log's disk is full, in which case writes in flight wait while reads continue.
    var isLogFull = false
    /// Whether the database is damaged, which stays true until a snapshot replaces it.
    var isDamaged = false
    var databaseMonitor: DatabaseMonitor
    /// The last value reported to the core of whether either disk is blocked.
    private var isDiskBlocked = false

    init(_ node: NodeLoop) {
        self.node = node
        databaseMonitor = DatabaseMonitor(
            timeoutMilliseconds: node.limits.databaseStallMilliseconds
        )
    }

    /// A readable reason why this node can't write to its own disks; it may still forward writes to a leader.
    var writeRefusal: String? {
        if isLogFull { return "the log's disk is full (\(node.peers.directory.log))" }
        let database = node.peers.directory.database
        if isDamaged {
            return "the database is damaged, and the node is waiting for a snapshot (\(database))"
        }
        // A leader that hasn't been able to hand over keeps accepting writes until the backlog is full.
        guard let trouble = databaseMonitor.trouble,
            trouble == .full || node.core.isApplyPaused || node.core.raftStatus.role != .leader
        else { return nil }
        switch trouble {
        case .full: return "the database's disk is full (\(database))"
        case .held:
            return "\(databaseMonitor.holders ?? "a process") holds the database (\(database))"
        case .stalled: return "the database's disk is not accepting writes (\(database))"
        }
    }

    /// Whether new writes must be refused, because this node can't write and has no other leader to forward them to.
    var mustRefuseWrites: Bool {
        guard writeRefusal != nil else { return false }
        let status = node.core.raftStatus
        return status.leader == nil || status.role == .leader
    }

    /// Checks at each tick whether the database has stalled, and reports blocked disks to the core.
    func checkDatabase() {
        let now = SystemClock.monotonic()
        let before = databaseMonitor.trouble
        databaseMonitor.note(activityCount: node.database.activityCount, at: now)
        // Entries that are waiting for the log to sync don't count against the database.
        let logged = max(0, node.writeBack.backlogEntries - node.withCore { $0.entriesAheadOfLog })
        let backlog =
            node.writeBack.backlog * logged / max(node.writeBack.backlogEntries, 1)
        databaseMonitor.check(backlog: backlog, of: node.limits.backlogMax, at: now)
        if databaseMonitor.trouble != before { noteStall() }
        let isBlocked = isLogFull || databaseMonitor.trouble != nil
        if isBlocked != isDiskBlocked {
            isDiskBlocked = isBlocked
            node.step(.diskBlocked(isBlocked))
        }
        if databaseMonitor.shouldFindHolders(at: now) { findHolders() }
    }

    private func noteStall() {
        guard let trouble = databaseMonitor.trouble else {
            node.logger.notice("database accepts writes again")
            return
        }
        node.logger.error(
            "database is not accepting writes",
            metadata: [
                "store.trouble": "\(trouble)", "store.path": "\(node.peers.directory.database)",
                "store.holders": "\(databaseMonitor.holders ?? "unknown")",
            ]
        )
    }

    /// Finds the processes that lock the database, off the event loop because the disk may be hanging.
    private func findHolders() {
        let report = node.callback { $0.health.databaseMonitor.heldBy($1) }
        let database = node.peers.directory.database
        NIOThreadPool.singleton.submit { state in
            guard case .active = state else { return }
            report(FileHolders.describe(database: database))
        }
    }

    /// Handles a database error: requests a snapshot if the database is damaged, and halts otherwise.
    func stateFailed(_ error: DatabaseError) {
        guard !node.isStopped, !isDamaged else { return }
        guard error.isDamage else { return node.stopAfter(ReplicaHalt(error)) }
        node.step(.stateDamaged((node.database.damage ?? error).message))
        // The core halts if no peer could send a snapshot; stop here, before any more damaged data is read.
        if let halt = node.core.halted { return node.stopAfter(halt) }
        noteDamage()
    }

    /// Drops the state once the core reports damage, which the core may also have found by itself.
    func noteDamage() {
        guard let damage = node.core.damage, !isDamaged else { return }
        isDamaged = true
        node.counters.damages += 1
        node.logger.error(
            "database is damaged; requesting a snapshot from a healthy node",
            metadata: ["store.error": "\(node.database.damage?.message ?? damage)"]
        )
        node.snapshotReceiver.releaseState()
        node.reads.failReaders()
    }

    var samples: [NodeMetrics.Sample] {
        let waited = Double(databaseMonitor.waited(at: SystemClock.monotonic())) / 1e9
        let database = DatabaseMonitor.StallReason.allCases.map { trouble in
            (disk: "database", cause: trouble.rawValue, isSo: databaseMonitor.trouble == trouble)
        }
        let damage = (disk: "database", cause: "damaged", isSo: isDamaged)
        let troubles = [(disk: "log", cause: "full", isSo: isLogFull), damage] + database
        let flags: [NodeMetrics.Sample] = troubles.map { disk, cause, isSo in
            .gauge("estoque_disk_trouble", isSo, labels: [("disk", disk), ("cause", cause)])
                .help(
                    "1 while a disk accepts no writes: full, held by another process, stalled, or damaged."
                )
        }
        return flags + [
            .gauge("estoque_store_waiting_seconds", waited)
                .help("How long applied changes have been waiting without any database commit."),
            .counter("estoque_raft_handovers_total", node.counters.handovers)
                .help("Times this node handed over leadership because it couldn't apply or write."),
            .counter("estoque_store_damages_total", node.counters.damages)
                .help("Times the database was found damaged."),
            .counter("estoque_store_patrols_total", node.counters.scrubs)
                .help("Completed scrubs that read every database page and found no damage."),
        ]
    }
}
