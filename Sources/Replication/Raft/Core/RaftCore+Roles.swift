/// Changes of term, role and leader, each made in a single function so that its side effects are never missed.
extension RaftCore {
    /// Enters a higher term.
    ///
    /// The vote is cleared here and nowhere else (rule 2).
    mutating func adopt(_ higher: Term, _ effects: inout Effects) {
        precondition(
            higher > term,
            "only a higher term may be adopted, because adopting a term clears the vote"
        )
        if role == .leader { loseLeadership(.higherTerm, &effects) }
        change(hardState: HardState(term: higher, vote: nil))
        becomeFollower(&effects)
    }

    /// Becomes a follower with no known leader, and keeps the current term and vote.
    mutating func becomeFollower(_ effects: inout Effects) {
        if role != .follower {
            change(role: .follower, &effects)
            restartElectionTimer()
        }
        change(leader: nil, &effects)
        if settings.has(.forgetsVoteOnSteppingDown) {
            change(hardState: HardState(term: term, vote: nil))
        }
        ballots = []
        ownVoteTicket = nil
    }

    /// Gives up leadership and becomes a follower in the same term.
    mutating func stepDown(_ reason: LeadershipLoss, _ effects: inout Effects) {
        loseLeadership(reason, &effects)
        becomeFollower(&effects)
    }

    /// Reports the loss of leadership, fails all waiting reads, and clears the leader's state.
    mutating func loseLeadership(_ reason: LeadershipLoss, _ effects: inout Effects) {
        effects.events.append(.leadershipLost(term: term, reason))
        reads.failAll(.leadershipLost, into: &effects.readOutcomes)
        transfer = nil
        catchUp = nil
        peers = []
    }

    /// Records that a message arrived from the leader of the current term, and resets the election timer.
    mutating func noteLeaderContact(
        from sender: NodeID,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        if role == .leader { throw .twoLeaders(term: term, id, sender) }
        if role != .follower { becomeFollower(&effects) }
        change(leader: sender, &effects)
        leaderLastSeenAt = isLeaderLate ? nil : now
        electionsSkipped = 0
        electionElapsedTicks = 0
    }

    /// Whether this node leads, or has had a message from its leader within the minimum election timeout.
    var hasLiveLeader: Bool {
        if role == .leader { return true }
        guard leader != nil, let leaderLastSeenAt else { return false }
        return leaderLastSeenAt.distance(to: now) < settings.electionTicks
    }

    mutating func change(role newRole: Role, _ effects: inout Effects) {
        guard role != newRole else { return }
        role = newRole
        effects.events.append(.roleChanged(newRole, term: term))
    }

    mutating func change(leader newLeader: NodeID?, _ effects: inout Effects) {
        if newLeader == nil { leaderLastSeenAt = nil }
        guard leader != newLeader else { return }
        leader = newLeader
        effects.events.append(.leaderChanged(newLeader, term: term))
    }

    mutating func change(hardState new: HardState) {
        guard hardState != new else { return }
        // A pending acknowledgement and a verdict of lateness both concern the previous term's leader.
        if new.term != term {
            pendingAck = nil
            leaderIsLate(false)
        }
        hardState = new
        staged.hasHardState = true
        hardStateTicket = nextTicket
    }

    /// Updates this node's voter flags, and on a leader the list of peers, from the active configuration.
    mutating func refreshMembership() {
        let configuration = log.activeConfiguration.configuration
        isOwnVoter = configuration.voters.contains(id)
        isOwnOutgoing = configuration.outgoing.contains(id)
        guard role == .leader else { return }
        let known = peers
        peers = configuration.members.filter { $0 != id }.map { member in
            var progress =
                known.first { $0.id == member }
                ?? Progress(id: member, next: log.lastIndex.next, now: now)
            progress.isVoter = configuration.voters.contains(member)
            progress.isOutgoing = configuration.outgoing.contains(member)
            if progress.isVoter { progress.isNewLearner = false }
            return progress
        }
        if let current = catchUp, configuration.joining?.node != current.node { catchUp = nil }
        mustRecount = true
    }
}
