import Ledger
import LedgerDatabase
import LedgerMachine
import Logging
import NIOCore
import Raft
import Replica
import SQLiteSupport

/// Removes erased recipients from the node's files outside the database: the log, and snapshots.
///
/// The log has the entries that confirmed the erased orders, so all of it must go up to the erasure. The position of
/// the last erasure is part of the replicated state, so a purge resumes after a restart or a snapshot install.
final class ErasurePurge {
    private unowned let node: NodeLoop
    /// The position of the newest erasure that this node has applied.
    private var erased = Position(0)
    /// The position of the newest erasure that is known to be complete in this node's files.
    private var purged = Position(0)
    /// The purge in progress, whose goal stays fixed so that later erasures can't postpone it.
    private var current: (through: Position, begin: NIODeadline)?
    private var nextCheck = NIODeadline.distantPast

    init(_ node: NodeLoop) { self.node = node }

    /// Whether a file of this node may still contain an erased recipient.
    var isPending: Bool { purged < erased }

    /// Shortens the time for which an unused snapshot is retained, in milliseconds, while a purge is pending.
    func shortening(_ timeout: UInt64) -> UInt64 {
        isPending ? min(timeout, node.limits.purgeDelayMilliseconds) : timeout
    }

    /// Makes the next tick check the state, so that the metric doesn't claim that a new erasure is complete.
    func noteErasure() { nextCheck = .distantPast }

    func tick() {
        let now = NIODeadline.now()
        guard now >= nextCheck, !node.isStateUnavailable, !node.isStopped else { return }
        nextCheck = now + .milliseconds(Int64(node.limits.compactionMilliseconds))
        do throws(DatabaseError) {
            erased = try node.core.machine.state.lastErasure() ?? Position(0)
        } catch {
            return node.health.stateFailed(error)
        }
        guard isPending else { return }
        let begin = now + .milliseconds(Int64(node.limits.purgeDelayMilliseconds))
        var purge = current ?? (erased, begin)
        if now < purge.begin { purge.through = erased }
        current = purge
        // While the writer waits for disk space, further commands would only pile up.
        guard now >= purge.begin, !node.health.isLogFull else { return }
        node.log.purge(
            through: LogIndex(purge.through.rawValue),
            limit: node.logDriver.unneededThrough
        )
    }

    /// Ends the purge if, besides the log, no snapshot and no unmoved row of an earlier release can have the text.
    func logPurged(through index: LogIndex) {
        guard !node.isStopped, current?.through.rawValue == index.rawValue else { return }
        let report = node.callback {
            $0.purge.finish(through: Position(index.rawValue), isMoving: $1)
        }
        _ = node.database.queryReaders.run { reader in
            if let isMoving = try? reader.get().isMovingRecipients() { report(isMoving) }
        }
    }

    private func finish(through position: Position, isMoving: Bool) {
        guard !node.isStopped, current?.through == position, !isMoving,
            node.snapshotSource.cache.floor.map({ $0.rawValue >= position.rawValue }) ?? true
        else { return }
        (purged, current) = (position, nil)
        node.logger.info(
            "erased recipients have left this node's files",
            metadata: ["position": "\(position)"]
        )
    }
}
