/// The actions that the driver must carry out, in a reusable buffer that the core appends to and the driver clears.
///
/// Order matters within each list, but not between the lists.
public struct Effects: Sendable {
    /// Writes to the log on disk, which the driver performs in order and reports with `Input.storageDone`.
    public var persist: [PersistBatch] = []
    /// Messages that may be sent at once, even while a write from the same flush is in flight.
    public var send: [Envelope] = []
    /// Votes and acknowledgements, which may be sent only once the write with their ticket is durable.
    public var sendAfter: [DeferredEnvelope] = []
    /// The committed ranges to apply, contiguous from the applied index.
    ///
    /// The state machine must not persist state beyond ``RaftCore/durableIndex``. After a crash it would otherwise be
    /// ahead of the log.
    public var apply: [CommittedRange] = []
    public var proposalOutcomes: [ProposalOutcome] = []
    public var readOutcomes: [ReadOutcome] = []
    public var transferOutcomes: [TransferOutcome] = []
    public var membershipOutcomes: [MembershipOutcome] = []
    /// The peers that need a snapshot; the driver takes one for each and reports it with `Input.snapshotTaken`.
    public var takeSnapshots: [NodeID] = []
    /// Snapshots to fetch from the leader, of which only the last request counts.
    ///
    /// The driver replies with `Input.snapshotFetched` or `Input.snapshotFetchFailed`.
    public var fetches: [SnapshotFetch] = []
    /// Requests to read entries from disk, for lagging peers that need entries which are not in memory.
    public var load: [LoadRequest] = []
    /// Notable events, for metrics, logs and code that waits for a change of leadership.
    public var events: [Event] = []
    /// The reason why the node must stop, or nil.
    ///
    /// If it is set, `persist`, `send` and `sendAfter` are empty, and the driver must also drop the deferred messages
    /// of earlier flushes.
    public var halt: FatalViolation?

    public init() {}

    /// Empties the lists and keeps their memory.
    public mutating func removeAll() {
        persist.removeAll(keepingCapacity: true)
        send.removeAll(keepingCapacity: true)
        sendAfter.removeAll(keepingCapacity: true)
        apply.removeAll(keepingCapacity: true)
        proposalOutcomes.removeAll(keepingCapacity: true)
        readOutcomes.removeAll(keepingCapacity: true)
        transferOutcomes.removeAll(keepingCapacity: true)
        membershipOutcomes.removeAll(keepingCapacity: true)
        takeSnapshots.removeAll(keepingCapacity: true)
        fetches.removeAll(keepingCapacity: true)
        load.removeAll(keepingCapacity: true)
        events.removeAll(keepingCapacity: true)
        halt = nil
    }
}

/// A message that may be sent only after a log write is durable.
public struct DeferredEnvelope: Hashable, Sendable {
    /// The write that must be durable first.
    public var ticket: Ticket
    /// The message to send once the write is durable.
    public var envelope: Envelope

    public init(ticket: Ticket, envelope: Envelope) {
        self.ticket = ticket
        self.envelope = envelope
    }
}

/// A range of committed entries to apply.
public struct CommittedRange: Hashable, Sendable {
    /// The first index to apply.
    public var first: LogIndex
    public var last: LogIndex
    /// All entries of the range, or an empty array if they are not in memory and must be read from disk.
    public var entries: [Entry]

    public init(first: LogIndex, last: LogIndex, entries: [Entry]) {
        self.first = first
        self.last = last
        self.entries = entries
    }
}

/// A request for the driver to read entries from the log on disk, and to reply with `Input.entriesLoaded`.
@frozen
public struct LoadRequest: Hashable, Sendable {
    /// The peer that needs the entries; the driver repeats it in its reply.
    public var peer: NodeID
    /// The first index to read.
    public var from: LogIndex
    /// The last index to read.
    public var through: LogIndex
    /// The maximum total size of the payloads to read; the first entry is always read, whatever its size.
    public var payloadBytesMax: Int

    public init(peer: NodeID, from: LogIndex, through: LogIndex, payloadBytesMax: Int) {
        self.peer = peer
        self.from = from
        self.through = through
        self.payloadBytesMax = payloadBytesMax
    }
}

/// A request for the driver to download a snapshot from the leader, without replacing the current state yet.
public struct SnapshotFetch: Hashable, Sendable {
    /// The leader that offers the snapshot.
    public var leader: NodeID
    /// The position of the last entry that the snapshot includes.
    public var last: LogPosition
    /// The configuration in force at the snapshot's position.
    public var configuration: LoggedConfiguration

    public init(leader: NodeID, last: LogPosition, configuration: LoggedConfiguration) {
        self.leader = leader
        self.last = last
        self.configuration = configuration
    }
}
