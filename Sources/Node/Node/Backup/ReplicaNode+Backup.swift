package import LedgerDatabase
package import NIOCore
package import NodeInterface
package import Raft
import Replica

extension ReplicaNode {
    package func backup(
        _ consistency: Consistency,
        deadline: NIODeadline,
        report: @escaping @Sendable (BackupEvent) -> Void
    ) -> any BackupRun {
        let run = BackupSender(report)
        onLoop { loop in loop.snapshotSource.backUp(run, consistency, deadline: deadline) }
        return run
    }

    package func readVolume(
        _ volume: Volume,
        at offset: Int,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<[UInt8]?, QueryFailure>) -> Void
    ) {
        onReader(
            deadline,
            then: { [archive = database.volumeArchive] _ in
                let chunk = archive.chunk(of: volume, at: offset, count: VolumeFrame.chunkBytes)
                completion(.success(chunk))
            },
            orFail: { completion(.failure($0)) }
        )
    }

    /// Allows the log to be compacted through an index, because the archive has those entries.
    package func noteArchived(through index: LogIndex) {
        onLoop { $0.logDriver.archivedThrough = index }
    }

    /// Returns the next committed entries after `archived`, and allows the log to be compacted through `archived`.
    ///
    /// If the entry after `archived` has been compacted already, the result starts at the log's first entry.
    package func entriesToArchive(after archived: LogIndex) async throws -> [Entry] {
        try await withCheckedThrowingContinuation { continuation in
            onLoop { loop in
                loop.logDriver.archivedThrough = archived
                let first = max(archived.next, loop.log.firstIndex)
                // Beyond the durable index, the log files may still hold entries that a leader has truncated.
                let last = min(loop.core.raftStatus.commitIndex, loop.core.raftStatus.durableIndex)
                guard !loop.isStopped, loop.snapshotReceiver.pendingInstall == nil, first <= last
                else {
                    return continuation.resume(returning: [])
                }
                loop.log.read(
                    from: first,
                    through: last,
                    bytesMax: 8 << 20,
                    then: { continuation.resume(returning: $0) },
                    orFail: { continuation.resume(throwing: $0) }
                )
            }
        }
    }
}
