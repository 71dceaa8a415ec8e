import DequeModule
import Raft

/// A follower's wait for the last replies of a leader that has stepped down but is still alive.
///
/// The election that a leadership transfer starts can finish before the old leader's last replies arrive. So the
/// follower waits for them, and sends the requests that the old leader did not accept to the new one. It forwards
/// nothing else meanwhile, so that requests keep their order.
struct FormerLeader<Request> {
    /// The leader to which requests could be sent in the previous turn.
    fileprivate var lastContacted: NodeID?
    /// The former leader whose replies are awaited, the term that it led, and the end of the wait.
    fileprivate var awaited: (id: NodeID, term: Term, until: NodeInstant)?
    /// The requests that the former leader did not accept, by their keys in `forwarded`.
    fileprivate(set) var takenBack: [UInt64: Request] = [:]

    var isAwaited: Bool { awaited != nil }
}

extension ReplicaCore {
    /// The current or former leader whose replies this node expects.
    ///
    /// The driver keeps its connection to that node, even if the node has been removed from the cluster.
    public var answeringLeader: NodeID? { formerLeader.awaited?.id ?? raft.leader }

    /// Saves a forwarded request that the leader did not append, so that it can be sent to the next leader.
    mutating func takeBack(_ request: ForwardedRequest, id: UInt64, now: NodeInstant) {
        awaitFormerLeader(request.leader, of: request.term, now: now)
        formerLeader.takenBack[id] = request.queued
    }

    /// Starts or ends the wait for a former leader, once per turn; `leader` is the leader that is reachable now.
    mutating func settleFormerLeader(requesting leader: NodeID?, now: NodeInstant) {
        if let requested = formerLeader.lastContacted, requested != raft.leader,
            let term = forwarded.values.map({ $0.term }).max()
        {
            awaitFormerLeader(requested, of: term, now: now)
        }
        formerLeader.lastContacted = leader
        guard let (_, term, until) = formerLeader.awaited else { return }
        // Requeue only in a later term; in the same term the requests would go to the same node again.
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

    /// Requeues the returned requests, but only the unbroken run that was forwarded last.
    ///
    /// Requeuing an earlier request would execute it after a later one that the old leader accepted.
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
