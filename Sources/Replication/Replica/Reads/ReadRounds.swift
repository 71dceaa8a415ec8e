import Raft

/// The reads that are waiting, either for a quorum round to confirm a read index or for an index to be applied.
///
/// Reads and peers' queries that arrive together share one round. If there are none, a round still starts periodically
/// to renew the `StalenessProof`.
struct ReadRounds {
    struct Waiting {
        var ticket: ReadTicket
        var deadline: NodeInstant
    }

    struct Query {
        var peer: NodeID
        var id: UInt64
    }

    struct Round {
        var requestedAt: NodeInstant
        /// The leader that was queried; nil for a round that this node runs as leader.
        var leader: NodeID?
        var reads: [Waiting]
        var queries: [Query]
    }

    /// The reads that will share the next round.
    var gathered: [Waiting] = []
    var queries: [Query] = []
    /// The rounds in flight, by id.
    var rounds: [UInt64: Round] = [:]
    var lastRound: UInt64 = 0
    var lastBegunAt: NodeInstant?
    /// The reads whose index is known, and that wait for it to be applied.
    var waitingForApply: [(index: LogIndex, read: Waiting)] = []
    var verdicts: [(ticket: ReadTicket, verdict: ReadVerdict)] = []

    var waitingCount: Int { gathered.count + waitingForApply.count }

    mutating func add(
        _ ticket: ReadTicket,
        _ requirement: ReadRequirement,
        deadline: NodeInstant,
        applied: LogIndex,
        limit: Int
    ) {
        guard waitingCount < limit else {
            verdicts.append((ticket, .overloaded))
            return
        }
        let waiting = Waiting(ticket: ticket, deadline: deadline)
        switch requirement {
        case .quorumRound:
            gathered.append(waiting)
        case .applied(let index):
            wait(waiting, for: index, applied: applied)
        }
    }

    mutating func addQuery(from peer: NodeID, id: UInt64, limit: Int) {
        guard queries.count < limit else { return }
        queries.append(Query(peer: peer, id: id))
    }

    mutating func wait(_ read: Waiting, for index: LogIndex, applied: LogIndex) {
        if index <= applied {
            verdicts.append((read.ticket, .ready))
        } else {
            waitingForApply.append((index, read))
        }
    }

    mutating func applied(through index: LogIndex) {
        guard !waitingForApply.isEmpty else { return }
        var remaining: [(index: LogIndex, read: Waiting)] = []
        for entry in waitingForApply {
            if entry.index <= index {
                verdicts.append((entry.read.ticket, .ready))
            } else {
                remaining.append(entry)
            }
        }
        waitingForApply = remaining
    }

    mutating func expire(now: NodeInstant) {
        if gathered.contains(where: { $0.deadline <= now }) {
            for read in gathered where read.deadline <= now {
                verdicts.append((read.ticket, .timedOut))
            }
            gathered.removeAll { $0.deadline <= now }
        }
        if waitingForApply.contains(where: { $0.read.deadline <= now }) {
            for entry in waitingForApply where entry.read.deadline <= now {
                verdicts.append((entry.read.ticket, .timedOut))
            }
            waitingForApply.removeAll { $0.read.deadline <= now }
        }
    }
}

extension ReplicaCore {
    /// Starts a round for the waiting reads and queries, or just to renew the staleness bound if none started recently.
    mutating func beginReadRounds(requesting leader: NodeID?, now: NodeInstant) {
        let freshnessIsDue =
            reads.lastBegunAt.map { now.nanoseconds(since: $0) >= settings.freshnessNanoseconds }
            ?? true
        let isRequested = !reads.gathered.isEmpty || (isLeader && !reads.queries.isEmpty)
        if !isLeader, !reads.queries.isEmpty {
            for query in reads.queries {
                peerMessages.append((query.peer, .readIndexReply(id: query.id, index: nil)))
            }
            reads.queries.removeAll(keepingCapacity: true)
        }
        guard isRequested || freshnessIsDue, reads.rounds.count < settings.readRoundsMax,
            isLeader || leader != nil
        else { return }

        reads.lastRound &+= 1
        reads.lastBegunAt = now
        let round = ReadRounds.Round(
            requestedAt: now,
            leader: leader,
            reads: reads.gathered,
            queries: reads.queries
        )
        reads.gathered.removeAll(keepingCapacity: true)
        reads.queries.removeAll(keepingCapacity: true)
        reads.rounds[reads.lastRound] = round
        if let leader {
            peerMessages.append((leader, .readIndexQuery(id: reads.lastRound)))
        } else {
            stepRaft(.read(ReadToken(rawValue: reads.lastRound)))
        }
    }

    mutating func takeReadOutcomes() {
        for outcome in raftEffects.readOutcomes {
            switch outcome.result {
            case .confirmed(let index):
                finishRound(outcome.token.rawValue, from: nil, index: index)
            case .failed:
                finishRound(outcome.token.rawValue, from: nil, index: nil)
            }
        }
        raftEffects.readOutcomes.removeAll(keepingCapacity: true)
    }

    /// Finishes a round, which was confirmed at `index` or has failed if `index` is nil.
    ///
    /// Peers' queries are answered either way, and the local reads of a failed round join the next one.
    mutating func finishRound(_ id: UInt64, from sender: NodeID?, index: LogIndex?) {
        guard let round = reads.rounds[id], round.leader == sender else { return }
        reads.rounds[id] = nil
        for query in round.queries {
            peerMessages.append((query.peer, .readIndexReply(id: query.id, index: index)))
        }
        guard let index else {
            reads.gathered.append(contentsOf: round.reads)
            return
        }
        freshness.confirm(index: index, requestedAt: round.requestedAt, applied: applied)
        for read in round.reads {
            reads.wait(read, for: index, applied: applied)
        }
    }

    mutating func expireReads(now: NodeInstant) {
        let timeout = settings.readRoundNanoseconds
        abandonRounds { now.nanoseconds(since: $0.requestedAt) >= timeout }
        reads.expire(now: now)
    }

    /// Fails the rounds that match `isLost`, so that their reads join the next round.
    mutating func abandonRounds(where isLost: (ReadRounds.Round) -> Bool) {
        var lost: [(id: UInt64, leader: NodeID?)] = []
        for (id, round) in reads.rounds where isLost(round) { lost.append((id, round.leader)) }
        for (id, leader) in lost.sorted(by: { $0.id < $1.id }) {
            finishRound(id, from: leader, index: nil)
        }
    }
}
