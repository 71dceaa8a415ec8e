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
        /// When it was last offered or read.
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
        /// It will not be of a position before this.
        package var floor: LogIndex
        /// For whom.
        package var peers: [NodeID]
    }

    private(set) var copies: [Snapshot] = []
    package private(set) var inProgress: PendingSnapshot?
    private var lastNumber = 0
    private var failedAt: NodeInstant?

    package init() {}

    /// The log must not be compacted beyond this: a copy is of use only with the log that follows it.
    package var floor: LogIndex? {
        (copies.map(\.description.last.index) + (inProgress.map { [$0.floor] } ?? [])).min()
    }

    /// A copy that can be offered to a peer, if the log begins after `base`.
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

    /// Takes note that a peer waits for the copy in the making; false if there is none.
    package mutating func join(_ peer: NodeID) -> Bool {
        guard inProgress != nil else { return false }
        if inProgress?.peers.contains(peer) == false { inProgress?.peers.append(peer) }
        return true
    }

    /// Names the file for a new copy; without a peer it is for a backup.
    package mutating func begin(for peer: NodeID?, floor: LogIndex, in directory: String) -> String
    {
        precondition(inProgress == nil, "one copy at a time is made")
        lastNumber += 1
        let path = "\(directory)/\(lastNumber).sqlite"
        inProgress = PendingSnapshot(path: path, floor: floor, peers: peer.map { [$0] } ?? [])
        return path
    }

    /// The copy in the making is there, or there is none (nil): who waits for it.
    package mutating func end(_ snapshot: Snapshot?) -> [NodeID] {
        let peers = inProgress?.peers ?? []
        inProgress = nil
        if let snapshot { copies.append(snapshot) }
        return peers
    }

    /// The copy in the making failed; the next one is made after a while.
    package mutating func fail(now: NodeInstant) -> [NodeID] {
        failedAt = now
        return end(nil)
    }

    /// Whether a copy may be made: none is, and the last failure is a while ago.
    package func mayBegin(now: NodeInstant, _ limits: SnapshotLimits) -> Bool {
        guard inProgress == nil else { return false }
        guard let failedAt else { return true }
        return now.nanoseconds(since: failedAt) >= limits.snapshotRetryMilliseconds * 1_000_000
    }

    /// The copy at a position, for somebody who reads it now.
    package mutating func use(at position: LogPosition, now: NodeInstant) -> Snapshot? {
        guard let index = copies.lastIndex(where: { $0.description.last == position }) else {
            return nil
        }
        copies[index].usedAt = now
        return copies[index]
    }

    /// Strikes off what nobody uses any more, and what is too many; gives the files to be removed.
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

    /// Strikes off everything: the state that they were copies of is history.
    package mutating func removeAll() -> [String] {
        defer { copies = [] }
        return copies.map(\.path)
    }
}
