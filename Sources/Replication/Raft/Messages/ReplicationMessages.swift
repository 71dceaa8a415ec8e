/// Raft's AppendEntries request; with no entries, it only checks that the receiver's log has `previous`.
public struct Append: Hashable, Sendable {
    /// The position right before the first entry.
    public var previous: LogPosition
    /// The leader's commit index, which the receiver adopts only up to the last entry that this message verifies.
    public var commit: LogIndex
    /// Contiguous entries, from `previous.index + 1`.
    public var entries: [Entry]

    public init(previous: LogPosition, commit: LogIndex, entries: [Entry]) {
        self.previous = previous
        self.commit = commit
        self.entries = entries
    }
}

/// A follower's reply to an `Append`.
@frozen
public enum AppendReply: Hashable, Sendable {
    /// The follower's log matches the leader's and is durable through `match`.
    ///
    /// `freeBytes` is how many more payload bytes the follower can accept (rule 25), and `applied` is its applied
    /// index.
    case accepted(match: LogIndex, freeBytes: UInt64, applied: LogIndex)
    /// The follower's log does not have the append's previous position.
    ///
    /// `previous` repeats that position's index. `hint` is the follower's last position whose index and term are at
    /// most those sent, which lets the leader skip a whole conflicting term in one round trip.
    case rejected(previous: LogIndex, hint: LogPosition)
}

/// The leader's periodic message that it is alive.
@frozen
public struct Heartbeat: Hashable, Sendable {
    /// The leader's commit index, capped at the last index that the receiver has acknowledged.
    public var commit: LogIndex
    /// The number of the leader's latest read round in this term; 0 means that no reply is wanted.
    public var sequence: UInt64

    public init(commit: LogIndex, sequence: UInt64) {
        self.commit = commit
        self.sequence = sequence
    }
}

/// A follower's confirmation that it still accepted the leader when the given round's heartbeat arrived.
@frozen
public struct HeartbeatReply: Hashable, Sendable {
    /// The sequence of the heartbeat that is answered.
    public var sequence: UInt64
    /// The follower's applied index.
    public var applied: LogIndex

    public init(sequence: UInt64, applied: LogIndex) {
        self.sequence = sequence
        self.applied = applied
    }
}

/// Offers a snapshot in place of entries that the leader has compacted away; the data is transferred separately.
public struct SnapshotOffer: Hashable, Sendable {
    /// The position of the last entry that the snapshot includes.
    public var last: LogPosition
    /// The configuration in force at the snapshot's position.
    public var configuration: LoggedConfiguration

    public init(last: LogPosition, configuration: LoggedConfiguration) {
        self.last = last
        self.configuration = configuration
    }
}

/// A follower's reply to a `SnapshotOffer`.
@frozen
public struct SnapshotReply: Hashable, Sendable {
    /// The index up to which the follower's log is durable and matches the leader's.
    public var match: LogIndex
    /// Whether the snapshot was installed or not needed; if false, the leader must make a new offer.
    public var isInstalled: Bool

    public init(match: LogIndex, isInstalled: Bool) {
        self.match = match
        self.isInstalled = isInstalled
    }
}
