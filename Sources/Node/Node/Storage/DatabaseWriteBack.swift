import Ledger
import LedgerDatabase
import LedgerMachine
import Logging
import NIOCore
import Raft
import Replica
import SQLiteSupport

/// Writes applied changes to the database in batched transactions, and tracks the stored position.
final class DatabaseWriteBack {
    /// How many times sooner a transaction is closed while a query waits for it, as a till's return does.
    private static let awaitedSpeedUp: UInt64 = 8

    private unowned let node: NodeLoop
    var storedPosition: Position
    var checkpointedPosition = Position(0)
    /// A counter that increases when a snapshot replaces the database, so that reports about the old file are ignored.
    var databaseEpoch: UInt64 = 1
    var persistence = PersistenceTracker()
    var digests = BoundaryDigests()
    private var lastSeal: NodeInstant?
    private var reportedBacklog = 0

    init(_ node: NodeLoop) {
        self.node = node
        storedPosition = Position(node.core.appliedIndex.rawValue)
    }

    /// Closes the current transaction after a time or a number of entries, whichever comes first.
    func sealIfDue() {
        guard !node.isStateUnavailable else { return }
        let entries = node.core.unsealedEntries
        if entries > 0, !node.withCore({ $0.machine.state.isBacklogFull }) {
            let now = SystemClock.monotonic()
            let weight = node.limits.weight(
                entries: entries,
                bytes: node.withCore { $0.machine.state.unsealedBytes }
            )
            let interval = UInt64(node.limits.sealMilliseconds) * 1_000_000
            let wait = persistence.isUnsealedAwaited ? interval / Self.awaitedSpeedUp : interval
            if weight >= node.limits.sealEntries
                || lastSeal.map({ now.nanoseconds(since: $0) >= wait }) ?? true
            {
                lastSeal = now
                node.core.seal()
            }
        }
        writeSealed()
        reportBacklog()
    }

    func writeSealed() {
        for sealed in node.core.takeSealed() {
            let position = Position(sealed.index.rawValue)
            // A transaction inherits the state's staleness proof only if it ends at the applied position.
            var completeAsOf = [persistence.lastSealed, sealed.completeAsOf].compactMap { $0 }.max()
            if sealed.index == node.core.appliedIndex {
                completeAsOf =
                    node.core.isSoleAuthority ? SystemClock.monotonic() : node.core.completeAsOf
            }
            persistence.sealed(at: position, completeAsOf: completeAsOf)
            if sealed.isBoundary { digests.begin(position) }
            node.database.write(sealed.transaction, boundary: sealed.isBoundary ? position : nil)
        }
        digests.pass(Position(node.withCore { $0.takenThrough }.rawValue))
    }

    /// Reports the size of the database's backlog to the core, as its only backpressure signal.
    func reportBacklog() {
        let backlog = backlog
        guard backlog != reportedBacklog else { return }
        reportedBacklog = backlog
        node.core.step(.backlog(backlog), now: SystemClock.monotonic())
        node.scheduleNextTurn()
    }

    /// Records that SQLite has committed everything through `position`, atomically with the position itself.
    func stored(_ generation: UInt64, through position: Position, epoch: UInt64) {
        guard !node.isStopped, !node.health.isDamaged, epoch == databaseEpoch else { return }
        node.health.databaseMonitor.committed(at: SystemClock.monotonic())
        storedPosition = max(storedPosition, position)
        node.core.machine.state.committed(through: generation)
        noteStored()
        reportBacklog()
    }

    private func noteStored() {
        persistence.stored(through: storedPosition)
        node.shared.publish(
            storedCompleteAsOf: persistence.completeAsOf,
            isStored: storedPosition.rawValue == node.core.appliedIndex.rawValue
        )
    }

    func databaseStalled(_ error: DatabaseError, epoch: UInt64) {
        guard epoch == databaseEpoch else { return }
        node.health.databaseMonitor.failed(error)
        node.logger.error(
            "database can't be written at the moment",
            metadata: ["store.error": "\(error)"]
        )
    }

    /// Records that everything through `position` is checkpointed, and so survives a power loss without the log.
    func checkpointed(through position: Position, epoch: UInt64) {
        guard !node.isStopped, epoch == databaseEpoch else { return }
        checkpointedPosition = max(checkpointedPosition, position)
        node.logDriver.compactLog()
    }

    func databaseFailed(_ error: DatabaseError, epoch: UInt64) {
        guard epoch == databaseEpoch else { return }
        node.health.stateFailed(error)
    }

    func digested(_ digest: LedgerDigest) {
        digests.add(digest, keeping: node.limits.digestsRetained)
    }

    /// Records that a digest was abandoned, because another was still running or it blocked the WAL for too long.
    func digestGivenUp(_ position: Position) { digests.giveUp(position) }

    /// Calls `done` with true once the database has stored `position`, or with false on a timeout.
    func whenStored(
        _ position: Position,
        deadline: NIODeadline,
        _ done: @escaping (Bool) -> Void
    ) {
        guard !node.isStopped, !node.isStateUnavailable else { return done(false) }
        guard storedPosition < position else { return done(true) }
        let latest = NIODeadline.now() + .milliseconds(node.limits.storedWaitMilliseconds)
        persistence.wait(for: position, deadline: min(deadline, latest), done)
    }

    /// The number of entries that are applied but not yet stored in the database.
    var backlogEntries: Int {
        guard !node.health.isDamaged else { return 0 }
        let applied = node.core.appliedIndex.rawValue
        return Int(clamping: applied - min(storedPosition.rawValue, applied))
    }

    var backlog: Int {
        guard case let entries = backlogEntries, entries > 0 else { return 0 }
        let bytes = node.withCore {
            $0.machine.state.backlog.bytes + $0.machine.state.unsealedBytes
        }
        return node.limits.weight(entries: entries, bytes: bytes)
    }
}
