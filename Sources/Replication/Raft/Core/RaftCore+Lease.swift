/// Lease-based reads, for deployments that trust their clock rates (Raft thesis, section 6.4.1; rule 15).
///
/// After a message from the leader, a voter grants no vote for an election timeout on its own clock. So the leader may
/// confirm reads alone for nearly as long, counted from when it *sent* the round that a quorum answered:
///
///     leader     send ───────────── lease ───────────┤ drift ├
///     follower        receive ───────── no vote ──────────────┤
///
/// After a pause, the driver must deliver the missed ticks before any other input.
extension RaftCore {
    var holdsLease: Bool {
        guard let lease = settings.lease, role == .leader, commitIndex >= termStartIndex,
            transfer == nil, !hasOfferedTransfer, let since = leaseRounds.confirmedAt
        else { return false }
        // Allow a tick for rounding at each end: both the follower and this leader count time in whole ticks.
        let ticks =
            (settings.electionTicks - 1) * (1000 - lease.driftPerMille)
            / (1000 + lease.driftPerMille)
        return since.distance(to: now) + 1 < ticks
    }

    /// Whether a leader's lease may still depend on this node granting no vote.
    var owesLease: Bool { settings.lease != nil && now < leaseOwedUntil }
}

/// The send times of heartbeat rounds, from which the leader's lease is measured.
struct LeaseRounds: Sendable {
    private var sent: [(sequence: UInt64, at: Tick)] = []
    private(set) var confirmedAt: Tick?

    mutating func begin(_ sequence: UInt64, at now: Tick) { sent.append((sequence, now)) }

    mutating func confirm(through sequence: UInt64) {
        guard let last = sent.lastIndex(where: { $0.sequence <= sequence }) else { return }
        confirmedAt = sent[last].at
        sent.removeFirst(last + 1)
    }
}
