package import Raft

/// What the driver has to do after a turn: a buffer that it keeps and clears.
package struct ReplicaEffects<Output: Equatable & Sendable>: Sendable {
    /// Writes for the log, in this order.
    package var persist: [PersistBatch] = []
    /// Consensus messages that leave now.
    package var send: [Envelope] = []
    package var peerMessages: [(to: NodeID, message: PeerMessage)] = []
    package var verdicts: [WriteVerdict<Output>] = []
    /// Bulk writes whose first chunk has left the scheduler.
    package var startedWrites: [SubmitToken] = []
    package var reads: [(ticket: ReadTicket, verdict: ReadVerdict)] = []
    package var admin: [(token: AdminToken, result: AdminResult)] = []
    /// Peers that need a copy of the state: take one, or use one that is young enough.
    package var takeSnapshots: [NodeID] = []
    /// Pieces of copies that peers have asked for.
    package var readChunks: [ChunkRead] = []
    /// A state is to be brought here, to the side of the present one; what is here of another is
    /// of no more use.
    package var beginFetch: SnapshotFetch?
    /// Pieces of it to be written.
    package var writeChunks: [(position: LogPosition, chunk: SnapshotChunk)] = []
    /// Entries that a lagging peer needs out of the log.
    package var load: [LoadRequest] = []
    /// Committed entries to be read out of the log, answered by ``ReplicaInput/entriesToApply``.
    package var loadToApply: ClosedRange<LogIndex>?
    package var events: [Event] = []
    /// Why the node must stop, if it must.
    ///
    /// Then nothing else here may leave the process.
    package var halt: ReplicaHalt?

    package init() {}

    package mutating func removeAll() {
        persist.removeAll(keepingCapacity: true)
        send.removeAll(keepingCapacity: true)
        peerMessages.removeAll(keepingCapacity: true)
        verdicts.removeAll(keepingCapacity: true)
        startedWrites.removeAll(keepingCapacity: true)
        reads.removeAll(keepingCapacity: true)
        admin.removeAll(keepingCapacity: true)
        takeSnapshots.removeAll(keepingCapacity: true)
        readChunks.removeAll(keepingCapacity: true)
        beginFetch = nil
        writeChunks.removeAll(keepingCapacity: true)
        load.removeAll(keepingCapacity: true)
        loadToApply = nil
        events.removeAll(keepingCapacity: true)
        halt = nil
    }
}

/// A piece of the copy at a position, which is to be read for a peer.
package struct ChunkRead: Sendable {
    package let peer: NodeID
    package let position: LogPosition
    package let offset: UInt64
    package let bytesMax: UInt64
}
