import Bytes

/// Elections: the pre-vote, the vote, and becoming leader (Raft thesis, sections 3.4 and 9.6).
extension RaftCore {
    /// Whether this node may start an election.
    ///
    /// It must be a voter, its disk must not be stalled or recently slow (rule 18), and it must not be fetching or
    /// installing a snapshot (rule 26).
    var mayCampaign: Bool {
        (isOwnVoter || isOwnOutgoing || isLeavingUncommitted) && !isStorageStalled
            && now >= holdOffUntil
            && fetching == nil && !isInstalling
    }

    /// Whether this node lost its vote in a configuration that is not yet known to be committed.
    ///
    /// Such a node must still campaign. It may be the only node that has that entry, and then no other node can be
    /// elected (Raft thesis, section 4.2.2):
    ///
    ///     n1   joint {n2} {n1 n2}, left {n2}     has no vote, but has the longer log
    ///     n2   joint {n2} {n1 n2}                needs n1's vote, which n1 refuses
    private var isLeavingUncommitted: Bool {
        log.activeConfiguration.index > commitIndex
            && log.configurations.contains { $0.configuration.isVoter(id) }
    }

    mutating func restartElectionTimer() {
        electionElapsedTicks = 0
        electionDeadlineTicks = random.ticks(in: settings.electionDeadlineTicks)
    }

    /// Advances the election timer by a tick, except while an election waits for this node to write its term or vote.
    ///
    /// Without that pause, every election would time out on slow disks (rule 18).
    mutating func advanceElectionTimer(_ effects: inout Effects) {
        let waitsForDisk = leader == nil && !storage.isDone(hardStateTicket)
        if !waitsForDisk {
            electionElapsedTicks += 1
            if electionElapsedTicks >= electionDeadlineTicks { electionTimerFired(&effects) }
        } else if role == .candidate, electionDeadlineTicks < 10 * settings.electionTicks {
            // Extend the deadline: the voters' disks may be equally slow, and may have another write to finish first.
            electionDeadlineTicks += 2
        }
    }

    mutating func electionTimerFired(_ effects: inout Effects) {
        restartElectionTimer()
        guard mayCampaign, !leavesElectionToOthers() else {
            // A node that may not campaign must still stop directing clients to the silent leader.
            change(leader: nil, &effects)
            return
        }
        startPreVote(&effects)
    }

    /// Requests pre-votes from the other voters.
    ///
    /// The node forgets its leader first. Otherwise it would refuse other nodes' pre-votes for the sake of a leader
    /// that it has given up on (rule 4).
    private mutating func startPreVote(_ effects: inout Effects) {
        change(role: .preCandidate, &effects)
        change(leader: nil, &effects)
        ownVoteTicket = nil
        ballots = [Ballot(voter: id, isGranted: true)]
        let request = Message.preVoteRequest(PreVoteRequest(last: log.last))
        for voter in otherVoters {
            effects.send.append(Envelope(from: id, to: voter, term: term.next, message: request))
        }
        settlePreVote(&effects)
    }

    /// Starts a real election in the next term.
    ///
    /// The vote requests imply this node's vote for itself, so they are sent only once that vote is durable (rule 1).
    mutating func campaign(isForced: Bool, _ effects: inout Effects) {
        change(hardState: HardState(term: term.next, vote: id))
        change(role: .candidate, &effects)
        change(leader: nil, &effects)
        restartElectionTimer()
        ballots = []
        let ticket = nextTicket
        ownVoteTicket = ticket
        let request = Message.voteRequest(VoteRequest(last: log.last, isForced: isForced))
        for voter in otherVoters {
            let envelope = Envelope(from: id, to: voter, term: term, message: request)
            effects.sendAfter.append(DeferredEnvelope(ticket: ticket, envelope: envelope))
        }
    }

    mutating func receive(
        _ reply: PreVoteReply,
        from voter: NodeID,
        _ effects: inout Effects
    ) {
        guard role == .preCandidate else { return }
        record(Ballot(voter: voter, isGranted: reply.isGranted))
        settlePreVote(&effects)
    }

    mutating func receive(
        _ reply: VoteReply,
        from voter: NodeID,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        guard role == .candidate else { return }
        try count(Ballot(voter: voter, isGranted: reply.isGranted), &effects)
    }

    /// Counts a vote in a real election, and changes role if that decides the election.
    mutating func count(_ ballot: Ballot, _ effects: inout Effects) throws(FatalViolation) {
        record(ballot)
        switch tally {
        case .won: try becomeLeader(&effects)
        case .lost: becomeFollower(&effects)
        case .pending: break
        }
    }

    private mutating func settlePreVote(_ effects: inout Effects) {
        switch tally {
        case .won: campaign(isForced: false, &effects)
        case .lost: becomeFollower(&effects)
        case .pending: break
        }
    }

    /// Records a voter's first ballot, and ignores later ones and those of non-voters.
    private mutating func record(_ ballot: Ballot) {
        guard log.activeConfiguration.configuration.isVoter(ballot.voter),
            !ballots.contains(where: { $0.voter == ballot.voter })
        else { return }
        ballots.append(ballot)
    }

    private var tally: Quorum.Election {
        let configuration = log.activeConfiguration.configuration
        let decidesAlone = settings.has(.jointDecidedByIncoming)
        return Quorum.election(
            voters: configuration.voters.map(answer(of:)),
            outgoing: decidesAlone ? [] : configuration.outgoing.map(answer(of:))
        )
    }

    private func answer(of voter: NodeID) -> Bool? {
        ballots.first { $0.voter == voter }?.isGranted
    }

    var otherVoters: [NodeID] {
        let configuration = log.activeConfiguration.configuration
        return configuration.members.filter { $0 != id && configuration.isVoter($0) }
    }

    /// Becomes leader and appends a no-op, because a leader can commit only through an entry of its own term (rule 5).
    private mutating func becomeLeader(_ effects: inout Effects) throws(FatalViolation) {
        change(role: .leader, &effects)
        change(leader: id, &effects)
        ballots = []
        heartbeatElapsedTicks = 0
        termStartIndex = log.lastIndex.next
        peers = []
        catchUp = nil
        refreshMembership()
        if log.lastIndex == 0, let ledger = settings.proposedLedger {
            // The voters stay the same, so this configuration can take the no-op's place (rule 30).
            var first = log.activeConfiguration.configuration
            first.ledger = ledger
            first.level = settings.proposedFeatureVersion
            try log.append(
                Entry(
                    term: term,
                    index: termStartIndex,
                    kind: .configuration,
                    payload: first.encoded
                )
            )
            configurationChanged(&effects)
        } else {
            try log.append(Entry(term: term, index: termStartIndex, kind: .noop, payload: []))
        }
        mustRecount = true
    }
}

extension SplitMix64 {
    /// Returns a random number of ticks in the range.
    ///
    /// The modulo bias is below 2⁻⁵⁰ for ranges this short.
    mutating func ticks(in range: ClosedRange<Int>) -> Int {
        range.lowerBound + Int(next() % UInt64(range.count))
    }
}
