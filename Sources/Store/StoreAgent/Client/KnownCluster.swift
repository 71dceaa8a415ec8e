import Ledger

/// Which cluster answers, for as long as that can't have changed: asking every few seconds would be a third of what an
/// idle agent costs the nodes.
///
/// Another cluster has other processes, so the agent's stream of changes would have broken.
struct KnownCluster {
    /// Nil: the cluster has to be asked.
    private(set) var id: Reference?
    /// Counts the reasons to ask anew; an answer counts only if there was none while it was awaited.
    private(set) var doubts = 0
    /// Those that have told something, and not ended.
    private var streams: Set<UInt64> = []
    private var lastStream: UInt64 = 0

    mutating func learn(_ id: Reference?, requestedAt doubts: Int) {
        if doubts == self.doubts, !streams.isEmpty { self.id = id }
    }

    /// A call has failed: whether the cluster is there is to be seen, and so is its return.
    mutating func doubt() {
        doubts += 1
        id = nil
    }

    mutating func newStream() -> UInt64 {
        lastStream += 1
        return lastStream
    }

    /// Only its first message shows that a stream has reached a node.
    mutating func noteReceived(on stream: UInt64) {
        if streams.insert(stream).inserted { doubt() }
    }

    mutating func ended(_ stream: UInt64) {
        streams.remove(stream)
        doubt()
    }
}
