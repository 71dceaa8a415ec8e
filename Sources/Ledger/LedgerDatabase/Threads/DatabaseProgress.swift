package import Ledger
package import SQLiteSupport
import Threads

/// The progress of the writer and the checkpointer, which any thread may read.
package final class DatabaseProgress: Sendable {
    struct State: Sendable {
        var committed = Position(0)
        var durable = Position(0)
        /// The last position at which the whole write-ahead log had been copied into the database file.
        var copied = Position(0)
        /// Whether a checkpoint is waiting to pause the writer between two transactions.
        var isWriterAwaited = false
        /// Whether the writer is in a transaction, or about to begin one.
        var isWriting = false
        /// The writer's ``TransactionWriter/erasures``, and its value when the write-ahead log was last truncated.
        var erasures = (committed: 0, truncated: 0)
        var walPages = 0
        var checkpoints = 0
        var blockedCheckpoints = 0

        var logHoldsErasedText: Bool { erasures.committed > erasures.truncated }
    }

    let monitor: Monitor<State>
    /// Counts the work of the writer's statements, outside the monitor so that updates don't wake the checkpointer.
    package let writerWork = WorkCounter()

    /// Starts with the header's position as committed; nothing counts as durable until the first checkpoint.
    package init(_ header: DatabaseHeader) {
        monitor = Monitor(State(committed: header.ledger.position))
    }

    /// The position of the last committed write batch, which survives a crash of the process.
    package var committed: Position { monitor.current.committed }
    /// The position that also survives a power loss; the Raft log must keep the entries after it.
    package var durable: Position { monitor.current.durable }
    /// The number of pages in the write-ahead log after the last transaction or checkpoint.
    package var walPages: Int { monitor.current.walPages }
    /// Whether the write-ahead log may still hold text that a committed transaction has erased.
    package var logHoldsErasedText: Bool { monitor.current.logHoldsErasedText }
    /// The number of checkpoints that were postponed because the disk was full or the file was locked.
    package var blockedCheckpoints: Int { monitor.current.blockedCheckpoints }
    /// The number of checkpoints that copied the whole write-ahead log.
    package var checkpoints: Int { monitor.current.checkpoints }
}
