/// The immediate result of a proposal; whether its entries commit shows later in `Effects.apply`.
public struct ProposalOutcome: Hashable, Sendable {
    public var token: ProposalToken
    public var result: ProposalResult

    public init(token: ProposalToken, result: ProposalResult) {
        self.token = token
        self.result = result
    }
}

/// Whether a proposal was appended to the leader's log, or refused with no effect.
public enum ProposalResult: Hashable, Sendable {
    /// The commands were appended at consecutive indexes from `first`, all in the term of `first`.
    ///
    /// A command has committed if and only if an entry of that term is applied at its index. After
    /// `Event.leadershipLost` the outcome is unknown.
    case accepted(first: LogPosition, count: Int)
    /// Nothing was appended.
    case refused(ProposalRefusal)
}

/// The reason why a proposal was refused.
public enum ProposalRefusal: Hashable, Sendable {
    /// This node is not the leader; `hint` is the leader that it knows of.
    case notLeader(hint: NodeID?)
    /// The proposal would exceed `Limits.uncommittedBytesMax`.
    case overloaded
    /// Leadership is being transferred to another node.
    case transferring(to: NodeID)
}

/// The result of a linearizable read request, with the caller's token.
public struct ReadOutcome: Hashable, Sendable {
    public var token: ReadToken
    public var result: ReadResult

    public init(token: ReadToken, result: ReadResult) {
        self.token = token
        self.result = result
    }
}

/// A confirmed read index, or the reason why there is none.
public enum ReadResult: Hashable, Sendable {
    /// The read index: a state that has applied it includes every write acknowledged before the read began.
    case confirmed(LogIndex)
    /// The core could not confirm a read index.
    case failed(ReadIndexFailure)
}

/// The reason why no read index could be confirmed.
public enum ReadIndexFailure: Hashable, Sendable {
    /// This node was not the leader when the read arrived; `hint` is the leader that it knows of.
    case notLeader(hint: NodeID?)
    /// This node stopped leading before the round was confirmed.
    case leadershipLost
    /// Too many reads are waiting.
    case overloaded
}

/// Whether a transfer of leadership began.
public enum TransferOutcome: Hashable, Sendable {
    /// The leader has stopped accepting proposals and is catching the target up; an `Event` reports the result.
    case started(target: NodeID)
    /// The transfer was refused, and nothing changed.
    case refused(TransferRefusal)
}

/// The reason why a leadership transfer was refused.
public enum TransferRefusal: Hashable, Sendable {
    /// This node is not the leader; `hint` is the leader that it knows of.
    case notLeader(hint: NodeID?)
    /// The target is not another voter of the active configuration.
    case notAnotherVoter
    /// Another transfer is already in progress.
    case transferring(to: NodeID)
}
