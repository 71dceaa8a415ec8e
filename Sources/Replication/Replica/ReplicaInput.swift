import Raft

/// The driver's identifier for a write in flight, which the core returns unchanged with the results.
public struct SubmitToken: RawRepresentable, Hashable, Sendable {
    public var rawValue: UInt64
    public init(rawValue: UInt64) { self.rawValue = rawValue }
}

/// The driver's identifier for a waiting read, which the core returns unchanged with the verdict.
public struct ReadTicket: RawRepresentable, Hashable, Sendable {
    public var rawValue: UInt64
    public init(rawValue: UInt64) { self.rawValue = rawValue }
}

/// The driver's identifier for an admin request, which the core returns unchanged with the result.
public struct AdminToken: RawRepresentable, Hashable, Sendable {
    public var rawValue: UInt64
    public init(rawValue: UInt64) { self.rawValue = rawValue }
}

/// An input to `ReplicaCore`: a tick, a peer's message, a client's request, or a report from the driver.
public enum ReplicaInput: Sendable {
    /// The clock moved by one tick.
    case tick
    /// A Raft message from a peer.
    case raft(Envelope)
    /// A message from a peer that is not part of Raft.
    case peer(PeerMessage, from: NodeID)
    /// Another chunk of a long, still incomplete message has arrived; `isOfConsensus` is true for a Raft message.
    case arriving(from: NodeID, isOfConsensus: Bool)
    /// A peer is connected, and speaks this version of ``PeerMessage``.
    case peerConnected(NodeID, version: UInt16)
    /// The connection to a peer broke, so recent messages to that peer may be lost.
    case peerUnreachable(NodeID)
    /// The connection from a peer broke, so that peer's recent replies may be lost.
    case peerInterrupted(NodeID)
    /// Commands that a client wants committed.
    case submit(Write)
    /// Refuses all writes that wait in the scheduler, because the node can't accept writes at the moment.
    case refuseWaiting(WriteRefusal)
    /// A read that must wait for a position or for a quorum round.
    case read(ReadTicket, ReadRequirement, deadline: NodeInstant)
    /// An operator's request, which is abandoned at `deadline`.
    case administer(AdminToken, AdminRequest, deadline: NodeInstant)
    /// The reply to ``ReplicaEffects/takeSnapshots``: a snapshot at this position is ready for the peer.
    case snapshotTaken(peer: NodeID, LogPosition, LoggedConfiguration)
    /// A snapshot for this peer is still being taken, which is slow for a large database.
    case snapshotBeingTaken(peer: NodeID)
    /// The reply to ``ReplicaEffects/readChunks``; the chunk is nil if that snapshot has been deleted.
    case chunkRead(peer: NodeID, LogPosition, SnapshotChunk?)
    /// The reply to ``ReplicaEffects/beginFetch``: the first `offset` bytes of that snapshot are already on disk.
    case fetchBegun(LogPosition, offset: UInt64)
    /// The reply to ``ReplicaEffects/writeChunks``: the snapshot is written up to `offset`.
    case chunkWritten(LogPosition, offset: UInt64)
    /// The snapshot at this position is fully downloaded, verified and durable.
    case fetchCompleted(LogPosition)
    /// The snapshot can't be used: it is damaged, belongs to another cluster, or doesn't fit on the disk.
    case fetchFailed(LogPosition)
    /// The log write with this ticket, and all before it, is durable.
    case storageDone(Ticket)
    case storageFailed(Ticket)
    /// The answer to ``ReplicaEffects/load``.
    case entriesLoaded(LoadedEntries)
    /// The answer to ``ReplicaEffects/loadToApply``.
    case entriesToApply([Entry])
    /// The log on disk has dropped its entries through this index.
    case compacted(through: LogIndex)
    /// The number of applied entries not yet written to the database, or their size expressed as a number of entries.
    case backlog(Int)
    /// A disk accepts no writes, so applying is or soon will be blocked (true), or all disks work again (false).
    case diskBlocked(Bool)
    /// The database on disk is corrupt, for the given reason.
    case stateDamaged(String)
}

/// The condition that must hold before a read may be answered.
public enum ReadRequirement: Sendable {
    /// This index must be applied.
    case applied(LogIndex)
    /// A quorum round that starts after the read must confirm a read index, and that index must be applied.
    case quorumRound
}

/// The outcome of a read's wait for its `ReadRequirement`.
public enum ReadVerdict: Equatable, Sendable {
    /// The requirement is met, so the state can be read now.
    case ready
    /// The deadline passed before the requirement was met.
    case timedOut
    case overloaded
}
