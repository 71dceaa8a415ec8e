/// Checks whether the sender could win an election, without raising any node's term (Raft thesis, section 9.6).
@frozen
public struct PreVoteRequest: Hashable, Sendable {
    /// The position of the requester's last log entry.
    public var last: LogPosition

    public init(last: LogPosition) { self.last = last }
}

/// The reply to a `PreVoteRequest`.
///
/// A grant carries the requested term. A refusal carries the voter's own term, which the requester adopts if it is
/// higher than its own.
@frozen
public struct PreVoteReply: Hashable, Sendable {
    /// Whether the voter would vote for the requester.
    public var isGranted: Bool

    public init(isGranted: Bool) { self.isGranted = isGranted }
}

/// A candidate's request for a vote in the envelope's term.
@frozen
public struct VoteRequest: Hashable, Sendable {
    /// The end of the candidate's log.
    public var last: LogPosition
    /// Whether the leader ordered this election, in which case voters don't refuse just because they have a leader.
    public var isForced: Bool

    public init(last: LogPosition, isForced: Bool) {
        self.last = last
        self.isForced = isForced
    }
}

/// Grants or refuses a vote; a grant is sent only once the vote is durable.
@frozen
public struct VoteReply: Hashable, Sendable {
    public var isGranted: Bool

    public init(isGranted: Bool) { self.isGranted = isGranted }
}

/// Orders the receiver to campaign at once, if its log ends exactly as the leader believes.
@frozen
public struct TimeoutNow: Hashable, Sendable {
    /// The end of the leader's log, which the receiver must have.
    public var last: LogPosition

    public init(last: LogPosition) { self.last = last }
}
