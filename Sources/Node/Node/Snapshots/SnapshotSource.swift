import Ledger
import LedgerMachine
import Logging
import NIOCore
import NodeInterface
import Raft
import Replica

/// Takes snapshots of the database, and serves them to peers and to backups.
final class SnapshotSource {
    private unowned let node: NodeLoop
    var shelf = SnapshotCache()
    /// What has been sent of copies, to peers that lately asked for a piece.
    var statesOnTheirWay: [NodeID: SnapshotTransferProgress] = [:]
    /// A backup that waits for its copy of the state, and the last one as long as it lasts.
    private var backup: PendingBackup?
    private weak var lastBackup: BackupSender?

    init(_ node: NodeLoop) { self.node = node }

    /// Does what the core has requested in this turn.
    func performEffects() {
        for peer in node.effects.takeSnapshots { takeSnapshot(for: peer) }
        for chunk in node.effects.readChunks { read(chunk) }
    }

    func tick() {
        node.snapshots.remove(shelf.expire(now: SystemClock.monotonic(), node.limits.snapshots))
        // The core must not give up on a peer while its snapshot is being taken.
        for peer in shelf.inProgress?.peers ?? [] { node.step(.snapshotBeingTaken(peer: peer)) }
    }

    private func takeSnapshot(for peer: NodeID) {
        let now = SystemClock.monotonic()
        let base = node.core.oldestCopy(for: peer)
        guard node.writeBack.storedPosition.rawValue >= base.rawValue else { return }
        if let copy = shelf.offer(after: base, now: now, node.limits.snapshots) {
            offer(copy, to: [peer])
            return
        }
        // The core asks again; meanwhile the disk has a rest.
        guard !shelf.join(peer), shelf.mayBegin(now: now, node.limits.snapshots) else { return }
        _ = beginCopy(for: peer)
    }

    /// Begins a copy for a peer, or for a backup; false when there is nothing to be copied now.
    private func beginCopy(for peer: NodeID?) -> Bool {
        guard !node.health.isDamaged else { return false }
        let path = shelf.begin(
            for: peer,
            floor: LogIndex(node.writeBack.storedPosition.rawValue),
            in: node.snapshots.copies
        )
        let bound = NIOLoopBound(node, eventLoop: node.eventLoop)
        let hasBegun = node.store.copy(to: path) {
            [snapshots = node.snapshots, eventLoop = node.eventLoop] result in
            let described = Result {
                try snapshots.describe(path, try result.get())
            }
            eventLoop.execute { bound.value.snapshotSource.copyEnded(path, described) }
        }
        if !hasBegun { _ = shelf.fail(now: SystemClock.monotonic()) }
        return hasBegun
    }

    private func copyEnded(
        _ path: String,
        _ result: Result<(SnapshotDescription, LoggedConfiguration), any Error>
    ) {
        guard !node.isStopped else { return }
        let now = SystemClock.monotonic()
        switch result {
        case .success(let (description, configuration)):
            let copy = SnapshotCache.Copy(
                description: description,
                configuration: configuration,
                path: path,
                takenAt: now,
                usedAt: now
            )
            node.counters.snapshotsTaken += 1
            node.counters.snapshotBytesCopied += description.byteCount
            node.logger.info(
                "took a copy of the state",
                metadata: [
                    "snapshot.index": "\(description.last.index)",
                    "snapshot.bytes": "\(description.byteCount)",
                ]
            )
            offer(copy, to: shelf.end(copy))
            backupCopyEnded(.success(copy))
        case .failure(let error):
            node.counters.snapshotsFailed += 1
            node.logger.warning(
                "could not take a copy of the state",
                metadata: ["error": "\(error)"]
            )
            _ = shelf.fail(now: now)
            backupCopyEnded(.failure(error))
        }
    }

    private func offer(_ copy: SnapshotCache.Copy, to peers: [NodeID]) {
        for peer in peers {
            node.step(.snapshotTaken(peer: peer, copy.description.last, copy.configuration))
        }
    }

    private func read(_ piece: PieceRead) {
        let (peer, position) = (piece.peer, piece.position)
        let now = SystemClock.monotonic()
        guard let copy = shelf.use(at: position, now: now) else {
            node.step(.chunkRead(peer: peer, position, nil))
            return
        }
        statesOnTheirWay[peer] = SnapshotTransferProgress(
            sentBytes: piece.offset,
            bytes: copy.description.byteCount
        )
        let bound = NIOLoopBound(node, eventLoop: node.eventLoop)
        node.snapshots.read(
            copy.path,
            of: copy.description,
            from: piece.offset,
            bytesMax: piece.bytesMax
        ) { [eventLoop = node.eventLoop] chunk in
            eventLoop.execute {
                let loop = bound.value
                guard !loop.isStopped else { return }
                loop.counters.snapshotBytesSent += UInt64(chunk?.bytes.count ?? 0)
                loop.step(.chunkRead(peer: peer, position, chunk))
            }
        }
    }

    /// Gives a backup a copy that has what such a read would see; one backup at a time.
    func backUp(_ run: BackupSender, _ consistency: Consistency, deadline: NIODeadline) {
        guard lastBackup == nil else { return run.fail(.read(.overloaded)) }
        lastBackup = run
        node.reads.whenReadable(consistency, deadline: deadline) { [unowned self] failure in
            if let failure { return run.fail(.read(failure)) }
            let position = Position(node.core.appliedIndex.rawValue)
            node.writeBack.whenStored(position, deadline: deadline) { [unowned self] isStored in
                guard isStored else { return run.fail(.read(.sessionAhead(applied: position))) }
                backup = PendingBackup(run: run)
                copyForBackup()
            }
        }
    }

    /// Begins the copy that a backup waits for, unless another is still being made.
    private func copyForBackup() {
        guard let run = backup?.run, shelf.inProgress == nil else { return }
        backup?.isBegun = true
        guard !beginCopy(for: nil) else { return }
        backup = nil
        run.fail(.read(.notReady))
    }

    /// A copy has been made, or not: the backup that it was for can begin.
    private func backupCopyEnded(_ result: Result<SnapshotCache.Copy, any Error>) {
        guard let backup, backup.isBegun else { return copyForBackup() }
        self.backup = nil
        switch result {
        case .success(let copy): node.snapshots.start(backup.run, copy)
        case .failure(let error): backup.run.fail(.store("\(error)"))
        }
    }
}

/// A backup that waits for its copy of the state.
struct PendingBackup {
    var run: BackupSender
    /// The copy in the making is this one's; one that was begun before may lack what it has to have.
    var isBegun = false
}
