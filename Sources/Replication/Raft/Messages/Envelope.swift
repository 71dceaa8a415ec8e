/// A Raft message with its sender, receiver and term.
///
/// `term` is the sender's current term, with one exception: a pre-vote request, and a reply that grants it, carry the
/// term in which the requester wants to campaign.
public struct Envelope: Hashable, Sendable {
    public var from: NodeID
    public var to: NodeID
    public var term: Term
    public var message: Message

    public init(from: NodeID, to: NodeID, term: Term, message: Message) {
        self.from = from
        self.to = to
        self.term = term
        self.message = message
    }
}

/// A Raft message from one node's core to another's.
public enum Message: Hashable, Sendable {
    /// Checks whether the receiver would grant its vote, before the sender raises its term.
    case preVoteRequest(PreVoteRequest)
    /// Grants or refuses a pre-vote.
    case preVoteReply(PreVoteReply)
    /// Requests the receiver's vote in a real election.
    case voteRequest(VoteRequest)
    /// Grants or refuses a vote.
    case voteReply(VoteReply)
    /// Entries from the leader.
    case append(Append)
    /// Accepts or rejects an append.
    case appendReply(AppendReply)
    /// Shows that the leader is alive, and carries the commit index.
    case heartbeat(Heartbeat)
    /// Confirms that the follower received a heartbeat.
    case heartbeatReply(HeartbeatReply)
    /// Transfers leadership by ordering the receiver to campaign at once.
    case timeoutNow(TimeoutNow)
    /// Offers a snapshot in place of entries that the leader has compacted away.
    case snapshot(SnapshotOffer)
    /// Reports whether the offered snapshot was installed.
    case snapshotReply(SnapshotReply)
}
