import DequeModule
import Raft

/// Commands that only advance the state machine's time, such as those that end holds.
extension ReplicaCore {
    mutating func proposeTickIfDue(now: NodeInstant) {
        guard damage == nil, isLeader, mayStamp else { return }
        let isIdle = pending.isEmpty && queue.isEmpty && toApply.isEmpty
        guard
            let entry = machine.timerCommand(
                time: stamp,
                featureVersion: featureVersion,
                isIdle: isIdle
            ),
            mayProposeTick(now)
        else { return }
        lastTickAt = now
        lastProposal += 1
        proposing = (ProposalToken(rawValue: lastProposal), [.none])
        stepRaft(
            .propose(Proposal(token: ProposalToken(rawValue: lastProposal), payloads: [entry]))
        )
        takeProposalOutcomes()
    }

    /// Proposed and not applied.
    var ticksInFlight: Int { pending.count { if case .none = $0.origin { true } else { false } } }

    /// A request waits for all that are before it.
    private static var ticksInFlightMax: Int { 4 }

    /// One at a time, unless they take long: distant nodes would be idle for most of a round trip.
    private func mayProposeTick(_ now: NodeInstant) -> Bool {
        let inFlight = ticksInFlight
        return inFlight == 0
            || (inFlight < Self.ticksInFlightMax
                && now.nanoseconds(since: lastTickAt) >= settings.tickNanoseconds)
    }
}
