/// Who can lead: a node whose state machine doesn't apply answers nobody, however good its log is.
///
/// Everything else goes on without a state machine, so such a node still votes and acknowledges. It tells
/// its leader that it has applied nothing, lets others win the next elections, and hands over when it
/// leads; but only to one that can apply, for where nobody can there is nothing to be won.
extension RaftCore {
    var isUnfit: Bool { now < unfitUntil }

    /// What peers are told of the state machine: nothing that they would count on.
    var reportedApplied: LogIndex { isUnfit ? 0 : appliedIndex }

    /// Up to here entries needn't stay in memory for the state machine; one that waits for a copy reads them later.
    var releasedIndex: LogIndex { lacksState ? commitIndex : appliedIndex }

    /// A disk that is full now and then would otherwise take leadership each time that it isn't.
    mutating func markUnfit() {
        unfitUntil = now.advanced(by: 10 * settings.electionTicks)
    }

    /// Whether the next election is for others; when nobody has won two of them, this node stands.
    mutating func leavesElectionToOthers() -> Bool {
        guard isUnfit, electionsLeft < 2, !otherVoters.isEmpty else { return false }
        electionsLeft += 1
        return true
    }

    /// A voter that lives, and whose state machine keeps up with its log.
    func isFit(_ peer: Progress) -> Bool {
        peer.isVoter && peer.applied > 0 && peer.hasApplied(peer.match, limits)
            && peer.lastSeenAt.distance(to: now) < settings.electionTicks
    }

    mutating func handOverIfUnfit(_ effects: inout Effects) {
        if isApplyBlocked || lacksState { tryHandingOver(&effects) }
    }

    /// Begins a transfer, unless nobody is fit or one was tried a moment ago.
    mutating func tryHandingOver(_ effects: inout Effects) {
        guard transfer == nil, now >= handOverAfter, peers.contains(where: isFit) else { return }
        handOverAfter = now.advanced(by: 4 * settings.electionTicks)
        startTransfer(to: nil, reporting: false, &effects)
        if let transfer { effects.events.append(.handingOver(to: transfer.target)) }
    }
}
