import Raft

/// The actions that the driver must carry out after a turn, in a buffer that the driver clears and reuses.
public struct ReplicaEffects<Output: Equatable & Sendable>: Sendable {
    /// Writes for the log, in this order.
    public var persist: [PersistBatch] = []
    /// The Raft messages to send now.
    public var send: [Envelope] = []
    public var peerMessages: [(to: NodeID, message: PeerMessage)] = []
    public var verdicts: [WriteVerdict<Output>] = []
    /// Bulk writes whose first chunk has left the scheduler.
    public var startedWrites: [SubmitToken] = []
    public var reads: [(ticket: ReadTicket, verdict: ReadVerdict)] = []
    public var admin: [(token: AdminToken, result: AdminResult)] = []
    /// The peers that need a snapshot; the driver takes a new one or reuses one that is recent enough.
    public var takeSnapshots: [NodeID] = []
    /// The snapshot chunks to read for peers that requested them.
    public var readChunks: [ChunkRead] = []
    /// A snapshot to start downloading beside the current database; any other partial download can be discarded.
    public var beginFetch: SnapshotFetch?
    /// The received snapshot chunks to write to disk.
    public var writeChunks: [(position: LogPosition, chunk: SnapshotChunk)] = []
    /// The entries to read from the log on disk for lagging peers.
    public var load: [LoadRequest] = []
    /// Committed entries to be read out of the log, answered by ``ReplicaInput/entriesToApply``.
    public var loadToApply: ClosedRange<LogIndex>?
    public var events: [Event] = []
    /// The reason why the node must stop, or nil.
    ///
    /// If it is set, the driver must not carry out any of the other effects.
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

/// A request to read one chunk of the snapshot at `position`, to be sent to a peer.
public struct ChunkRead: Sendable {
    public let peer: NodeID
    public let position: LogPosition
    public let offset: UInt64
    public let bytesMax: UInt64
}
