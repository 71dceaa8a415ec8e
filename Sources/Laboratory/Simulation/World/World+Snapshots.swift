import Doubles
import Ledger
import Node
import Raft
import RaftLog
import Replica

/// Simulates snapshot transfers between nodes, with production's code for the snapshot cache and incoming files.
extension World {
    func moveStates(_ node: SimulatedNode) {
        for peer in node.effects.takeSnapshots { takeSnapshot(node, for: peer) }
        for chunk in node.effects.readChunks {
            schedule(.chunkRead(node.life, chunk), after: fileTime(node))
        }
        if let fetch = node.effects.beginFetch {
            schedule(.fetchBegun(node.life, fetch), after: incomingTime(node))
        }
        for (position, chunk) in node.effects.writeChunks {
            schedule(.chunkWritten(node.life, position, chunk), after: incomingTime(node))
        }
    }

    /// Returns the delay of an incoming snapshot's next file operation, which one thread performs in order.
    private func incomingTime(_ node: SimulatedNode) -> Nanoseconds {
        let done = max(after(fileTime(node)), node.incomingUntil)
        node.incomingUntil = done
        return done.nanoseconds - now.nanoseconds
    }

    private func fileTime(_ node: SimulatedNode) -> Nanoseconds {
        node.chance.span(in: Span.microseconds(20)...Span.milliseconds(3)) + node.syncDelay / 4
    }

    // MARK: - Sending snapshots

    /// Offers a peer a cached snapshot that is recent enough, or else starts to take a new one.
    private func takeSnapshot(_ node: SimulatedNode, for peer: NodeID) {
        guard let base = node.core?.oldestUsefulSnapshot(for: peer) else { return }
        let reading = node.clock.reading(at: now)
        if let snapshot = node.snapshotCache.offer(after: base, now: reading, plan.snapshots.limits)
        {
            stepCore(
                node,
                .snapshotTaken(peer: peer, snapshot.description.last, snapshot.configuration)
            )
            return
        }
        guard !node.snapshotCache.join(peer),
            node.snapshotCache.mayBegin(now: reading, plan.snapshots.limits)
        else { return }
        let floor = LogIndex(node.stored[node.stored.count - 1].position.rawValue)
        let path = node.snapshotCache.begin(for: peer, floor: floor, in: node.directory.copies)
        let span = node.chance.span(in: Span.milliseconds(1)...Span.milliseconds(40))
        schedule(.snapshotTaken(node.life, path: path), after: span)
    }

    /// Completes a snapshot of the last transaction that the node has written.
    func snapshotTaken(_ life: Life, at path: String) throws(Violation) {
        guard let node = node(life), node.snapshotCache.inProgress?.path == path else { return }
        let reading = node.clock.reading(at: now)
        let point = node.stored[node.stored.count - 1]
        guard point.position > Position(0), !node.isStateDamaged,
            let configuration = Membership.decode(point.membership),
            let description = try write(point, to: path, node)
        else {
            _ = node.snapshotCache.fail(now: reading)
            return
        }
        statistics.snapshotsTaken += 1
        let peers = node.snapshotCache.end(
            SnapshotCache.Snapshot(
                description: description,
                configuration: configuration,
                path: path,
                takenAt: reading,
                usedAt: reading
            )
        )
        for peer in peers {
            stepCore(node, .snapshotTaken(peer: peer, description.last, configuration))
        }
    }

    /// Writes a snapshot file, or returns nil if the disk fails.
    private func write(
        _ point: PersistedPoint,
        to path: String,
        _ node: SimulatedNode
    ) throws(Violation) -> SnapshotDescription? {
        let state = StateFile(point: point, digest: try checks.digest(at: point.position))
        let bytes = state.encoded(byteCount: plan.snapshots.bytes)
        do throws(FileSystemError) {
            let file = try node.disk.open(path, create: true)
            try file.write(bytes.span.bytes, at: 0)
            return SnapshotDescription(
                last: LogPosition(
                    index: LogIndex(point.position.rawValue),
                    term: Term(point.term)
                ),
                byteCount: UInt64(bytes.count),
                checksum: try SnapshotDescription.checksum(
                    of: file,
                    byteCount: UInt64(bytes.count)
                )
            )
        } catch {
            if node.disk.hasLostPower { crash(node, .powerCut) }
            return nil
        }
    }

    func chunkRead(_ life: Life, _ read: ChunkRead) {
        guard let node = node(life) else { return }
        var chunk: SnapshotChunk?
        if let snapshot = node.snapshotCache.use(
            at: read.position,
            now: node.clock.reading(at: now)
        ),
            let file = try? node.disk.open(snapshot.path, create: false)
        {
            chunk = SnapshotChunk.read(
                file,
                of: snapshot.description,
                from: read.offset,
                bytesMax: read.bytesMax
            )
        }
        stepCore(node, .chunkRead(peer: read.peer, read.position, chunk))
    }

    /// Removes the cached snapshots that are unused.
    func tidySnapshots(_ node: SimulatedNode) {
        guard node.core != nil else { return }
        let reading = node.clock.reading(at: now)
        remove(node.snapshotCache.expire(now: reading, plan.snapshots.limits), node)
        guard plan.isLoaded else { return }
        for peer in node.snapshotCache.inProgress?.peers ?? [] {
            stepCore(node, .snapshotBeingTaken(peer: peer))
        }
    }

    func remove(_ paths: [String], _ node: SimulatedNode) {
        for path in paths { try? node.disk.remove(path) }
    }

    // MARK: - Receiving snapshots

    func fetchBegun(_ life: Life, _ fetch: SnapshotFetch) {
        guard let node = node(life), let incoming = node.incoming else { return }
        let outcome = incoming.begin(fetch)
        if case .wanted(let offset) = outcome, offset > 0 { statistics.fetchesResumed += 1 }
        fetchProgressed(fetch.last, outcome, node)
    }

    func chunkWritten(_ life: Life, _ position: LogPosition, _ chunk: SnapshotChunk) {
        guard let node = node(life), let incoming = node.incoming else { return }
        fetchProgressed(position, incoming.take(chunk, of: position), node)
    }

    private func fetchProgressed(
        _ position: LogPosition,
        _ outcome: IncomingSnapshot.Outcome,
        _ node: SimulatedNode
    ) {
        guard !node.disk.hasLostPower else { return crash(node, .powerCut) }
        switch outcome {
        case .wanted(let offset): stepCore(node, .chunkWritten(position, offset: offset))
        case .complete: stepCore(node, .fetchCompleted(position))
        case .failed(let reason):
            statistics.fetchesFailed += 1
            trace.add(now, node.slot, .fetchFailed(reason))
            stepCore(node, .fetchFailed(position))
        }
    }
}
