import Ledger
import Logging
import Raft
import RaftLog
import Replica

/// Passes the log's reports to the core, reads entries for the core, and compacts the log.
final class LogDriver {
    private unowned let node: NodeLoop
    var logFailure: LogError?
    /// The last archived index, after which the log is retained as it is for a peer; nil if there is no archive.
    var archivedThrough: LogIndex?
    var compaction = CompactionProgress()

    init(_ node: NodeLoop) { self.node = node }

    func logBecameDurable(_ ticket: Ticket) {
        guard !node.isStopped else { return }
        node.health.isLogFull = false
        // The core must receive the new state before it learns that the snapshot install is durable.
        if let pendingInstall = node.snapshotReceiver.pendingInstall,
            ticket >= pendingInstall.ticket
        {
            node.snapshotReceiver.pendingInstall?.durableTicket = ticket
            return
        }
        node.step(.storageDone(ticket))
    }

    func logFailed(_ ticket: Ticket, _ error: LogError) {
        guard !node.isStopped else { return }
        node.logger.critical("log failed", metadata: ["log.error": "\(error)"])
        logFailure = error
        node.step(.storageFailed(ticket))
    }

    func logWaitsForSpace(_ reason: String) {
        node.health.isLogFull = true
        node.logger.error("log disk full", metadata: ["log.error": "\(reason)"])
    }

    func load(_ request: LoadRequest) {
        node.log.read(
            from: request.from,
            through: request.through,
            bytesMax: request.payloadBytesMax,
            then: node.callback { node, entries in
                let loaded = LoadedEntries(peer: request.peer, from: request.from, entries: entries)
                node.step(.entriesLoaded(loaded))
            },
            orFail: node.callback { $0.stopAfter(ReplicaHalt($1)) }
        )
    }

    func loadToApply(_ range: ClosedRange<LogIndex>) {
        node.log.read(
            from: range.lowerBound,
            through: range.upperBound,
            bytesMax: 8 << 20,
            then: node.callback { $0.step(.entriesToApply($1)) },
            orFail: node.callback { $0.stopAfter(ReplicaHalt($1)) }
        )
    }

    func compactIfDue() {
        let elapsed = SystemClock.monotonic().nanoseconds(since: compaction.triedAt)
        if elapsed >= node.limits.compactionMilliseconds * 1_000_000 { compactLog() }
    }

    /// The last index that neither this node, nor a live peer, nor a snapshot, nor the archive still needs.
    var unneededThrough: LogIndex {
        [node.core.neededByPeers, node.snapshotSource.cache.floor, archivedThrough]
            .compactMap { $0 }
            .reduce(LogIndex(node.writeBack.checkpointedPosition.rawValue), min)
    }

    /// Compacts the entries that neither this node nor a live peer needs, and more if the log exceeds its size limit.
    func compactLog() {
        compaction.triedAt = SystemClock.monotonic()
        let allowed = LogIndex(node.writeBack.checkpointedPosition.rawValue)
        guard !node.isStopped, !node.isStateUnavailable, !compaction.isRunning, allowed > 0 else {
            return
        }
        let plan = LogCompaction(
            wanted: unneededThrough,
            allowed: allowed,
            retainedBytes: node.limits.logBytesRetained,
            bytesMax: node.limits.logBytesMax
        )
        guard plan != compaction.last else { return }
        compaction.last = plan
        compaction.isRunning = true
        node.log.compact(
            plan,
            then: node.callback { node, byteCount in
                node.logDriver.compaction.isRunning = false
                node.logDriver.compaction.logBytes = byteCount
            },
            orFail: node.callback { $0.stopAfter(ReplicaHalt($1)) }
        )
    }
}

/// The state of the most recent log compaction check.
struct CompactionProgress {
    var last: LogCompaction?
    var isRunning = false
    var triedAt = NodeInstant(nanoseconds: 0)
    /// The size of the log's segment files at that check.
    var logBytes = 0
}
