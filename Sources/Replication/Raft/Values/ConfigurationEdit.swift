/// A change to one node's role in a configuration.
public struct ConfigurationEdit: Hashable, Sendable {
    /// The role that the node has after the edit.
    public enum Kind: Hashable, Sendable {
        /// Makes the node a voter, whatever its current role.
        case voter
        /// Makes the node a learner, whatever its current role.
        case learner
        /// Removes the node from the cluster.
        case remove
    }

    public var kind: Kind
    public var node: NodeID

    public init(_ kind: Kind, _ node: NodeID) {
        self.kind = kind
        self.node = node
    }
}

/// The reason why edits can't be applied to a configuration.
public enum ConfigurationError: Error, Hashable, Sendable {
    /// The configuration would have no voters.
    case noVoters
    /// The configuration is already joint, and that change must finish first.
    case joint
    /// The configuration is not joint, so there is no joint state to leave.
    case notJoint
    /// More than one voter would be added or removed, which needs a joint configuration.
    case tooManyVoters
}

/// Pure functions that compute the next configuration of a membership change (Raft thesis, chapter 4).
extension Configuration {
    /// Returns the joint configuration whose new voters result from applying the edits in order.
    ///
    /// Throws if this configuration is already joint, or if the old or the new set of voters is empty.
    public func entering(
        _ edits: [ConfigurationEdit]
    ) throws(ConfigurationError) -> Configuration {
        guard !isJoint else { throw .joint }
        guard !voters.isEmpty else { throw .noVoters }
        var result = self
        result.outgoing = voters
        try result.apply(edits)
        result.tidy(after: self)
        return result
    }

    /// Returns the configuration with the edits applied directly, without a joint step.
    ///
    /// At most one voter may be added or removed, so that any majority of the old voters overlaps any majority of the
    /// new.
    public func changedSimply(
        _ edits: [ConfigurationEdit]
    ) throws(ConfigurationError) -> Configuration {
        guard !isJoint else { throw .joint }
        var result = self
        try result.apply(edits)
        let removed = voters.count { !result.voters.contains($0) }
        let added = result.voters.count { !voters.contains($0) }
        guard removed + added <= 1 else { throw .tooManyVoters }
        result.tidy(after: self)
        return result
    }

    /// Returns the configuration that follows this joint one, in which only the new voters count.
    public func leaving() throws(ConfigurationError) -> Configuration {
        guard isJoint else { throw .notJoint }
        var result = self
        result.outgoing = []
        result.learners = Self.normalised(learners + learnersNext)
        result.learnersNext = []
        result.tidy(after: self)
        return result
    }

    private mutating func apply(_ edits: [ConfigurationEdit]) throws(ConfigurationError) {
        for edit in edits {
            let node = edit.node
            switch edit.kind {
            case .voter:
                remove(node)
                voters = Self.normalised(voters + [node])
            case .learner where learners.contains(node) || learnersNext.contains(node):
                break
            case .learner:
                remove(node)
                // An outgoing voter keeps its vote until the joint configuration ends.
                if outgoing.contains(node) {
                    learnersNext = Self.normalised(learnersNext + [node])
                } else {
                    learners = Self.normalised(learners + [node])
                }
            case .remove:
                remove(node)
            }
        }
        guard !voters.isEmpty else { throw .noVoters }
    }

    private mutating func remove(_ node: NodeID) {
        voters.removeAll { $0 == node }
        learners.removeAll { $0 == node }
        learnersNext.removeAll { $0 == node }
    }

    /// Retires the names of removed members, drops their addresses, and clears `joining` if it is not valid any more.
    private mutating func tidy(after old: Configuration) {
        let removed = old.members.filter { !isMember($0) }
        retired = Self.normalised(retired + removed).filter { !isMember($0) }
        addresses = addresses.filter { isMember($0.id) }
        if let current = joining,
            !learners.contains(current.node)
                || !(current.replacing.map { voters.contains($0) } ?? true)
        {
            joining = nil
        }
    }
}
