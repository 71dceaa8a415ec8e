/// The leader's handling of ticks, proposals and replies from its peers.
extension RaftCore {
    func slot(of peer: NodeID) -> Int? { peers.firstIndex { $0.id == peer } }

    mutating func tickAsLeader(_ effects: inout Effects) {
        guard !isQuorumSilent else {
            stepDown(.quorumSilent, &effects)
            return
        }
        giveUpTransferIfLate(&effects)
        guard role == .leader else { return }
        handOverIfUnfit(&effects)
        watchCatchUp(&effects)
        heartbeatElapsedTicks += 1
        // Between distant nodes a read round is always in flight. Start another now, or reads would wait for two
        // rounds.
        guard heartbeatElapsedTicks >= settings.heartbeatTicks else { return sendRound(&effects) }
        if reads.hasWaiting, commitIndex >= termStartIndex { reads.beginRound(at: commitIndex) }
        broadcastHeartbeat(&effects)
    }

    /// Whether no quorum has answered this leader for an election timeout (CheckQuorum).
    ///
    /// Such a leader may have been replaced, and must not keep its clients waiting (rule 4).
    private var isQuorumSilent: Bool {
        guard let lastSeen = quorum(own: now, of: { $0.lastSeenAt }) else { return false }
        return max(lastSeen, silenceCountsFrom).distance(to: now) >= settings.electionTicks
    }

    /// Returns the highest value that a majority of each voter set has reached, using `own` for this node (rule 6).
    func quorum<Value: Comparable>(own: Value, of value: (Progress) -> Value) -> Value? {
        var voters: [Value] = isOwnVoter ? [own] : []
        var outgoing: [Value] = isOwnOutgoing ? [own] : []
        for peer in peers {
            if peer.isVoter { voters.append(value(peer)) }
            if peer.isOutgoing { outgoing.append(value(peer)) }
        }
        if settings.has(.jointDecidedByIncoming) { outgoing = [] }
        return Quorum.reached(voters: voters, outgoing: outgoing)
    }

    /// The payload bytes of the current term's uncommitted entries.
    var uncommittedBytes: Int {
        guard role == .leader else { return 0 }
        let first = max(commitIndex.next, termStartIndex, log.window.first)
        return log.window.byteCount(from: first, through: log.lastIndex)
    }

    mutating func propose(_ proposal: Proposal, _ effects: inout Effects) {
        let result: ProposalResult
        if let refusal = refusal(of: proposal) {
            result = .refused(refusal)
        } else {
            let first = LogPosition(index: log.lastIndex.next, term: term)
            if !proposal.payloads.isEmpty { log.append(commands: proposal.payloads, term: term) }
            result = .accepted(first: first, count: proposal.payloads.count)
        }
        effects.proposalOutcomes.append(ProposalOutcome(token: proposal.token, result: result))
    }

    private func refusal(of proposal: Proposal) -> ProposalRefusal? {
        guard role == .leader else { return .notLeader(hint: leader) }
        if let transfer { return .transferring(to: transfer.target) }
        // A batch larger than the whole limit is still accepted when no other entry is uncommitted.
        let pending = uncommittedBytes
        guard pending > 0 else { return nil }
        let bytes = proposal.payloads.reduce(0) { $0 + $1.count }
        return pending + bytes > limits.uncommittedBytesMax ? .overloaded : nil
    }

    mutating func receive(
        _ reply: AppendReply,
        from sender: NodeID,
        _ effects: inout Effects
    ) {
        guard role == .leader, let slot = slot(of: sender) else { return }
        peers[slot].lastSeenAt = now
        let mode = peers[slot].mode
        switch reply {
        case .accepted(let match, let freeBytes, let applied):
            guard match <= log.lastIndex else {
                effects.events.append(.messageIgnored(from: sender, .acknowledgedTooMuch))
                return
            }
            let hasAdvanced = peers[slot].acknowledge(
                match,
                firstAvailable: log.snapshot.index.next
            )
            peers[slot].freeBytes = Int(clamping: freeBytes)
            if hasAdvanced {
                mustRecount = true
                if catchUp?.node == sender { catchUp?.lastProgressAt = now }
            }
            noteApplied(applied, at: slot)
        case .rejected(let previous, let hint):
            guard previous > peers[slot].match else {
                // The peer rejects an index that it has acknowledged before. Either the reply is a late duplicate or
                // the peer's disk lost data; the next heartbeat shows which.
                return
            }
            let common = log.terms.lastPosition(notAbove: hint).index
            _ = peers[slot].refuse(previous: previous, retryFrom: common.next)
        }
        reportMode(of: slot, was: mode, &effects)
    }

    mutating func receive(
        _ reply: HeartbeatReply,
        from sender: NodeID,
        _ effects: inout Effects
    ) {
        guard role == .leader, let slot = slot(of: sender) else { return }
        peers[slot].lastSeenAt = now
        peers[slot].resume()
        if reply.sequence > peers[slot].answeredSequence, reply.sequence <= reads.sequence {
            peers[slot].answeredSequence = reply.sequence
            mustRecount = true
        }
        noteApplied(reply.applied, at: slot)
        // The peer is alive but behind. An append may have been lost, so send an empty one to check its log.
        if peers[slot].match < log.lastIndex { peers[slot].needsAppend = true }
    }

    /// Records a peer's applied index, which a promotion or a leadership transfer may be waiting for.
    private mutating func noteApplied(_ applied: LogIndex, at slot: Int) {
        if applied > peers[slot].applied, catchUp?.node == peers[slot].id {
            catchUp?.lastProgressAt = now
        }
        peers[slot].applied = applied
    }

    mutating func peerUnreachable(_ peer: NodeID, _ effects: inout Effects) {
        guard role == .leader, let slot = slot(of: peer) else { return }
        let mode = peers[slot].mode
        if mode == .replicate { peers[slot].probe(from: peers[slot].match.next) }
        reportMode(of: slot, was: mode, &effects)
    }

    func reportMode(of slot: Int, was mode: ReplicationMode, _ effects: inout Effects) {
        guard peers[slot].mode != mode else { return }
        effects.events.append(.peerModeChanged(peers[slot].id, peers[slot].mode))
    }

    /// Sends each peer a heartbeat with the latest read round and the commit index.
    ///
    /// The commit index is capped at the peer's match index. A higher one could make the peer commit an entry that this
    /// leader never sent (rule 7).
    mutating func broadcastHeartbeat(_ effects: inout Effects) {
        heartbeatElapsedTicks = 0
        for slot in peers.indices { sendHeartbeat(to: slot, reads.sequence, &effects) }
    }

    mutating func sendHeartbeat(to slot: Int, _ sequence: UInt64, _ effects: inout Effects) {
        let commit = min(peers[slot].match, commitIndex)
        peers[slot].sentCommit = max(peers[slot].sentCommit, commit)
        let heartbeat = Message.heartbeat(Heartbeat(commit: commit, sequence: sequence))
        effects.send.append(
            Envelope(from: id, to: peers[slot].id, term: term, message: heartbeat)
        )
    }
}
