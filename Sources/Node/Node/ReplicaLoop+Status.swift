import Ledger
import Logging
import NIOCore
import NodeInterface
import Raft
import RaftTransport

/// What the loop says of itself.
extension ReplicaLoop {
    func note(_ event: Event) {
        switch event {
        case .roleChanged(let role, let term):
            if role == .candidate { counters.elections += 1 }
            logger.info(
                "role changed",
                metadata: ["raft.role": "\(role)", "raft.term": "\(term)"]
            )
        case .leaderChanged(let leader, let term):
            counters.leaderChanges += 1
            // Terms without a leader bring no such event, however many there are.
            logger.notice(
                leader == nil ? "leader lost" : "leader found",
                metadata: [
                    "raft.leader": "\(leader?.name ?? "none")", "raft.term": "\(term)",
                ]
            )
        case .leadershipLost(let term, let loss):
            logger.notice(
                "leadership lost",
                metadata: ["raft.term": "\(term)", "raft.reason": "\(loss)"]
            )
        case .configurationActivated(let logged):
            logger.notice(
                "members changed",
                metadata: [
                    "raft.index": "\(logged.index)",
                    "raft.voters": "\(logged.configuration.voters)",
                    "raft.outgoing": "\(logged.configuration.outgoing)",
                    "raft.learners": "\(logged.configuration.learners)",
                ]
            )
            dialPeers()
        case .membershipGaveUp(let node, let reason):
            logger.warning(
                "promotion given up",
                metadata: ["raft.node": "\(node)", "raft.reason": "\(reason)"]
            )
            givenUp = AbandonedPromotion(
                node: node,
                reason: reason,
                configurationIndex: Position(core.raftStatus.configuration.index.rawValue)
            )
        case .handingOver(let target):
            counters.handovers += 1
            logger.warning(
                "leadership is handed over, this node can't apply or write",
                metadata: ["raft.node": "\(target)"]
            )
        case .transferAbandoned(let target):
            logger.warning("transfer of leadership given up", metadata: ["raft.node": "\(target)"])
        case .storageStalled(let isStalled):
            logger.warning("log disk stalled", metadata: ["stalled": "\(isStalled)"])
        case .messageIgnored(let peer, let fault):
            logger.warning(
                "message ignored",
                metadata: ["peer": "\(peer)", "fault": "\(fault)"]
            )
        default:
            logger.debug("raft event", metadata: ["event": "\(event)"])
        }
    }

    func publishStatus() {
        digests.expire(now: .now())
        marks.expire(now: .now())
        let raft = withCore { $0.raftStatus }
        dialPeersIfChanged(raft)
        noteEntryLevel()
        noteLedger()
        var status = NodeStatus(
            id: raft.id,
            role: role(raft),
            term: raft.term.rawValue,
            leader: raft.leader,
            commit: Position(raft.commitIndex.rawValue),
            applied: Position(core.appliedIndex.rawValue),
            stored: storedPosition,
            logFirst: Position(raft.snapshot.index.rawValue + 1),
            logLast: Position(raft.last.index.rawValue),
            staleness: nil,
            isReady: !isStopped && !isStateAway && hasState,
            writeRefusal: writeRefusal,
            members: members(raft)
        )
        status.cluster = cluster
        status.ledger = ledger
        status.versions = versions
        status.urls = neighbours.urls
        status.clocks = clockStatus
        noteClocks(status.clocks)
        status.configurationIndex = Position(raft.configuration.index.rawValue)
        status.isJoint = raft.configuration.configuration.isJoint
        status.joining = joining(raft)
        status.transferTarget = raft.transferTarget
        status.givenUp = givenUp
        status.isRemoved = isRemoved(raft)
        isOutside =
            raft.leader == nil
            && (status.isRemoved || !raft.configuration.configuration.isMember(raft.id))
        shared.publish(
            status: status,
            completeAsOf: core.completeAsOf,
            isSoleAuthority: withCore { $0.isSoleAuthority }
        )
        counters.publications += 1
        if counters.publications % 10 == 1 {
            shared.publish(metrics: NodeMetrics(samples: samples(raft), histograms: histograms))
        }
    }

    /// Whether a peer, or the committed configuration, says that this node was a member once.
    private func isRemoved(_ raft: Status) -> Bool {
        isTurnedAway
            || raft.configuration.index <= raft.commitIndex
                && raft.configuration.configuration.retired.contains(raft.id)
    }

    /// Whether there is a state to show.
    ///
    /// Nobody has let in a node whose state is empty; and until a new one has come to where it joined, it
    /// has the beginning of a history that others take for the whole.
    var hasState: Bool {
        core.appliedIndex > 0
            && (core.configuration.configuration.isMember(core.id) || isRemoved(core.raftStatus))
    }

    private func role(_ status: Status) -> NodeRole {
        switch status.role {
        case .leader: .leader
        case .candidate, .preCandidate: .candidate
        case .follower:
            status.configuration.configuration.isVoter(status.id) ? .follower : .learner
        }
    }

    private func joining(_ raft: Status) -> JoiningStatus? {
        raft.configuration.configuration.joining.map { joining in
            JoiningStatus(
                node: joining.node,
                replacing: joining.replacing,
                round: raft.catchUp?.round,
                target: raft.catchUp.map { Position($0.target.rawValue) }
            )
        }
    }

    private func part(of id: NodeID, in configuration: Configuration) -> MembershipRole {
        switch (configuration.voters.contains(id), configuration.outgoing.contains(id)) {
        case (true, true): .voter
        case (true, false): configuration.isJoint ? .incoming : .voter
        case (false, true): .outgoing
        case (false, false): .learner
        }
    }

    private func members(_ raft: Status) -> [MemberStatus] {
        let configuration = raft.configuration.configuration
        let connections = network.status
        let progress = raft.role == .leader ? withCore { $0.peerStatuses } : []
        if !statesOnTheirWay.isEmpty {
            let busy = progress.filter { $0.mode == .snapshot }.map(\.id)
            statesOnTheirWay = statesOnTheirWay.filter { busy.contains($0.key) }
        }
        return configuration.members.map { id in
            let outbound = connections.first { $0.peer == id }?.outbound
            let connection =
                id == raft.id ? "self" : outbound.map { describe($0.state) } ?? "unknown"
            let peer = progress.first { $0.id == id }
            var member = MemberStatus(
                id: id,
                peerAddress: peers.address(of: id)?.description ?? "",
                isVoter: configuration.isVoter(id),
                connection: connection,
                match: id == raft.id
                    ? Position(raft.durableIndex.rawValue)
                    : peer.map { Position(reached(by: $0, raft).rawValue) },
                part: part(of: id, in: configuration),
                mode: peer.map { describe($0.mode) },
                silence: peer.map {
                    .milliseconds(Int64($0.silentTicks) * limits.tickMilliseconds)
                }
            )
            member.state = statesOnTheirWay[id]
            return member
        }
    }

    /// What a peer has; of one that is catching up, what it has applied of that too.
    private func reached(by peer: PeerStatus, _ raft: Status) -> LogIndex {
        guard let catchUp = raft.catchUp, catchUp.node == peer.id else { return peer.match }
        return min(catchUp.match, catchUp.applied)
    }

    /// Not by reflection, since it is asked at each tick.
    private func describe(_ mode: ReplicationMode) -> String {
        switch mode {
        case .probe: "probe"
        case .replicate: "replicate"
        case .snapshot: "snapshot"
        }
    }

    private func describe(_ state: PeerState) -> String {
        switch state {
        case .dialling, .greeting: "connecting"
        case .connected: "connected"
        case .waiting(let failure): "\(failure)"
        case .removed: "removed"
        }
    }
}
