import DequeModule
import Raft

/// Proposes *ticks*: entries that only advance the state machine's time, for example to expire holds.
extension ReplicaCore {
    mutating func proposeTickIfDue(now: NodeInstant) {
        guard damage == nil, isLeader, mayStamp else { return }
        let isIdle = pending.isEmpty && queue.isEmpty && toApply.isEmpty
        guard
            let entry = machine.timerCommand(
                time: stamp,
                featureVersion: raft.featureVersion,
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

    /// The number of tick entries that are proposed and not yet applied.
    var ticksInFlight: Int { pending.count { if case .none = $0.origin { true } else { false } } }

    /// The maximum number of tick entries in flight, which is low because a request waits for all ticks ahead of it.
    private static var ticksInFlightMax: Int { 4 }

    /// Returns whether another tick entry may be proposed.
    ///
    /// Normally one is in flight at a time. More are allowed when commits are slow, or distant nodes would be idle for
    /// most of each round trip.
    private func mayProposeTick(_ now: NodeInstant) -> Bool {
        let inFlight = ticksInFlight
        return inFlight == 0
            || (inFlight < Self.ticksInFlightMax
                && now.nanoseconds(since: lastTickAt) >= settings.tickNanoseconds)
    }
}
