import JournalFeed
import Ledger
import LedgerDatabase
import LedgerMachine
import Logging
import Raft
import Replica
import SQLiteSupport
import Threads

/// Receives a snapshot from the leader, and installs it in place of this node's state.
final class SnapshotReceiver {
    private unowned let node: NodeLoop
    /// The time of the last activity on an incoming snapshot; nil once any partial file has been deleted.
    private var incomingSeenAt: NodeInstant? = SystemClock.monotonic()
    /// The snapshot install that is in progress, if any.
    var pendingInstall: PendingInstall?

    init(_ node: NodeLoop) { self.node = node }

    /// Starts the snapshot fetch and writes the chunks that the core requested in this turn.
    func performEffects() {
        if let fetch = node.effects.beginFetch { begin(fetch) }
        for (position, chunk) in node.effects.writeChunks { take(chunk, of: position) }
    }

    /// Deletes a partly received snapshot whose transfer has been idle for too long.
    func tick() {
        let now = SystemClock.monotonic()
        let timeout = node.purge.shortening(node.limits.snapshots.incomingIdleMilliseconds)
        if node.core.isFetching || pendingInstall != nil {
            incomingSeenAt = now
        } else if let seen = incomingSeenAt, now.nanoseconds(since: seen) >= timeout * 1_000_000 {
            incomingSeenAt = nil
            node.snapshots.dropIncoming()
        }
    }

    private func begin(_ fetch: SnapshotFetch) {
        node.logger.info(
            "fetching a snapshot",
            metadata: ["peer": "\(fetch.leader)", "snapshot.index": "\(fetch.last.index)"]
        )
        let report = node.callback { $0.snapshotReceiver.fetchProgressed(fetch.last, $1) }
        node.snapshots.begin(fetch, then: report)
    }

    private func take(_ chunk: SnapshotChunk, of position: LogPosition) {
        node.counters.snapshotBytesReceived += UInt64(chunk.bytes.count)
        let report = node.callback { $0.snapshotReceiver.fetchProgressed(position, $1) }
        node.snapshots.take(chunk, of: position, then: report)
    }

    private func fetchProgressed(_ position: LogPosition, _ outcome: IncomingSnapshot.Outcome) {
        guard !node.isStopped else { return }
        switch outcome {
        case .wanted(let offset):
            node.step(.chunkWritten(position, offset: offset))
        case .complete:
            node.step(.fetchCompleted(position))
        case .failed(let reason):
            node.logger.warning(
                "could not fetch a snapshot",
                metadata: ["snapshot.index": "\(position.index)", "error": "\(reason)"]
            )
            node.step(.fetchFailed(position))
        }
    }

    /// Releases the old state if this turn's log write installs a snapshot, before the log writer swaps the files.
    func beginInstallIfDue() {
        for batch in node.effects.persist {
            guard let install = batch.install else { continue }
            pendingInstall = PendingInstall(ticket: batch.ticket, last: install.last)
            node.health.isDamaged = false
            node.writeBack.databaseEpoch += 1
            releaseState()
        }
    }

    /// Drops the ledger state and everything derived from it: the view, cached snapshots and digests.
    func releaseState() {
        do throws(DatabaseError) {
            node.core.machine = LedgerMachine(try SQLiteLedgerState.placeholder())
        } catch {
            return node.stopAfter(ReplicaHalt(error))
        }
        node.writeBack.persistence.reset()
        node.shared.publish(storedCompleteAsOf: nil, isStored: false)
        node.snapshots.remove(node.snapshotSource.cache.removeAll())
        node.writeBack.digests.failAll()
        node.shared.view.removeAll(at: Position(node.core.appliedIndex.rawValue))
        node.reporter.publishStatus()
    }

    /// Resumes work with the state from a newly installed snapshot, once the files have been swapped.
    func snapshotInstalled(_ installed: Handoff<SQLiteLedgerState>, _ last: LogPosition) {
        guard !node.isStopped, let pendingInstall, pendingInstall.last == last,
            let state = installed.take()
        else { return }
        self.pendingInstall = nil
        node.core.finishInstall(LedgerMachine(state))
        // The snapshot file was synced before it was renamed, so its position counts as stored and checkpointed.
        node.health.databaseMonitor.committed(at: SystemClock.monotonic())
        node.writeBack.storedPosition = Position(last.index.rawValue)
        node.writeBack.checkpointedPosition = node.writeBack.storedPosition
        node.counters.snapshotsInstalled += 1
        node.shared.view.removeAll(at: node.writeBack.storedPosition)
        node.view.locations = [:]
        node.shared.changes.reset(to: node.core.machine.state.header)
        node.logger.notice(
            "installed a snapshot",
            metadata: ["snapshot.index": "\(last.index)"]
        )
        node.view.loadDirectories()
        node.storeLinks.loadStoreLinks()
        node.writeBack.reportBacklog()
        if let ticket = pendingInstall.durableTicket { node.step(.storageDone(ticket)) }
        node.scheduleTurn()
    }
}

/// A snapshot install that is in progress.
struct PendingInstall {
    /// The ticket of the log write that performs the install.
    var ticket: Ticket
    /// The position of the snapshot.
    var last: LogPosition
    /// The newest durable log write, which is reported to the core only after the new state has been opened.
    var durableTicket: Ticket?
}
