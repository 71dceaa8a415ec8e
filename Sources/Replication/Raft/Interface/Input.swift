/// An input to `RaftCore`: a tick, a message, a request, or a report from the driver.
public enum Input: Sendable {
    /// The clock moved by one tick.
    case tick
    /// A message arrived.
    case received(Envelope)
    /// Another chunk of a long, still incomplete message has arrived from this peer.
    case arriving(from: NodeID)
    /// Commands to replicate; the core replies at once with a `ProposalOutcome`.
    case propose(Proposal)
    /// A linearizable read; the core replies with a `ReadOutcome`, after a heartbeat round if one is needed.
    case read(ReadToken)
    /// A request to transfer leadership to this node, or to the best voter if nil; the reply is a `TransferOutcome`.
    case transferLeadership(to: NodeID?)
    /// A membership change; the core replies at once with a `MembershipOutcome`.
    case changeMembership(MembershipRequest)
    /// The write with this ticket, and every earlier one, is durable.
    case storageDone(Ticket)
    /// The write with this ticket failed, so the log on disk can never be trusted again (rule 17).
    case storageFailed(Ticket)
    /// The entries that the driver read for a `LoadRequest`; empty if they have been compacted away.
    case entriesLoaded(LoadedEntries)
    /// The state machine has applied the log through this index.
    case applied(through: LogIndex)
    /// The state machine can't apply entries, or soon won't be able to (true), or has recovered (false).
    case applyBlocked(Bool)
    /// The state machine has lost its contents, so the core passes it no entries until a snapshot is installed.
    case stateLost
    /// A peer reports that it has lost its state; the leader offers it a snapshot and keeps sending it entries.
    case snapshotWanted(peer: NodeID)
    /// The leader has become very slow to reply or unreachable (true), or replies promptly again (false).
    case leaderLate(Bool)
    /// This node was just busy for `ticks` with work that the other nodes must do too.
    ///
    /// For the same time again, up to ten election timeouts, their silence starts no election and deposes no leader.
    case othersBusy(ticks: Int)
    /// The log on disk has dropped the entries through this index, all of which were applied.
    case compacted(through: LogIndex)
    /// The driver has taken a snapshot for a peer named in `Effects.takeSnapshots`.
    case snapshotTaken(SnapshotTaken)
    /// A peer has fetched more of the snapshot that it was offered, so it is alive and making progress (rule 23).
    case snapshotProgress(peer: NodeID)
    /// The snapshot requested in `Effects.fetches` is downloaded, verified and durable, but not yet installed.
    case snapshotFetched(LogPosition)
    /// The snapshot at this position can't be fetched, so the leader must offer another.
    case snapshotFetchFailed(LogPosition)
    /// The connection to a peer broke, so recent messages to that peer may be lost.
    case peerUnreachable(NodeID)
    /// Triggers an election step directly, for scenario scripts and tests.
    case manual(ManualStep)
}

/// The election steps that scripts and tests can trigger directly, without waiting for ticks or messages.
public enum ManualStep: Sendable {
    /// The election timer fires: a pre-vote begins, unless the node leads.
    case electionTimeout
    /// A real election begins at once, as if the leader had ordered it.
    case campaign
    /// The node treats its leader as silent for an election timeout, but its election timer does not fire.
    case leaderContactLapsed
}

/// The caller's identifier for a proposal, which the core returns unchanged in the outcome.
@frozen
public struct ProposalToken: RawRepresentable, Hashable, Sendable {
    public var rawValue: UInt64

    @inlinable
    public init(rawValue: UInt64) { self.rawValue = rawValue }
}

/// The caller's identifier for a read, which the core returns unchanged in the outcome.
@frozen
public struct ReadToken: RawRepresentable, Hashable, Sendable {
    public var rawValue: UInt64

    @inlinable
    public init(rawValue: UInt64) { self.rawValue = rawValue }
}

/// A batch of commands that are accepted or refused together.
public struct Proposal: Sendable {
    public var token: ProposalToken
    /// The commands, each of which becomes one entry.
    public var payloads: [[UInt8]]

    public init(token: ProposalToken, payloads: [[UInt8]]) {
        self.token = token
        self.payloads = payloads
    }
}

/// The driver's answer to a `LoadRequest`.
public struct LoadedEntries: Sendable {
    /// The peer named in the request.
    public var peer: NodeID
    /// The first index that was requested.
    public var from: LogIndex
    /// Contiguous entries starting at `from`; empty if they have been compacted away.
    public var entries: [Entry]

    public init(peer: NodeID, from: LogIndex, entries: [Entry]) {
        self.peer = peer
        self.from = from
        self.entries = entries
    }
}

/// The driver's report that it has taken a snapshot for a peer in `Effects.takeSnapshots`.
public struct SnapshotTaken: Sendable {
    /// The peer that the snapshot was taken for.
    public var peer: NodeID
    /// The position of the last entry that the snapshot includes.
    public var last: LogPosition
    /// The configuration in force at the snapshot's position.
    public var configuration: LoggedConfiguration

    public init(peer: NodeID, last: LogPosition, configuration: LoggedConfiguration) {
        self.peer = peer
        self.last = last
        self.configuration = configuration
    }
}
