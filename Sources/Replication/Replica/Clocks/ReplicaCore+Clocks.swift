import Raft

/// What a replica does with clocks.
extension ReplicaCore {
    /// Asks and answers peers about the time, and finds what this turn's entries are stamped with.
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
        // A single clock may say where a log's time begins, but not in a log that has one further on.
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
            // The answer brings back when it was asked for.
            peerMessages.append((peer, .clockQuery(id: now.nanoseconds)))
        }
        if status.role == .leader, let successor = clocks.successor(now: now) {
            stepRaft(.transferLeadership(to: successor))
            // No admin waits for the outcome.
            raftEffects.transferOutcomes.removeAll(keepingCapacity: true)
        }
    }

    /// A peer asks for the time: it is told once this turn has it, and for its last question only.
    mutating func receiveClockQuery(_ id: UInt64, from peer: NodeID) {
        clockQueries.removeAll { $0.peer == peer }
        clockQueries.append((peer, id))
    }

    /// The log's time goes on from what was applied.
    mutating func noteLogTime(now: NodeInstant) {
        logClock.applied(
            through: machine.time,
            now: now,
            isLeader: isLeader
        )
    }
}
