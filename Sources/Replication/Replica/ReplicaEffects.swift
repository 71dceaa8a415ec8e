import Raft

/// What the driver has to do after a turn: a buffer that it keeps and clears.
public struct ReplicaEffects<Output: Equatable & Sendable>: Sendable {
    /// Writes for the log, in this order.
    public var persist: [PersistBatch] = []
    /// Consensus messages that leave now.
    public var send: [Envelope] = []
    public var peerMessages: [(to: NodeID, message: PeerMessage)] = []
    public var verdicts: [WriteVerdict<Output>] = []
    /// Bulk writes whose first chunk has left the scheduler.
    public var startedWrites: [SubmitToken] = []
    public var reads: [(ticket: ReadTicket, verdict: ReadVerdict)] = []
    public var admin: [(token: AdminToken, result: AdminResult)] = []
    /// Peers that need a copy of the state: take one, or use one that is young enough.
    public var takeSnapshots: [NodeID] = []
    /// Pieces of copies that peers have asked for.
    public var readChunks: [ChunkRead] = []
    /// A state is to be brought here, to the side of the present one; what is here of another is
    /// of no more use.
    public var beginFetch: SnapshotFetch?
    /// Pieces of it to be written.
    public var writeChunks: [(position: LogPosition, chunk: SnapshotChunk)] = []
    /// Entries that a lagging peer needs out of the log.
    public var load: [LoadRequest] = []
    /// Committed entries to be read out of the log, answered by ``ReplicaInput/entriesToApply``.
    public var loadToApply: ClosedRange<LogIndex>?
    public var events: [Event] = []
    /// Why the node must stop, if it must.
    ///
    /// Then nothing else here may leave the process.
    public var halt: ReplicaHalt?

    public init() {}

    public mutating func removeAll() {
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
public struct ChunkRead: Sendable {
    public let peer: NodeID
    public let position: LogPosition
    public let offset: UInt64
    public let bytesMax: UInt64
}
