import Ledger

/// Caches the cluster's id for as long as it can't have changed.
///
/// Another cluster runs in other processes, so the id is valid while the agent's change stream stays open. Polling it
/// every few seconds would be a third of the load that an idle agent puts on the nodes.
struct KnownCluster {
    /// The cached id, or nil if it must be fetched.
    private(set) var id: Reference?
    /// The number of invalidations so far, so that an id fetched before an invalidation isn't cached.
    private(set) var doubts = 0
    /// The change streams that have delivered a message and are still open.
    private var streams: Set<UInt64> = []
    private var lastStream: UInt64 = 0

    mutating func learn(_ id: Reference?, requestedAt doubts: Int) {
        if doubts == self.doubts, !streams.isEmpty { self.id = id }
    }

    /// Invalidates the cached id, because a call has failed or a stream has started or ended.
    mutating func doubt() {
        doubts += 1
        id = nil
    }

    mutating func newStream() -> UInt64 {
        lastStream += 1
        return lastStream
    }

    /// Records a message on a stream, whose first message is the only proof that it has reached a node.
    mutating func noteReceived(on stream: UInt64) {
        if streams.insert(stream).inserted { doubt() }
    }

    mutating func ended(_ stream: UInt64) {
        streams.remove(stream)
        doubt()
    }
}
