import Ledger
import LedgerDatabase
import NodeInterface
import Raft
import RaftLog
import Replica
import SQLiteSupport
import Threads

/// A backup on its way out of a node: a copy of the database, read piece by piece on a thread of its own.
///
/// Each piece is read when it is asked for, and no sooner than the rate allows. The copy may lose its name meanwhile.
final class BackupSender: BackupRun {
    private struct State {
        var wanted = 0
        var isCancelled = false
    }

    private let state = Monitor(State())
    private let report: @Sendable (BackupEvent) -> Void

    init(_ report: @escaping @Sendable (BackupEvent) -> Void) { self.report = report }

    /// Whoever takes the backup is ready for one more piece.
    func next() { state.update { $0.wanted += 1 } }

    /// Nobody takes it any more.
    func cancel() { state.update { $0.isCancelled = true } }

    func fail(_ reason: QueryFailure) { report(.failed(reason)) }

    /// The copy is there.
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
