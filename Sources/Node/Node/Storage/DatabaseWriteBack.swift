import Ledger
import LedgerDatabase
import LedgerMachine
import Logging
import NIOCore
import Raft
import Replica
import SQLiteSupport

/// Hands applied changes to the database in transactions, and tracks how far the database has come.
final class DatabaseWriteBack {
    private unowned let node: NodeLoop
    var storedPosition: Position
    var checkpointedPosition = Position(0)
    /// Counts the files that were the database; reports of an earlier one count no more.
    var databaseEpoch: UInt64 = 1
    var persistence = PersistenceTracker()
    var digests = BoundaryDigests()
    private var nextSeal = NodeInstant(nanoseconds: 0)
    private var reportedBacklog = 0

    init(_ node: NodeLoop) {
        self.node = node
        storedPosition = Position(node.core.appliedIndex.rawValue)
    }

    /// Closes a transaction after a time or after a number of entries, whichever comes first.
    func sealIfDue() {
        guard !node.isStateAway else { return }
        let entries = node.core.unsealedEntries
        if entries > 0, !node.withCore({ $0.machine.state.isBacklogFull }) {
            let now = SystemClock.monotonic()
            let weight = node.limits.weight(
                entries: entries,
                bytes: node.withCore { $0.machine.state.unsealedBytes }
            )
            if weight >= node.limits.sealEntries || now >= nextSeal {
                nextSeal = now.advanced(
                    byNanoseconds: UInt64(node.limits.sealMilliseconds) * 1_000_000
                )
                node.core.seal()
            }
        }
        writeSealed()
        reportBacklog()
    }

    func writeSealed() {
        for sealed in node.core.takeSealed() {
            let position = Position(sealed.index.rawValue)
            // A transaction is as fresh as the state only if it ends where the state does.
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

    /// Gives the core its one signal of backpressure.
    func reportBacklog() {
        let backlog = backlog
        guard backlog != reportedBacklog else { return }
        reportedBacklog = backlog
        node.core.step(.backlog(backlog), now: SystemClock.monotonic())
        node.scheduleNextTurn()
    }

    /// SQLite has everything up to `position`, in one transaction with the position itself.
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
        node.logger.error("database can't be written now", metadata: ["store.error": "\(error)"])
    }

    /// Everything up to `position` survives a loss of power without the log.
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

    /// Too many want one at once, or it kept the write-ahead log for too long.
    func digestGivenUp(_ position: Position) { digests.giveUp(position) }

    /// Calls with true once the database has a position, with false when it takes too long.
    func whenStored(
        _ position: Position,
        deadline: NIODeadline,
        _ done: @escaping (Bool) -> Void
    ) {
        guard !node.isStopped, !node.isStateAway else { return done(false) }
        guard storedPosition < position else { return done(true) }
        let latest = NIODeadline.now() + .milliseconds(node.limits.storedWaitMilliseconds)
        persistence.wait(for: position, deadline: min(deadline, latest), done)
    }

    /// Applied, and not in the database yet.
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
