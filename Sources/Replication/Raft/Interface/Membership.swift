/// The caller's identifier for a membership change, which the core returns unchanged in the outcome.
@frozen
public struct MembershipToken: RawRepresentable, Hashable, Sendable {
    public var rawValue: UInt64

    @inlinable
    public init(rawValue: UInt64) { self.rawValue = rawValue }
}

/// A membership change that an operator requests.
public enum MembershipChange: Hashable, Sendable {
    /// Adds a node as a learner and, unless `asLearner` is set, promotes it to voter once it has caught up.
    ///
    /// The address may be empty if the transport needs none. If the node is already a learner that does not answer, the
    /// new address replaces the recorded one.
    case add(NodeID, address: String, asLearner: Bool)
    /// Removes a member, and retires its name unless the member has provably never taken part.
    case remove(NodeID)
    /// Makes a learner a voter as soon as it has caught up.
    case promote(NodeID)
    /// Makes a voter a learner.
    case demote(NodeID)
    /// Replaces a voter with a new node or a learner in one step, as soon as the replacement has caught up.
    case replace(NodeID, with: NodeID, address: String)
    /// Raises the cluster's feature version; the caller must have checked that every member supports it.
    case raise(level: UInt8)
    /// Sets exactly these members by joint consensus, without waiting for any to catch up; for scripts and tests.
    case exactly(voters: [NodeID], learners: [NodeID])
}

/// A membership change, with an optional precondition on the current configuration.
public struct MembershipRequest: Hashable, Sendable {
    public var token: MembershipToken
    public var change: MembershipChange
    /// The index of the active configuration as the caller last saw it.
    ///
    /// If the active configuration has changed since, the request is refused. Nil skips this check.
    public var expecting: LogIndex?

    public init(token: MembershipToken, change: MembershipChange, expecting: LogIndex? = nil) {
        self.token = token
        self.change = change
        self.expecting = expecting
    }
}

/// The immediate result of a membership request; its further progress shows in the active configuration.
public struct MembershipOutcome: Hashable, Sendable {
    public var token: MembershipToken
    public var result: MembershipResult

    public init(token: MembershipToken, result: MembershipResult) {
        self.token = token
        self.result = result
    }
}

/// Whether a membership request led to a configuration entry or was refused.
public enum MembershipResult: Hashable, Sendable {
    /// The change's first configuration entry was appended at this position.
    case accepted(LogPosition)
    /// Nothing was appended.
    case refused(MembershipRefusal)
}

/// The reason why a membership change was refused.
public enum MembershipRefusal: Hashable, Sendable {
    /// This node is not the leader; `hint` is the leader that it knows of.
    case notLeader(hint: NodeID?)
    /// Leadership is being transferred to another node.
    case transferring(to: NodeID)
    /// No entry of the leader's own term has committed yet (rule 8).
    case termNotOpen
    /// The configuration at this index is uncommitted, is joint, or has a joining node (rule 8).
    case changeInProgress(LogIndex)
    /// The active configuration is at this index, not at the one expected.
    case configurationMoved(to: LogIndex)
    /// The node is not a member, or is not a voter where the change needs one.
    case unknownNode(NodeID)
    /// The node is already a member, or already has the requested role.
    case alreadySo(NodeID)
    /// The name belonged to a removed member, and names are never reused (rule 19).
    case retired(NodeID)
    /// The change would leave no voter.
    case lastVoter
    /// Too few of the new voters were seen recently, so the cluster could not commit after the change.
    case quorumAtRisk(live: Int, of: Int)
    /// The address is not valid.
    case badAddress
    /// The change would exceed the maximum number of voters, members or retired names.
    case tooMany
}

/// The reason why a learner's promotion was cancelled; the node stays a learner.
public enum GiveUpReason: UInt8, Hashable, Sendable {
    /// The learner finished none of ten catch-up rounds within an election timeout.
    case tooSlow = 0
    /// The learner was silent for 10 election timeouts, or made no progress for 100 (1,000 while it needs a snapshot).
    case noProgress = 1
}
