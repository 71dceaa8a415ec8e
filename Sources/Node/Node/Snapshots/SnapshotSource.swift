import Ledger
import Logging
import NIOCore
import NodeInterface
import Raft
import Replica

/// Takes snapshots of the database, and serves them to peers and to backups.
final class SnapshotSource {
    private unowned let node: NodeLoop
    var cache = SnapshotCache()
    /// The progress of the snapshot transfer to each peer that recently requested a chunk.
    var transfers: [NodeID: SnapshotTransferProgress] = [:]
    /// The backup that is waiting for its snapshot to be built.
    private var backup: PendingBackup?
    private weak var lastBackup: BackupSender?

    init(_ node: NodeLoop) { self.node = node }

    /// Takes the snapshots and reads the chunks that the core requested in this turn.
    func performEffects() {
        for peer in node.effects.takeSnapshots { takeSnapshot(for: peer) }
        for chunk in node.effects.readChunks { read(chunk) }
    }

    func tick() {
        var limits = node.limits.snapshots
        limits.snapshotIdleMilliseconds = node.purge.shortening(limits.snapshotIdleMilliseconds)
        node.snapshots.remove(cache.expire(now: SystemClock.monotonic(), limits))
        // The core must not give up on a peer while its snapshot is being taken.
        for peer in cache.inProgress?.peers ?? [] { node.step(.snapshotBeingTaken(peer: peer)) }
    }

    private func takeSnapshot(for peer: NodeID) {
        let now = SystemClock.monotonic()
        let base = node.core.oldestUsefulSnapshot(for: peer)
        guard node.writeBack.storedPosition.rawValue >= base.rawValue else { return }
        if let snapshot = cache.offer(after: base, now: now, node.limits.snapshots) {
            offer(snapshot, to: [peer])
            return
        }
        // After a recent failure, do nothing and spare the disk; the core will request the snapshot again.
        guard !cache.join(peer), cache.mayBegin(now: now, node.limits.snapshots) else { return }
        _ = beginSnapshot(for: peer)
    }

    /// Starts building a snapshot for a peer (nil for a backup), or returns false if the database is unavailable.
    private func beginSnapshot(for peer: NodeID?) -> Bool {
        guard !node.health.isDamaged else { return false }
        let path = cache.begin(
            for: peer,
            floor: LogIndex(node.writeBack.storedPosition.rawValue),
            in: node.snapshots.copies
        )
        let report = node.callback { $0.snapshotSource.snapshotEnded(path, $1) }
        let hasBegun = node.database.buildSnapshot(to: path) {
            [snapshots = node.snapshots] result in
            report(Result { try snapshots.describe(path, try result.get()) })
        }
        if !hasBegun { _ = cache.fail(now: SystemClock.monotonic()) }
        return hasBegun
    }

    private func snapshotEnded(
        _ path: String,
        _ result: Result<(SnapshotDescription, LoggedConfiguration), any Error>
    ) {
        guard !node.isStopped else { return }
        let now = SystemClock.monotonic()
        switch result {
        case .success(let (description, configuration)):
            let snapshot = SnapshotCache.Snapshot(
                description: description,
                configuration: configuration,
                path: path,
                takenAt: now,
                usedAt: now
            )
            node.counters.snapshotsTaken += 1
            node.counters.snapshotBytesCopied += description.byteCount
            node.logger.info(
                "took a snapshot",
                metadata: [
                    "snapshot.index": "\(description.last.index)",
                    "snapshot.bytes": "\(description.byteCount)",
                ]
            )
            offer(snapshot, to: cache.end(snapshot))
            backupSnapshotEnded(.success(snapshot))
        case .failure(let error):
            node.counters.snapshotsFailed += 1
            node.logger.warning(
                "could not take a snapshot",
                metadata: ["error": "\(error)"]
            )
            _ = cache.fail(now: now)
            backupSnapshotEnded(.failure(error))
        }
    }

    private func offer(_ snapshot: SnapshotCache.Snapshot, to peers: [NodeID]) {
        for peer in peers {
            node.step(.snapshotTaken(peer: peer, snapshot.description.last, snapshot.configuration))
        }
    }

    private func read(_ chunk: ChunkRead) {
        let (peer, position) = (chunk.peer, chunk.position)
        let now = SystemClock.monotonic()
        guard let snapshot = cache.use(at: position, now: now) else {
            node.step(.chunkRead(peer: peer, position, nil))
            return
        }
        transfers[peer] = SnapshotTransferProgress(
            sentBytes: chunk.offset,
            bytes: snapshot.description.byteCount
        )
        node.snapshots.read(
            snapshot.path,
            of: snapshot.description,
            from: chunk.offset,
            bytesMax: chunk.bytesMax,
            then: node.callback { node, chunk in
                guard !node.isStopped else { return }
                node.counters.snapshotBytesSent += UInt64(chunk?.bytes.count ?? 0)
                node.step(.chunkRead(peer: peer, position, chunk))
            }
        )
    }

    /// Starts a backup from a snapshot that satisfies `consistency`; only one backup may run at a time.
    func backUp(_ run: BackupSender, _ consistency: Consistency, deadline: NIODeadline) {
        guard lastBackup == nil else { return run.fail(.read(.overloaded)) }
        lastBackup = run
        node.reads.whenReadable(consistency, deadline: deadline) { [unowned self] failure in
            if let failure { return run.fail(.read(failure)) }
            let position = Position(node.core.appliedIndex.rawValue)
            node.writeBack.whenStored(position, deadline: deadline) { [unowned self] isStored in
                guard isStored else { return run.fail(.read(.sessionAhead(applied: position))) }
                backup = PendingBackup(run: run)
                snapshotForBackup()
            }
        }
    }

    /// Starts building the waiting backup's snapshot, unless another snapshot is still being built.
    private func snapshotForBackup() {
        guard let run = backup?.run, cache.inProgress == nil else { return }
        backup?.isBegun = true
        guard !beginSnapshot(for: nil) else { return }
        backup = nil
        run.fail(.read(.notReady))
    }

    /// Handles the end of a snapshot build: starts or fails its backup, or starts the build for a waiting backup.
    private func backupSnapshotEnded(_ result: Result<SnapshotCache.Snapshot, any Error>) {
        guard let backup, backup.isBegun else { return snapshotForBackup() }
        self.backup = nil
        switch result {
        case .success(let snapshot): node.snapshots.start(backup.run, snapshot)
        case .failure(let error): backup.run.fail(.store("\(error)"))
        }
    }
}

/// A backup that is waiting for its snapshot to be built.
struct PendingBackup {
    var run: BackupSender
    /// Whether the snapshot being built is this backup's own; one that started earlier could lack required entries.
    var isBegun = false
}
