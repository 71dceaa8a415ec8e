import DequeModule
import Raft

/// The state of this node's snapshot transfers, both incoming and outgoing.
///
/// The receiver requests each chunk, so it never gets more than it can write, and can resume after an interruption
/// (rule 23). The sender limits its rate.
///
///     offer ─▶ beginFetch … fetchBegun ─▶ request ──▶ readChunks … chunkRead ─▶ chunk
///                                            ▲                                    │
///                                            └──── chunkWritten … writeChunks ◀───┘
///                                                  … fetchCompleted ─▶ install
struct SnapshotTraffic {
    /// A snapshot that this node is downloading.
    struct Fetch {
        var request: SnapshotFetch
        /// The number of bytes downloaded so far; nil until the driver has reported how many are already on disk.
        var offset: UInt64?
        /// Whether the driver is writing a chunk or verifying the snapshot, during which no chunk is requested.
        var isAtDisk = true
        var requestedAt = NodeInstant(nanoseconds: 0)
        var retries = 0
    }

    var fetch: Fetch?
    /// The peers' chunk requests that wait for the rate limit.
    var requests = Deque<ChunkRead>()
    /// The current chunk size for each peer that is downloading a snapshot.
    var lengths: [NodeID: AdaptiveChunkSize] = [:]
    /// The bytes that the rate limit allows to be sent, as computed at `countedAt`.
    var allowance: UInt64 = 0
    var countedAt: NodeInstant?
    /// The peers that need a snapshot; this and the next three fields are effects waiting for the driver.
    var takes: [NodeID] = []
    var reads: [ChunkRead] = []
    var begin: SnapshotFetch?
    var writes: [(position: LogPosition, chunk: SnapshotChunk)] = []

    static let requestsMax = 256
}

extension ReplicaCore {
    /// Whether a snapshot is being installed, during which nothing is applied.
    ///
    /// It is inlined because a call would copy the whole core, several times a turn.
    @inline(__always)
    public var isInstalling: Bool { if case .some = installing { true } else { false } }

    /// Whether this node is downloading a snapshot.
    public var isFetching: Bool { snapshots.fetch != nil }

    /// The highest index through which the log may be compacted without cutting off a peer (rule 24); nil if there is
    /// no limit.
    public var neededByPeers: LogIndex? { raft.neededByPeers }

    /// The index and term of the last applied entry, which the driver needs to take a snapshot.
    public var appliedPosition: LogPosition { LogPosition(index: applied, term: appliedTerm) }

    /// The configuration as of the applied position.
    public var appliedConfiguration: LoggedConfiguration { configuration }

    // MARK: - Receiving a snapshot

    mutating func takeFetches() {
        for fetch in raftEffects.fetches {
            if snapshots.fetch?.request.last == fetch.last {
                snapshots.fetch?.request = fetch
                continue
            }
            snapshots.fetch = SnapshotTraffic.Fetch(request: fetch)
            snapshots.begin = fetch
            snapshots.writes = []
        }
        raftEffects.fetches.removeAll(keepingCapacity: true)
        snapshots.takes += raftEffects.takeSnapshots
        raftEffects.takeSnapshots.removeAll(keepingCapacity: true)
    }

    mutating func resumeFetch(at position: LogPosition, offset: UInt64, now: NodeInstant) {
        guard snapshots.fetch?.request.last == position else { return }
        snapshots.fetch?.offset = offset
        snapshots.fetch?.isAtDisk = false
        snapshots.fetch?.retries = 0
        requestChunk(now: now)
    }

    private mutating func requestChunk(now: NodeInstant) {
        guard let fetch = snapshots.fetch, let offset = fetch.offset, !fetch.isAtDisk else {
            return
        }
        snapshots.fetch?.requestedAt = now
        peerMessages.append(
            (fetch.request.leader, .snapshotRequest(fetch.request.last, offset: offset))
        )
    }

    mutating func receive(_ chunk: SnapshotChunk, of position: LogPosition, from peer: NodeID) {
        guard let fetch = snapshots.fetch, fetch.request.last == position,
            fetch.request.leader == peer, !fetch.isAtDisk, fetch.offset == chunk.offset
        else { return }
        snapshots.fetch?.isAtDisk = true
        snapshots.writes.append((position, chunk))
    }

    mutating func receiveGone(_ position: LogPosition, from peer: NodeID) {
        guard let fetch = snapshots.fetch, fetch.request.last == position,
            fetch.request.leader == peer, !fetch.isAtDisk
        else { return }
        endFetch(of: position, succeeded: false)
    }

    mutating func endFetch(of position: LogPosition, succeeded: Bool) {
        guard snapshots.fetch?.request.last == position else { return }
        snapshots.fetch = nil
        stepRaft(succeeded ? .snapshotFetched(position) : .snapshotFetchFailed(position))
    }

    /// Requests an overdue snapshot chunk again, and abandons the download after too many retries.
    ///
    /// After that this node may campaign again, and the leader makes a new offer.
    mutating func watchFetch(now: NodeInstant) {
        guard let fetch = snapshots.fetch, !fetch.isAtDisk,
            now.nanoseconds(since: fetch.requestedAt) >= settings.snapshotTimeoutNanoseconds
        else { return }
        guard fetch.retries < settings.snapshotRetriesMax else {
            endFetch(of: fetch.request.last, succeeded: false)
            return
        }
        snapshots.fetch?.retries += 1
        requestChunk(now: now)
    }

    // MARK: - Sending a snapshot

    mutating func receiveRequest(
        for position: LogPosition,
        offset: UInt64,
        from peer: NodeID,
        now: NodeInstant
    ) {
        stepRaft(.snapshotProgress(peer: peer))
        // Keep only a peer's newest request, because a waiting peer repeats its request.
        snapshots.requests.removeAll { $0.peer == peer }
        guard snapshots.requests.count < SnapshotTraffic.requestsMax else { return }
        var length =
            snapshots.lengths[peer]
            ?? AdaptiveChunkSize(
                standard: settings.snapshotChunkBytes,
                bytesPerSecond: settings.snapshotBytesPerSecond
            )
        length.requested(for: offset, now: now)
        snapshots.lengths[peer] = length
        snapshots.requests.append(
            ChunkRead(peer: peer, position: position, offset: offset, bytesMax: length.bytes)
        )
    }

    /// Releases queued chunk requests within the rate limit, so that snapshots never starve log replication.
    mutating func serveSnapshots(now: NodeInstant) {
        guard let first = snapshots.requests.first else { return }
        let burst = max(settings.snapshotBytesPerSecond / 20, first.bytesMax)
        let elapsed = snapshots.countedAt.map { now.nanoseconds(since: $0) } ?? .max
        let (earned, overflow) = elapsed.multipliedReportingOverflow(
            by: settings.snapshotBytesPerSecond
        )
        snapshots.countedAt = now
        snapshots.allowance =
            overflow ? burst : min(burst, snapshots.allowance + earned / 1_000_000_000)
        while let request = snapshots.requests.first, snapshots.allowance >= request.bytesMax {
            snapshots.requests.removeFirst()
            snapshots.allowance -= request.bytesMax
            snapshots.lengths[request.peer]?.send(from: request.offset, now: now)
            snapshots.reads.append(request)
        }
    }

    mutating func send(_ chunk: SnapshotChunk?, of position: LogPosition, to peer: NodeID) {
        let isLast = chunk.map { $0.end == $0.totalBytes } ?? true
        if isLast { snapshots.lengths[peer] = nil }
        if let chunk {
            peerMessages.append((peer, .snapshotChunk(position, chunk)))
        } else {
            peerMessages.append((peer, .snapshotGone(position)))
        }
    }

    // MARK: - Installing a snapshot

    /// Starts a snapshot install if the Raft core has issued one, and drops all pending work on the old state.
    mutating func beginInstall() {
        for batch in raftEffects.persist {
            guard let install = batch.install else { continue }
            installing = install
            healing.damage = nil
            toApply.removeAll { $0.last <= install.last.index }
            isLoadingToApply = false
            sealed = []
            abandonPending()
        }
    }

    /// Completes a snapshot install by switching to the installed state machine.
    ///
    /// The driver calls this before it reports the log write that contains the install as durable.
    public mutating func finishInstall(_ installed: Machine) {
        guard let install = installing else { return }
        installing = nil
        machine = installed
        applied = install.last.index
        appliedTerm = install.last.term
        sealedIndex = applied
        configuration = install.configuration
        reads.applied(through: applied)
        freshness.applied(through: applied)
    }
}
