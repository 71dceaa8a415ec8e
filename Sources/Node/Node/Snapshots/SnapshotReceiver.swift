import JournalFeed
import Ledger
import LedgerDatabase
import LedgerMachine
import Logging
import Raft
import Replica
import SQLiteSupport
import Threads

/// Receives a snapshot from the leader, and puts it in the place of this node's state.
final class SnapshotReceiver {
    private unowned let node: NodeLoop
    /// When something of an incoming state was last seen here; nil once nothing of one is left.
    private var incomingSeenAt: NodeInstant? = SystemClock.monotonic()
    /// The exchange of the state that is under way, and what waits for its end.
    var pendingInstall: PendingInstall?

    init(_ node: NodeLoop) { self.node = node }

    /// Does what the core has requested in this turn.
    func performEffects() {
        if let fetch = node.effects.beginFetch { begin(fetch) }
        for (position, chunk) in node.effects.writeChunks { take(chunk, of: position) }
    }

    /// Deletes a partial snapshot that nobody has continued for a while.
    func tick() {
        let now = SystemClock.monotonic()
        if node.core.isFetching || pendingInstall != nil {
            incomingSeenAt = now
        } else if let seen = incomingSeenAt,
            now.nanoseconds(since: seen) >= node.limits.snapshots.incomingIdleMilliseconds
                * 1_000_000
        {
            incomingSeenAt = nil
            node.snapshots.dropIncoming()
        }
    }

    private func begin(_ fetch: SnapshotFetch) {
        node.logger.info(
            "fetching a copy of the state",
            metadata: ["peer": "\(fetch.leader)", "snapshot.index": "\(fetch.last.index)"]
        )
        let report = node.callback { $0.snapshotReceiver.fetchWent(fetch.last, $1) }
        node.snapshots.begin(fetch, then: report)
    }

    private func take(_ chunk: SnapshotChunk, of position: LogPosition) {
        node.counters.snapshotBytesReceived += UInt64(chunk.bytes.count)
        let report = node.callback { $0.snapshotReceiver.fetchWent(position, $1) }
        node.snapshots.take(chunk, of: position, then: report)
    }

    private func fetchWent(_ position: LogPosition, _ outcome: IncomingSnapshot.Outcome) {
        guard !node.isStopped else { return }
        switch outcome {
        case .wanted(let offset):
            node.step(.chunkWritten(position, offset: offset))
        case .complete:
            node.step(.fetchCompleted(position))
        case .failed(let reason):
            node.logger.warning(
                "could not fetch a copy of the state",
                metadata: ["snapshot.index": "\(position.index)", "error": "\(reason)"]
            )
            node.step(.fetchFailed(position))
        }
    }

    /// The log's writer is about to exchange the files: the old state is let go before.
    func beginInstallIfDue() {
        for batch in node.effects.persist {
            guard let install = batch.install else { continue }
            pendingInstall = PendingInstall(ticket: batch.ticket, last: install.last)
            node.health.isDamaged = false
            node.writeBack.databaseEpoch += 1
            releaseState()
        }
    }

    /// Lets go of the state, and of all that shows it.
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

    /// The files are exchanged, and this is the state in them.
    func snapshotInstalled(_ installed: Handoff<SQLiteLedgerState>, _ last: LogPosition) {
        guard !node.isStopped, let pendingInstall, pendingInstall.last == last,
            let state = installed.take()
        else { return }
        self.pendingInstall = nil
        node.core.finishInstall(LedgerMachine(state))
        // The file that was renamed had been made durable before.
        node.health.databaseMonitor.committed(at: SystemClock.monotonic())
        node.writeBack.storedPosition = Position(last.index.rawValue)
        node.writeBack.checkpointedPosition = node.writeBack.storedPosition
        node.counters.snapshotsInstalled += 1
        node.shared.view.removeAll(at: node.writeBack.storedPosition)
        node.view.locations = [:]
        node.shared.changes.reset(to: node.core.machine.state.header)
        node.logger.notice(
            "installed a copy of the state",
            metadata: ["snapshot.index": "\(last.index)"]
        )
        node.view.loadAccess()
        node.storeLinks.loadStoreLinks()
        node.writeBack.reportBacklog()
        if let ticket = pendingInstall.durableTicket { node.step(.storageDone(ticket)) }
        node.scheduleTurn()
    }
}

/// The exchange of the state that is under way.
struct PendingInstall {
    /// The write that it is part of.
    var ticket: Ticket
    /// The position of the new state.
    var last: LogPosition
    /// The newest write that is durable, told to the core only once the new state is there.
    var durableTicket: Ticket?
}
