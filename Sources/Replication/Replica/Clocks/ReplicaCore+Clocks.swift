import Raft

/// The replica's comparison of clocks with its peers, and its timestamps for log entries.
extension ReplicaCore {
    /// Exchanges clock queries and replies with the peers, and computes the timestamp for this turn's entries.
    mutating func readClocks(wallMicroseconds: UInt64, now: NodeInstant) {
        for (peer, id) in clockQueries {
            peerMessages.append((peer, .clockReply(id: id, wallMicroseconds: wallMicroseconds)))
        }
        clockQueries.removeAll(keepingCapacity: true)
        let status = raft.status
        let term = status.role == .leader ? status.term : nil
        if clocks.isDue(leadingIn: term, now: now) { queryClocks(status, now) }
        let shared = clocks.time(wall: wallMicroseconds, now: now)
        logTimeLead = shared.map { logClock.lead(over: $0, now: now) } ?? 0
        let isConfirmed = clocks.isConfirmed(now: now)
        // Without an agreed time, one clock may start the log's time only if no unapplied entry could have a stamp.
        let isTimeKnown = shared != nil || logClock.hasBegun || appliedIndex == status.last.index
        mayStamp = isConfirmed && isTimeKnown
        stamp = logClock.reading(
            now: now,
            shared: shared,
            own: clocks.beginning(wall: wallMicroseconds, now: now),
            isConfirmed: isConfirmed
        )
        if settings.raft.has(.stampsOwnClock) { stamp = wallMicroseconds }
    }

    private mutating func queryClocks(_ status: Status, _ now: NodeInstant) {
        let peers = clocks.beginQuery(
            status.configuration.configuration,
            leadingIn: status.role == .leader ? status.term : nil,
            now: now
        )
        for peer in peers {
            // The reply repeats the id, which gives this node the time at which it sent the query.
            peerMessages.append((peer, .clockQuery(id: now.nanoseconds)))
        }
        if status.role == .leader, let successor = clocks.successor(now: now) {
            stepRaft(.transferLeadership(to: successor))
            // No operator requested this transfer, so discard its outcome.
            raftEffects.transferOutcomes.removeAll(keepingCapacity: true)
        }
    }

    /// Queues a peer's clock query for a reply in this turn, replacing any earlier query from that peer.
    mutating func receiveClockQuery(_ id: UInt64, from peer: NodeID) {
        clockQueries.removeAll { $0.peer == peer }
        clockQueries.append((peer, id))
    }

    /// Updates the log clock from the timestamp of the last applied entry.
    mutating func noteLogTime(now: NodeInstant) {
        logClock.applied(
            through: machine.time,
            now: now,
            isLeader: isLeader
        )
    }
}
