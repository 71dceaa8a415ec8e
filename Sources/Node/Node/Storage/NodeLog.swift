import NIOPosix
import Raft
import RaftLog

/// The event loop's handle on the Raft log, which writes on one thread and reads on another.
final class NodeLog: Sendable {
    private let writer: LogWriter
    private let readers: NIOThreadPool

    init(
        _ store: sending LogStorage,
        exchange: any SnapshotInstallHook,
        reports: DiskReports
    ) {
        writer = LogWriter(store, installHook: exchange) { reports.log($0) }
        readers = NIOThreadPool(numberOfThreads: 1)
        readers.start()
    }

    func append(_ batches: [PersistBatch]) { writer.submit(batches) }

    /// Reads entries up to `bytesMax`, and calls back on another thread.
    ///
    /// If the entries have been compacted, the result is empty rather than an error.
    func read(
        from first: LogIndex,
        through last: LogIndex,
        bytesMax: Int,
        then done: @escaping @Sendable ([Entry]) -> Void,
        orFail fail: @escaping @Sendable (LogError) -> Void
    ) {
        readers.submit { [reader = writer.reader] state in
            guard case .active = state else { return }
            do throws(LogError) {
                done(try reader.entries(from: first, through: last, payloadBytesMax: bytesMax))
            } catch {
                if case .compacted = error {
                    done([])
                } else {
                    fail(error)
                }
            }
        }
    }

    /// Queues a compaction after the pending writes, and passes the log's size before compaction to `done`.
    func compact(
        _ compaction: LogCompaction,
        then done: @escaping @Sendable (_ byteCount: Int) -> Void,
        orFail fail: @escaping @Sendable (LogError) -> Void
    ) {
        readers.submit { [writer] state in
            guard case .active = state else { return }
            do throws(LogError) {
                let extents = try writer.reader.extents()
                if let index = compaction.index(for: extents) { writer.compact(through: index) }
                done(extents.reduce(0) { $0 + $1.byteCount })
            } catch {
                fail(error)
            }
        }
    }

    /// Queues the next step towards removing the entries up to `last` from every file of the log.
    func purge(through last: LogIndex, limit: LogIndex) {
        writer.purge(through: last, limit: limit)
    }

    /// Runs a short file operation on the reader thread, which completes it before the log releases its directory lock.
    func runOnReader(_ work: @escaping @Sendable () -> Void) {
        readers.submit { if case .active = $0 { work() } }
    }

    var firstIndex: LogIndex { writer.reader.firstIndex }

    var metrics: LogMetrics { writer.metrics }

    /// Writes the queued batches, closes the log, and calls `done` on another thread.
    func close(_ done: @escaping @Sendable () -> Void) {
        readers.submit { [writer, readers] _ in
            writer.close()
            readers.shutdownGracefully { _ in done() }
        }
    }
}
