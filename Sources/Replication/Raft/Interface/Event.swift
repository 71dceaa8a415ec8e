/// A notable occurrence in the core, for metrics, logs or alarms; events are rare, never one per request.
public enum Event: Hashable, Sendable {
    /// The node took a new role.
    case roleChanged(Role, term: Term)
    /// The known leader changed; nil means that no leader is known.
    case leaderChanged(NodeID?, term: Term)
    /// The node stopped leading, so the outcome of its uncommitted entries is unknown.
    case leadershipLost(term: Term, LeadershipLoss)
    /// The node gave its vote to another one.
    case voted(NodeID, term: Term)
    /// Uncommitted entries from this index on were replaced by the leader's.
    case truncated(from: LogIndex)
    /// The active configuration changed, because a new one was appended or the latest one was truncated.
    case configurationActivated(LoggedConfiguration)
    /// The leader switched a peer to another `ReplicationMode`.
    case peerModeChanged(NodeID, ReplicationMode)
    /// The oldest unfinished write became older than an election timeout (true), or the disk recovered (false); rule
    /// 18.
    case storageStalled(Bool)
    /// The leader's state machine can't apply entries or its disk has stalled, so it transfers leadership to a healthy
    /// node.
    case handingOver(to: NodeID)
    /// Leadership was offered to the target, which now campaigns.
    case transferOffered(to: NodeID)
    /// The target did not take over within an election timeout, so the leader accepts proposals again.
    case transferAbandoned(to: NodeID)
    /// A learner could not catch up, so its promotion was cancelled and it stays a learner.
    case membershipGaveUp(NodeID, GiveUpReason)
    /// The state machine's contents are being replaced by a snapshot at this position.
    case snapshotInstalling(LogPosition)
    /// A peer sent an invalid message, which was ignored.
    case messageIgnored(from: NodeID, MessageFault)
}

/// The reason why a node stopped leading.
public enum LeadershipLoss: Hashable, Sendable {
    /// Another node is at a higher term.
    case higherTerm
    /// No quorum answered the leader within an election timeout.
    case quorumSilent
    /// The leader's own disk did not finish a write within an election timeout.
    case storageStalled
    /// The leader is not a voter in the committed configuration (rule 10).
    case removed
    /// The leader halted, because its disk failed or a safety invariant was broken.
    case halted
}

/// The reason why a peer's message was ignored.
public enum MessageFault: Hashable, Sendable {
    /// The message was addressed to another node.
    case misaddressed
    /// The message's entries are not contiguous, or have a later term than their sender.
    case entriesOutOfOrder
    /// The message acknowledges entries that were never sent.
    case acknowledgedTooMuch
}
