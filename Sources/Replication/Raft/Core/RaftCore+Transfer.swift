/// Deliberate leadership transfer (Raft thesis, section 3.10; rule 16).
extension RaftCore {
    mutating func startTransfer(
        to wanted: NodeID?,
        reporting isRequested: Bool = true,
        _ effects: inout Effects
    ) {
        let outcome = beginTransfer(to: wanted)
        if isRequested { effects.transferOutcomes.append(outcome) }
        if case .started = outcome { offerTransferIfCaughtUp(&effects) }
    }

    private mutating func beginTransfer(to wanted: NodeID?) -> TransferOutcome {
        guard role == .leader else { return .refused(.notLeader(hint: leader)) }
        if let transfer { return .refused(.transferring(to: transfer.target)) }
        // Choose the voter that needs the least catching up, and break ties by name. A voter that is not fit to lead is
        // chosen only if there is no other.
        var candidates = peers.filter { $0.isVoter && (wanted == nil || $0.id == wanted) }
        let fit = candidates.filter(isFit)
        if !fit.isEmpty { candidates = fit }
        guard let best = candidates.map(\.match).max(),
            let target = candidates.first(where: { $0.match == best })
        else { return .refused(.notAnotherVoter) }
        transfer = Transfer(target: target.id, startedAt: now)
        return .started(target: target.id)
    }

    /// Sends `TimeoutNow` to the transfer's target once the target has the whole log and all of it is committed.
    ///
    /// Proposals are stopped during a transfer, so the end of the log is fixed. The transfer waits for the commit
    /// because clients never learn the outcome of entries that are uncommitted when leadership ends.
    mutating func offerTransferIfCaughtUp(_ effects: inout Effects) {
        guard let current = transfer, !current.isOffered, commitIndex == log.lastIndex,
            let slot = slot(of: current.target), peers[slot].match == log.lastIndex,
            peers[slot].hasApplied(log.lastIndex, limits)
        else { return }
        transfer?.isOffered = true
        reply(.timeoutNow(TimeoutNow(last: log.last)), to: current.target, &effects)
        effects.events.append(.transferOffered(to: current.target))
    }

    mutating func giveUpTransferIfLate(_ effects: inout Effects) {
        guard let current = transfer,
            current.startedAt.distance(to: now) >= settings.electionTicks
        else { return }
        transfer = nil
        effects.events.append(.transferAbandoned(to: current.target))
        if !isOwnVoter, !isOwnOutgoing { stepDown(.removed, &effects) }
    }

    mutating func receive(
        _ order: TimeoutNow,
        from sender: NodeID,
        _ effects: inout Effects
    ) {
        guard role != .leader, order.last == log.last, mayCampaign else { return }
        campaign(isForced: true, &effects)
    }
}
