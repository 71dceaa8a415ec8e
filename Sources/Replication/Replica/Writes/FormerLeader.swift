import DequeModule
import Raft

/// What a follower still expects of a leader that has left off, and lives.
///
/// The election that a hand-over begins overtakes the old leader's last answers. So it is heard out, and what it
/// says that it hasn't taken goes to the next one. Nothing else goes anywhere meanwhile, so that requests keep their order.
struct FormerLeader<Request> {
    /// Who could be asked in the last turn.
    fileprivate var lastContacted: NodeID?
    /// Who is waited for, the term that it led, and until when.
    fileprivate var awaited: (id: NodeID, term: Term, until: NodeInstant)?
    /// What it hasn't taken, by the keys that these had among the forwarded.
    fileprivate(set) var takenBack: [UInt64: Request] = [:]

    var isAwaited: Bool { awaited != nil }
}

extension ReplicaCore {
    /// Whose answers this node counts on, and so keeps a connection with, though it may be no member any more.
    public var answeringLeader: NodeID? { formerLeader.awaited?.id ?? raft.leader }

    /// Keeps a forwarded request of which the leader says that it is in no log.
    mutating func takeBack(_ request: ForwardedRequest, id: UInt64, now: NodeInstant) {
        awaitFormerLeader(request.leader, of: request.term, now: now)
        formerLeader.takenBack[id] = request.queued
    }

    /// Begins and ends the wait, once in each turn; `leader` is who can be asked in this one.
    mutating func settleFormerLeader(requesting leader: NodeID?, now: NodeInstant) {
        if let requested = formerLeader.lastContacted, requested != raft.leader,
            let term = forwarded.values.map({ $0.term }).max()
        {
            awaitFormerLeader(requested, of: term, now: now)
        }
        formerLeader.lastContacted = leader
        guard let (_, term, until) = formerLeader.awaited else { return }
        // In its own term it would only be asked again.
        let hasSuccessor = raft.status.term > term
        guard now >= until || (forwarded.isEmpty && hasSuccessor) else { return }
        formerLeader.awaited = nil
        abandonForwarded(to: nil)
        if hasSuccessor { queueAgain(now: now) }
        for (_, request) in formerLeader.takenBack.sorted(by: { $0.key < $1.key }) {
            finish(request.origin, .noLeader)
        }
        formerLeader.takenBack = [:]
    }

    private mutating func awaitFormerLeader(_ leader: NodeID, of term: Term, now: NodeInstant) {
        guard !formerLeader.isAwaited else { return }
        let timeout = UInt64(settings.raft.electionTicks) * settings.tickNanoseconds
        formerLeader.awaited = (leader, term, now.advanced(byNanoseconds: timeout))
    }

    /// Only the last that were forwarded, without a gap: an earlier one would be done after a later one.
    private mutating func queueAgain(now: NodeInstant) {
        var id = lastForwardID
        while let request = formerLeader.takenBack[id], request.waitsUntil > now {
            formerLeader.takenBack[id] = nil
            queuedBytes += settings.writes.charge(for: request.entry.count)
            queue.prepend(request)
            id &-= 1
        }
    }
}
