package import Raft
package import RaftLog

/// The policy that decides how much of the log to compact, from positions and byte limits.
package struct LogCompaction: Equatable, Sendable {
    /// The last index that neither this node, nor a live peer, nor a snapshot transfer still needs.
    package var wanted: LogIndex
    /// The last index that this node itself can do without.
    package var allowed: LogIndex
    /// The number of log bytes to retain, even if unneeded, so that a returning peer can catch up.
    package var retainedBytes: Int
    /// The log size above which entries are compacted even if a peer needs them; that peer then gets a snapshot.
    package var bytesMax: Int

    package init(wanted: LogIndex, allowed: LogIndex, retainedBytes: Int, bytesMax: Int) {
        self.wanted = wanted
        self.allowed = allowed
        self.retainedBytes = retainedBytes
        self.bytesMax = bytesMax
    }

    /// Returns the index through which to compact the log, or nil if nothing should be removed.
    package func index(for extents: [LogExtent]) -> LogIndex? {
        let gentle = min(wanted, extents.end { retained, _ in retained >= retainedBytes })
        let firm = min(allowed, extents.end { retained, next in retained + next > bytesMax })
        let index = max(gentle, firm)
        return index > 0 ? index : nil
    }
}

extension [LogExtent] {
    /// Retains segments from the newest backwards until `isEnough`, and returns the last index that isn't retained.
    ///
    /// At least one segment is retained. `isEnough` receives the bytes retained so far and the size of the next older
    /// segment.
    fileprivate func end(
        retainingUntil isEnough: (_ retained: Int, _ next: Int) -> Bool
    ) -> LogIndex {
        guard var retained = last?.byteCount else { return 0 }
        for extent in reversed().dropFirst() {
            guard !isEnough(retained, extent.byteCount) else { return extent.endIndex.previous }
            retained += extent.byteCount
        }
        return 0
    }
}
