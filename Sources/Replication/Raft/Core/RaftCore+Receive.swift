/// The entry point for all messages, which checks each message's term before dispatching it.
extension RaftCore {
    mutating func receive(
        _ envelope: Envelope,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        guard envelope.to == id else {
            effects.events.append(.messageIgnored(from: envelope.from, .misaddressed))
            return
        }
        // A pre-vote names a term that no node has entered yet, so it never raises the receiver's term.
        switch envelope.message {
        case .preVoteRequest(let request):
            answer(request, from: envelope.from, requestedTerm: envelope.term, &effects)
            return
        case .preVoteReply(let reply) where reply.isGranted:
            guard envelope.term == term.next else { return }
            receive(reply, from: envelope.from, &effects)
            return
        case .preVoteReply(let reply) where envelope.term <= term:
            receive(reply, from: envelope.from, &effects)
            return
        case .voteRequest(let request)
        where envelope.term > term && !request.isForced && hasLiveLeader:
            // Don't even adopt the term: a node that lost contact must not depose a leader that the others still reach
            // (Raft thesis, section 4.2.3). Forced elections are exempt, as the leader requested them.
            refuseVote(to: envelope.from, &effects)
            return
        default:
            break
        }
        if envelope.term < term {
            answerStale(envelope, &effects)
            return
        }
        if envelope.term > term { adopt(envelope.term, &effects) }
        try receiveOfThisTerm(envelope, &effects)
    }

    private mutating func receiveOfThisTerm(
        _ envelope: Envelope,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        let sender = envelope.from
        switch envelope.message {
        case .append(let append):
            try noteLeaderContact(from: sender, &effects)
            try receive(append, from: sender, &effects)
        case .appendReply(let reply):
            receive(reply, from: sender, &effects)
        case .heartbeat(let heartbeat):
            try noteLeaderContact(from: sender, &effects)
            receive(heartbeat, from: sender, &effects)
        case .heartbeatReply(let reply):
            receive(reply, from: sender, &effects)
        case .voteRequest(let request):
            answer(request, from: sender, &effects)
        case .voteReply(let reply):
            try receive(reply, from: sender, &effects)
        case .timeoutNow(let order):
            receive(order, from: sender, &effects)
        case .snapshot(let offer):
            try noteLeaderContact(from: sender, &effects)
            receive(offer, from: sender, &effects)
        case .snapshotReply(let reply):
            receive(reply, from: sender, &effects)
        case .preVoteRequest, .preVoteReply:
            break  // already handled in `receive`
        }
    }

    /// Replies to a message from an older term, so that its sender learns the current term.
    ///
    /// An old leader steps down when it gets the reply, which lets a node with a higher term rejoin (rule 4).
    private mutating func answerStale(_ envelope: Envelope, _ effects: inout Effects) {
        switch envelope.message {
        case .voteRequest:
            refuseVote(to: envelope.from, &effects)
        case .append(let append):
            let hint = log.terms.lastPosition(notAbove: append.previous)
            reply(
                .appendReply(.rejected(previous: append.previous.index, hint: hint)),
                to: envelope.from,
                &effects
            )
        case .heartbeat, .snapshot:
            let noRound = HeartbeatReply(sequence: 0, applied: reportedApplied)
            reply(.heartbeatReply(noRound), to: envelope.from, &effects)
        case .preVoteRequest, .preVoteReply, .voteReply, .appendReply, .heartbeatReply,
            .timeoutNow, .snapshotReply:
            break
        }
    }

    private mutating func answer(
        _ request: PreVoteRequest,
        from requester: NodeID,
        requestedTerm: Term,
        _ effects: inout Effects
    ) {
        // In the current term this node may already have voted; in a later term its vote is still free.
        let isFree =
            requestedTerm > term
            || (requestedTerm == term
                && (hardState.vote == requester || (hardState.vote == nil && leader == nil)))
        let isGranted =
            isFree && !hasLiveLeader
            && (request.last.isAtLeastAsUpToDate(as: log.last)
                || settings.has(.votesForShorterLog))
        // A refusal carries this node's own term, so that a requester with an older term adopts it (rule 3).
        let reply = Message.preVoteReply(PreVoteReply(isGranted: isGranted))
        effects.send.append(
            Envelope(
                from: id,
                to: requester,
                term: isGranted ? requestedTerm : term,
                message: reply
            )
        )
    }

    private mutating func answer(
        _ request: VoteRequest,
        from candidate: NodeID,
        _ effects: inout Effects
    ) {
        let isFree = hardState.vote == candidate || (hardState.vote == nil && leader == nil)
        let isUpToDate =
            request.last.isAtLeastAsUpToDate(as: log.last) || settings.has(.votesForShorterLog)
        guard isFree, isUpToDate else {
            refuseVote(to: candidate, &effects)
            return
        }
        if hardState.vote == nil {
            change(hardState: HardState(term: term, vote: candidate))
            effects.events.append(.voted(candidate, term: term))
        }
        restartElectionTimer()
        let reply = Message.voteReply(VoteReply(isGranted: true))
        if settings.has(.votesBeforeDurable) {
            self.reply(reply, to: candidate, &effects)
            return
        }
        sendDurably(
            Envelope(from: id, to: candidate, term: term, message: reply),
            &effects
        )
    }

    private mutating func refuseVote(to candidate: NodeID, _ effects: inout Effects) {
        reply(.voteReply(VoteReply(isGranted: false)), to: candidate, &effects)
    }

    /// Sends a reply at once, without waiting for the disk; the reply must not promise that anything is durable.
    mutating func reply(_ message: Message, to receiver: NodeID, _ effects: inout Effects) {
        effects.send.append(Envelope(from: id, to: receiver, term: term, message: message))
    }
}
