/// Keeps leadership away from an *unfit* node: one whose state machine can't apply entries, and so can't answer
/// clients.
///
/// Raft itself works without the state machine, so an unfit node still votes and acknowledges. It reports an applied
/// index of 0 and lets other nodes win the next elections. As leader it transfers leadership, but only to a node that
/// can apply entries, since any other transfer would gain nothing.
extension RaftCore {
    var isUnfit: Bool { now < unfitUntil }

    /// The applied index to report to the leader; 0 while this node is unfit, so that it is not chosen to lead.
    var reportedApplied: LogIndex { isUnfit ? 0 : appliedIndex }

    /// The index up to which the state machine needs no entries in memory.
    ///
    /// A state machine that waits for a snapshot needs no committed entries, because it reads them from disk later.
    var releasedIndex: LogIndex { lacksState ? commitIndex : appliedIndex }

    /// Marks this node as unfit to lead for ten election timeouts.
    ///
    /// The delay keeps a node whose disk is intermittently full from becoming leader whenever it has space again.
    mutating func markUnfit() {
        unfitUntil = now.advanced(by: 10 * settings.electionTicks)
    }

    /// Returns whether this unfit node should skip an election; it skips at most two in a row, then campaigns anyway.
    mutating func leavesElectionToOthers() -> Bool {
        guard isUnfit, electionsSkipped < 2, !otherVoters.isEmpty else { return false }
        electionsSkipped += 1
        return true
    }

    /// Returns whether the peer could lead: it is a voter, was seen recently, and its state machine keeps up with its
    /// log.
    func isFit(_ peer: Progress) -> Bool {
        peer.isVoter && peer.applied > 0 && peer.hasApplied(peer.match, limits)
            && peer.lastSeenAt.distance(to: now) < settings.electionTicks
    }

    mutating func handOverIfUnfit(_ effects: inout Effects) {
        if isApplyBlocked || lacksState { tryHandingOver(&effects) }
    }

    /// Starts a leadership transfer, unless no peer is fit to lead or the last attempt was too recent.
    mutating func tryHandingOver(_ effects: inout Effects) {
        guard transfer == nil, now >= handOverAfter, peers.contains(where: isFit) else { return }
        handOverAfter = now.advanced(by: 4 * settings.electionTicks)
        startTransfer(to: nil, reporting: false, &effects)
        if let transfer { effects.events.append(.handingOver(to: transfer.target)) }
    }
}
