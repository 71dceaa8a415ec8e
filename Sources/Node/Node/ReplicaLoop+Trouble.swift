import Ledger
import LedgerDatabase
import Logging
import NIOCore
import NIOPosix
import NodeInterface
import Raft

/// Disks that take nothing: who leads hands over, and everybody is told which disk it is.
extension ReplicaLoop {
    /// Why this node can't write for itself, for people; a leader elsewhere may still take what comes here.
    var writeRefusal: String? {
        if isLogFull { return "the log's disk is full (\(peers.directory.log))" }
        let database = peers.directory.database
        if isDamaged { return "the database is damaged, and waits for a copy (\(database))" }
        // A leader with nobody to hand over to goes on for as long as there is room.
        guard let trouble = databaseMonitor.trouble,
            trouble == .full || isApplyPaused || core.raftStatus.role != .leader
        else { return nil }
        switch trouble {
        case .full: return "the database's disk is full (\(database))"
        case .held:
            return "\(databaseMonitor.holders ?? "a process") holds the database (\(database))"
        case .stalled: return "the database's disk takes nothing (\(database))"
        }
    }

    /// Whether a write that comes here now could go nowhere.
    var mustRefuseWrites: Bool {
        guard writeRefusal != nil else { return false }
        let status = core.raftStatus
        return status.leader == nil || status.role == .leader
    }

    /// Looks how the database does, once a tick.
    func watchStore() {
        let now = SystemClock.monotonic()
        let before = databaseMonitor.trouble
        databaseMonitor.note(activityCount: store.activityCount, at: now)
        // What waits for the log says nothing against the database.
        let logged = max(0, unstoredEntries - withCore { $0.entriesAheadOfLog })
        let unstored = unstoredWeight * logged / max(unstoredEntries, 1)
        databaseMonitor.look(unstored: unstored, of: limits.unstoredEntriesMax, at: now)
        if databaseMonitor.trouble != before { noteStoreTrouble() }
        let isBlocked = isLogFull || databaseMonitor.trouble != nil
        if isBlocked != isDiskBlocked {
            isDiskBlocked = isBlocked
            step(.diskBlocked(isBlocked))
        }
        if databaseMonitor.shouldFindHolders(at: now) { findHolders() }
    }

    private func noteStoreTrouble() {
        guard let trouble = databaseMonitor.trouble else {
            logger.notice("database takes changes again")
            return
        }
        logger.error(
            "database takes no changes",
            metadata: [
                "store.trouble": "\(trouble)", "store.path": "\(peers.directory.database)",
                "store.holders": "\(databaseMonitor.holders ?? "unknown")",
            ]
        )
    }

    /// The file may be on the very disk that doesn't answer, so this is not for the loop.
    private func findHolders() {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        let database = peers.directory.database
        NIOThreadPool.singleton.submit { [eventLoop] state in
            guard case .active = state else { return }
            let holders = FileHolders.describe(database: database)
            eventLoop.execute { bound.value.databaseMonitor.heldBy(holders) }
        }
    }

    /// Applied, and not in the database yet.
    private var unstoredEntries: Int {
        guard !isDamaged else { return 0 }
        let applied = core.appliedIndex.rawValue
        return Int(clamping: applied - min(storedPosition.rawValue, applied))
    }

    var unstoredWeight: Int {
        guard case let entries = unstoredEntries, entries > 0 else { return 0 }
        let bytes = withCore { $0.state.backlog.bytes + $0.state.unsealedBytes }
        return limits.weight(entries: entries, bytes: bytes)
    }

    func troubleSamples() -> [NodeMetrics.Sample] {
        let waited = Double(databaseMonitor.waited(at: SystemClock.monotonic())) / 1e9
        let database = DatabaseMonitor.StallReason.allCases.map { trouble in
            (disk: "database", cause: trouble.rawValue, isSo: databaseMonitor.trouble == trouble)
        }
        let damage = (disk: "database", cause: "damaged", isSo: isDamaged)
        let troubles = [(disk: "log", cause: "full", isSo: isLogFull), damage] + database
        return troubles.map { disk, cause, isSo in
            NodeMetrics.Sample(
                "estoque_disk_trouble",
                .gauge,
                isSo ? 1 : 0,
                help:
                    "1 while a disk takes nothing: full, held by another process, stalled, or damaged.",
                labels: [(name: "disk", value: disk), (name: "cause", value: cause)]
            )
        } + [
            NodeMetrics.Sample(
                "estoque_store_waiting_seconds",
                .gauge,
                waited,
                help: "How long applied changes have waited while the database took none."
            ),
            NodeMetrics.Sample(
                "estoque_raft_handovers_total",
                .counter,
                Double(counters.handovers),
                help: "Times this node gave leadership away because it couldn't apply or write."
            ),
        ]
    }
}
