import Ledger
import LedgerDatabase
import NodeInterface
import Raft
import RaftLog
import Replica
import SQLiteSupport
import Threads

/// Streams a snapshot of the database to a backup client, reading the file on a dedicated thread.
///
/// Each chunk is read on demand, within the rate limit. The snapshot file may be deleted while it is being read.
final class BackupSender: BackupRun {
    private struct State {
        var wanted = 0
        var isCancelled = false
    }

    private let state = Monitor(State())
    private let report: @Sendable (BackupEvent) -> Void

    init(_ report: @escaping @Sendable (BackupEvent) -> Void) { self.report = report }

    /// Signals that the client is ready for one more chunk.
    func next() { state.update { $0.wanted += 1 } }

    /// Stops the backup because the client has gone.
    func cancel() { state.update { $0.isCancelled = true } }

    func fail(_ reason: QueryFailure) { report(.failed(reason)) }

    /// Starts sending the snapshot, which must be complete on disk.
    func start(
        _ snapshot: DatabaseFile,
        _ description: SnapshotDescription,
        _ fileSystem: any FileSystem,
        _ limits: SnapshotLimits
    ) {
        PlatformThread(name: "store-backup", priority: .background) { [self] in
            do {
                let file = try fileSystem.open(snapshot.path, create: false)
                let digest = try snapshot.openSnapshotReader().digest { [self] in
                    state.current.isCancelled
                }
                report(
                    .begun(
                        BackupDescription(
                            position: Position(description.last.index.rawValue),
                            digest: digest,
                            byteCount: description.byteCount,
                            checksum: UInt32(truncatingIfNeeded: description.checksum)
                        )
                    )
                )
                try read(file, description, limits)
            } catch let error as DatabaseError where error.code == .cancelled {
                fail(.cancelled)
            } catch {
                fail(.store("\(error)"))
            }
        }
    }

    private func read(
        _ file: any LogFile,
        _ description: SnapshotDescription,
        _ limits: SnapshotLimits
    ) throws {
        let start = ContinuousClock.now
        var offset: UInt64 = 0
        while offset < description.byteCount {
            let seconds = Double(offset) / Double(limits.bytesPerSecond)
            _ = state.wait(timeout: start + .seconds(seconds) - .now) { $0.isCancelled ? () : nil }
            let isCancelled = state.wait { state -> Bool? in
                guard !state.isCancelled, state.wanted > 0 else {
                    return state.isCancelled ? true : nil
                }
                state.wanted -= 1
                return false
            }
            guard !isCancelled else { throw DatabaseError(.cancelled, "the backup was cancelled") }
            let chunk = SnapshotChunk.read(
                file,
                of: description,
                from: offset,
                bytesMax: limits.chunkBytes
            )
            guard let chunk else {
                throw DatabaseError(.io, "\(file.path) can't be read at byte \(offset)")
            }
            offset = chunk.end
            report(.chunk(chunk.bytes, isLast: offset == description.byteCount))
        }
    }
}
