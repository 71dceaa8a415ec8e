/// Majority calculations for one set of voters, or for the two sets of a joint configuration (Raft thesis, 4.3).
///
/// Each result is computed from scratch, because a running count goes wrong when the configuration changes (rule 6).
package enum Quorum {
    /// The current result of an election.
    package enum Election: Hashable, Sendable {
        /// A majority of each voter set granted its vote.
        case won
        /// A majority is impossible, because too many voters of one set refused.
        case lost
        /// The election is undecided until more votes arrive.
        case pending
    }

    /// Returns the highest value that a majority of each set has reached.
    ///
    /// An empty set is ignored; if both sets are empty, the result is nil.
    package static func reached<Value: Comparable>(
        voters: [Value],
        outgoing: [Value]
    ) -> Value? {
        switch (reached(by: voters), reached(by: outgoing)) {
        case (let incoming?, let leaving?): min(incoming, leaving)
        case (let one?, nil), (nil, let one?): one
        case (nil, nil): nil
        }
    }

    /// Returns an election's result from each voter's reply, where nil means none yet; with no voters it is lost.
    package static func election(voters: [Bool?], outgoing: [Bool?]) -> Election {
        switch (election(in: voters), election(in: outgoing)) {
        case (.lost?, _), (_, .lost?): .lost
        case (.won?, .won?), (.won?, nil), (nil, .won?): .won
        case (nil, nil): .lost
        default: .pending
        }
    }

    private static func reached<Value: Comparable>(by values: [Value]) -> Value? {
        guard !values.isEmpty else { return nil }
        var sorted = values
        sorted.sort()
        return sorted[(sorted.count - 1) / 2]
    }

    private static func election(in votes: [Bool?]) -> Election? {
        guard !votes.isEmpty else { return nil }
        let majority = votes.count / 2 + 1
        let yes = votes.count { $0 == true }
        let no = votes.count { $0 == false }
        if yes >= majority { return .won }
        return votes.count - no < majority ? .lost : .pending
    }
}
