import Raft

/// The driver's name for a write in flight; the core only hands it back.
public struct SubmitToken: RawRepresentable, Hashable, Sendable {
    public var rawValue: UInt64
    public init(rawValue: UInt64) { self.rawValue = rawValue }
}

/// The driver's name for a read that waits; the core only hands it back.
public struct ReadTicket: RawRepresentable, Hashable, Sendable {
    public var rawValue: UInt64
    public init(rawValue: UInt64) { self.rawValue = rawValue }
}

/// The driver's name for an admin's request; the core only hands it back.
public struct AdminToken: RawRepresentable, Hashable, Sendable {
    public var rawValue: UInt64
    public init(rawValue: UInt64) { self.rawValue = rawValue }
}

/// Everything that can happen to a replica.
public enum ReplicaInput: Sendable {
    /// The clock moved by one tick.
    case tick
    /// A message of a peer's consensus core.
    case raft(Envelope)
    /// What a peer says beside consensus.
    case peer(PeerMessage, from: NodeID)
    /// A long message of either kind has got further by a good piece.
    case arriving(from: NodeID, isOfConsensus: Bool)
    /// A peer is connected, and speaks this version of ``PeerMessage``.
    case peerConnected(NodeID, version: UInt16)
    /// The connection to a peer broke: what was sent there lately may be lost.
    case peerUnreachable(NodeID)
    /// The connection from a peer broke: what it answered lately may be lost.
    case peerInterrupted(NodeID)
    /// Commands that a client wants committed.
    case submit(Write)
    /// The node can't take writes now, so those that the scheduler holds back are refused.
    case refuseWaiting(WriteRefusal)
    /// A read that must wait for a position or for a quorum round.
    case read(ReadTicket, ReadRequirement, deadline: NodeInstant)
    /// What an admin wants; given up at `deadline`.
    case administer(AdminToken, AdminRequest, deadline: NodeInstant)
    /// The answer to ``ReplicaEffects/takeSnapshots``: a copy of the state is at hand there.
    case snapshotTaken(peer: NodeID, LogPosition, LoggedConfiguration)
    /// The state is being copied for a peer, which takes a large one a while.
    case snapshotBeingTaken(peer: NodeID)
    /// The answer to ``ReplicaEffects/readChunks``; nil when that copy isn't there any more.
    case chunkRead(peer: NodeID, LogPosition, SnapshotChunk?)
    /// The answer to ``ReplicaEffects/beginFetch``: of that state so much is here already.
    case fetchBegun(LogPosition, offset: UInt64)
    /// The answer to ``ReplicaEffects/writeChunks``: it is here up to `offset`.
    case chunkWritten(LogPosition, offset: UInt64)
    /// All of that state is here, verified and durable.
    case fetchCompleted(LogPosition)
    /// That state can't be had: it is damaged, foreign, or doesn't fit on the disk.
    case fetchFailed(LogPosition)
    /// The log write with this ticket, and all before it, is durable.
    case storageDone(Ticket)
    case storageFailed(Ticket)
    /// The answer to ``ReplicaEffects/load``.
    case entriesLoaded(LoadedEntries)
    /// The answer to ``ReplicaEffects/loadToApply``.
    case entriesToApply([Entry])
    /// The log has dropped its entries up to here.
    case compacted(through: LogIndex)
    /// The number of applied entries that the state machine's disk lacks, or their equivalent in bytes.
    case backlog(Int)
    /// A disk takes nothing (true), so that apply waits or will have to soon; or all do again.
    case diskBlocked(Bool)
    /// The state machine's disk doesn't hold what was written.
    case stateDamaged(String)
}

/// What a read waits for.
public enum ReadRequirement: Sendable {
    /// The position is applied.
    case applied(LogIndex)
    /// A quorum round that begins after now confirms an index, and that is applied.
    case quorumRound
}

/// What became of a read that waited.
public enum ReadVerdict: Equatable, Sendable {
    /// The state holds what was required; read it now.
    case ready
    /// The deadline passed first.
    case timedOut
    case overloaded
}
