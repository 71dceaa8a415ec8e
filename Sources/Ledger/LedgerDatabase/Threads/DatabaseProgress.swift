package import Ledger
package import SQLiteSupport
import Threads

/// The progress of the writer and the checkpointer, which any thread may read.
package final class DatabaseProgress: Sendable {
    struct State: Sendable {
        var committed = Position(0)
        var durable = Position(0)
        /// All of the log was in the file then.
        var copied = Position(0)
        /// A checkpoint wants to hold the writer between two transactions.
        var isWriterAwaited = false
        var walPages = 0
        var checkpoints = 0
        var blockedCheckpoints = 0
    }

    let monitor: Monitor<State>
    /// The work of the writer's statements; it is outside the monitor, where every change would wake the checkpointer.
    package let writerWork = WorkCounter()

    /// What a file that was just opened holds is committed; how durable it is, nobody knows yet.
    package init(_ header: DatabaseHeader) {
        monitor = Monitor(State(committed: header.ledger.position))
    }

    /// The position of the last committed write batch: it survives the death of the process.
    package var committed: Position { monitor.current.committed }
    /// The position that survives a loss of power too: the log is needed from behind it.
    package var durable: Position { monitor.current.durable }
    /// Pages in the write-ahead log, as of the last transaction or checkpoint.
    package var walPages: Int { monitor.current.walPages }
    /// Checkpoints that had to wait, because the disk was full or somebody else held the file.
    package var blockedCheckpoints: Int { monitor.current.blockedCheckpoints }
    /// Checkpoints that copied all there was.
    package var checkpoints: Int { monitor.current.checkpoints }
}
