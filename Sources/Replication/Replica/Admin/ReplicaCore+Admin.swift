import Raft

/// The admin requests in progress at this node, which forwards them to the leader unless it leads itself.
struct AdminRequests {
    enum Origin {
        case local(AdminToken)
        case peer(NodeID, id: UInt64)
    }

    struct Forwarded {
        var token: AdminToken
        var leader: NodeID
        var deadline: NodeInstant
    }

    /// The requests that are waiting for a leader to be known.
    var waiting: [(token: AdminToken, request: AdminRequest, deadline: NodeInstant)] = []
    var forwarded: [UInt64: Forwarded] = [:]
    var lastID: UInt64 = 0
    /// The origin of the request that the Raft core is deciding in the current step.
    var requesting: Origin?
    var results: [(token: AdminToken, result: AdminResult)] = []

    var count: Int { waiting.count + forwarded.count }
}

extension ReplicaCore {
    mutating func administer(
        _ token: AdminToken,
        _ request: AdminRequest,
        deadline: NodeInstant
    ) {
        guard admin.count < settings.adminRequestsMax else {
            admin.results.append((token, .noLeader))
            return
        }
        admin.waiting.append((token, request, deadline))
    }

    /// Decides the waiting admin requests on a leader, or forwards them on a follower; without a leader they keep
    /// waiting.
    mutating func settleAdmin(requesting leader: NodeID?, now: NodeInstant) {
        guard admin.count > 0 else { return }
        if isLeader {
            let waiting = admin.waiting
            admin.waiting = []
            for entry in waiting { decide(entry.request, for: .local(entry.token)) }
        } else if let leader {
            for entry in admin.waiting {
                admin.lastID &+= 1
                admin.forwarded[admin.lastID] = AdminRequests.Forwarded(
                    token: entry.token,
                    leader: leader,
                    deadline: entry.deadline
                )
                peerMessages.append((leader, .admin(id: admin.lastID, entry.request)))
            }
            admin.waiting = []
        }
        expireAdmin(now: now)
    }

    /// Handles an admin request that a peer forwarded, which is never forwarded a second time.
    mutating func receive(_ request: AdminRequest, id: UInt64, from peer: NodeID) {
        guard isLeader else {
            peerMessages.append((peer, .adminReply(id: id, .noLeader)))
            return
        }
        decide(request, for: .peer(peer, id: id))
    }

    mutating func receive(_ result: AdminResult, id: UInt64, from sender: NodeID) {
        guard let request = admin.forwarded[id], request.leader == sender else { return }
        admin.forwarded[id] = nil
        admin.results.append((request.token, result))
    }

    /// Passes an admin request to the Raft core, which answers within the same step, and delivers the result.
    private mutating func decide(_ request: AdminRequest, for origin: AdminRequests.Origin) {
        admin.requesting = origin
        if case .change(.raise(let level), _) = request, let result = answer(toRaising: level) {
            answerAdmin(result)
            return
        }
        switch request {
        case .change(let change, let expecting):
            stepRaft(
                .changeMembership(
                    MembershipRequest(
                        token: MembershipToken(rawValue: 0),
                        change: change,
                        expecting: expecting
                    )
                )
            )
        case .transferLeadership(let target):
            stepRaft(.transferLeadership(to: target))
        }
        for outcome in raftEffects.membershipOutcomes { answerAdmin(AdminResult(outcome.result)) }
        for outcome in raftEffects.transferOutcomes { answerAdmin(AdminResult(outcome)) }
        raftEffects.membershipOutcomes.removeAll(keepingCapacity: true)
        raftEffects.transferOutcomes.removeAll(keepingCapacity: true)
    }

    /// Returns the result of a request to raise the feature version, or nil if the Raft core should append the change.
    ///
    /// The version may be raised only when every member is known to support it.
    private func answer(toRaising level: UInt8) -> AdminResult? {
        let active = raft.status.configuration
        if active.configuration.level >= level, active.index <= raft.status.commitIndex {
            return .accepted(active.index)
        }
        guard Int(level) < Machine.peerVersions.count else {
            return .refused(.behind(id))
        }
        let needed = Machine.peerVersion(of: level)
        let behind = active.configuration.members.first {
            $0 != id && versions[$0] ?? PeerMessage.versions.lowerBound < needed
        }
        return behind.map { member in
            versions[member] == nil
                ? .refused(AdminRefusal(.memberBehind, "\(member) can't be reached"))
                : .refused(.behind(member))
        }
    }

    private mutating func answerAdmin(_ result: AdminResult) {
        guard let origin = admin.requesting else { return }
        admin.requesting = nil
        switch origin {
        case .local(let token): admin.results.append((token, result))
        case .peer(let peer, let id): peerMessages.append((peer, .adminReply(id: id, result)))
        }
    }

    /// Reports an unknown outcome for all admin requests forwarded to a peer whose reply can't arrive any more.
    mutating func abandonAdmin(to peer: NodeID) {
        let lost = admin.forwarded.filter { $0.value.leader == peer }
        for id in lost.keys.sorted() {
            guard let request = admin.forwarded.removeValue(forKey: id) else { continue }
            admin.results.append((request.token, .unknown))
        }
    }

    private mutating func expireAdmin(now: NodeInstant) {
        for entry in admin.waiting where entry.deadline <= now {
            admin.results.append((entry.token, .noLeader))
        }
        admin.waiting.removeAll { $0.deadline <= now }
        // Wait briefly for a former leader's reply, which can arrive after the election that its transfer started.
        let latest = now.advanced(byNanoseconds: settings.leaderAnswerNanoseconds)
        for (id, request) in admin.forwarded where request.leader != raft.leader {
            admin.forwarded[id]?.deadline = min(request.deadline, latest)
        }
        for id in admin.forwarded.filter({ $0.value.deadline <= now }).keys.sorted() {
            guard let request = admin.forwarded.removeValue(forKey: id) else { continue }
            admin.results.append((request.token, .unknown))
        }
    }
}

extension AdminRefusal {
    fileprivate static func behind(_ member: NodeID) -> AdminRefusal {
        AdminRefusal(.memberBehind, "\(member) runs an older release and must be upgraded")
    }
}
