package import Raft
package import Replica

/// Tracks the snapshots that this node has built for peers and backups, and the one being built.
///
/// It does no I/O and is confined to the event loop. A snapshot is built when a peer needs one, is offered to other
/// peers while it is recent, and expires when it has not been read for a while.
package struct SnapshotCache {
    package struct Snapshot {
        package var description: SnapshotDescription
        package var configuration: LoggedConfiguration
        package var path: String
        package var takenAt: NodeInstant
        /// The time at which the snapshot was last offered or read.
        package var usedAt: NodeInstant

        package init(
            description: SnapshotDescription,
            configuration: LoggedConfiguration,
            path: String,
            takenAt: NodeInstant,
            usedAt: NodeInstant
        ) {
            self.description = description
            self.configuration = configuration
            self.path = path
            self.takenAt = takenAt
            self.usedAt = usedAt
        }
    }

    /// A snapshot that is being built.
    package struct PendingSnapshot {
        package var path: String
        /// A lower bound on the position that the finished snapshot will have.
        package var floor: LogIndex
        /// The peers that are waiting for this snapshot.
        package var peers: [NodeID]
    }

    private(set) var copies: [Snapshot] = []
    package private(set) var inProgress: PendingSnapshot?
    private var lastNumber = 0
    private var failedAt: NodeInstant?

    package init() {}

    /// The index beyond which the log must not be compacted, because a snapshot is useless without the entries after
    /// it.
    package var floor: LogIndex? {
        (copies.map(\.description.last.index) + (inProgress.map { [$0.floor] } ?? [])).min()
    }

    /// Returns a recent snapshot at or after `base` that can be offered to a peer, and marks it as used.
    package mutating func offer(
        after base: LogIndex,
        now: NodeInstant,
        _ limits: SnapshotLimits
    ) -> Snapshot? {
        let index = copies.lastIndex { snapshot in
            snapshot.description.last.index >= base
                && now.nanoseconds(since: snapshot.takenAt) < limits.snapshotReuseMilliseconds
                    * 1_000_000
        }
        guard let index else { return nil }
        copies[index].usedAt = now
        return copies[index]
    }

    /// Adds a peer to those waiting for the snapshot being built, or returns false if none is being built.
    package mutating func join(_ peer: NodeID) -> Bool {
        guard inProgress != nil else { return false }
        if inProgress?.peers.contains(peer) == false { inProgress?.peers.append(peer) }
        return true
    }

    /// Records that a snapshot is being built, and returns its path; `peer` is nil for a backup.
    package mutating func begin(for peer: NodeID?, floor: LogIndex, in directory: String) -> String
    {
        precondition(inProgress == nil, "only one snapshot may be built at a time")
        lastNumber += 1
        let path = "\(directory)/\(lastNumber).sqlite"
        inProgress = PendingSnapshot(path: path, floor: floor, peers: peer.map { [$0] } ?? [])
        return path
    }

    /// Records the finished snapshot (nil if building it failed), and returns the peers that were waiting for it.
    package mutating func end(_ snapshot: Snapshot?) -> [NodeID] {
        let peers = inProgress?.peers ?? []
        inProgress = nil
        if let snapshot { copies.append(snapshot) }
        return peers
    }

    /// Records that building the snapshot failed, which delays the next attempt, and returns the waiting peers.
    package mutating func fail(now: NodeInstant) -> [NodeID] {
        failedAt = now
        return end(nil)
    }

    /// Returns whether a new snapshot may be built: none is in progress, and none has failed recently.
    package func mayBegin(now: NodeInstant, _ limits: SnapshotLimits) -> Bool {
        guard inProgress == nil else { return false }
        guard let failedAt else { return true }
        return now.nanoseconds(since: failedAt) >= limits.snapshotRetryMilliseconds * 1_000_000
    }

    /// Returns the snapshot at `position`, and marks it as used.
    package mutating func use(at position: LogPosition, now: NodeInstant) -> Snapshot? {
        guard let index = copies.lastIndex(where: { $0.description.last == position }) else {
            return nil
        }
        copies[index].usedAt = now
        return copies[index]
    }

    /// Forgets idle snapshots and the oldest ones over the limit, and returns the paths of the files to delete.
    package mutating func expire(now: NodeInstant, _ limits: SnapshotLimits) -> [String] {
        var removed = copies.filter {
            now.nanoseconds(since: $0.usedAt) >= limits.snapshotIdleMilliseconds * 1_000_000
        }
        copies.removeAll { snapshot in removed.contains { $0.path == snapshot.path } }
        let surplus = max(0, copies.count - limits.cachedSnapshotsMax)
        removed += copies.prefix(surplus)
        copies.removeFirst(surplus)
        return removed.map(\.path)
    }

    /// Forgets all snapshots because the database is being replaced, and returns the paths of the files to delete.
    package mutating func removeAll() -> [String] {
        defer { copies = [] }
        return copies.map(\.path)
    }
}
