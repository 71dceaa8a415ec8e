import Ledger
import Logging
import NIOCore
import NodeInterface
import Raft
import RaftTransport
import Replica

/// Publishes the node's status for other threads, and logs Raft events and clock problems.
final class StatusReporter {
    private unowned let node: NodeLoop
    /// The last promotion of a learner that this node abandoned as leader.
    private var givenUp: AbandonedPromotion?
    /// Whether this node has no leader to wait for, because it hasn't been added to the cluster or was removed.
    var isOutside = false

    init(_ node: NodeLoop) { self.node = node }

    func note(_ event: Event) {
        switch event {
        case .roleChanged(let role, let term):
            if role == .candidate { node.counters.elections += 1 }
            node.logger.info(
                "role changed",
                metadata: ["raft.role": "\(role)", "raft.term": "\(term)"]
            )
        case .leaderChanged(let leader, let term):
            node.counters.leaderChanges += 1
            // Raft doesn't emit this event for each leaderless term, so repeated elections don't flood the log.
            node.logger.notice(
                leader == nil ? "leader lost" : "leader found",
                metadata: [
                    "raft.leader": "\(leader?.name ?? "none")", "raft.term": "\(term)",
                ]
            )
        case .leadershipLost(let term, let loss):
            node.logger.notice(
                "leadership lost",
                metadata: ["raft.term": "\(term)", "raft.reason": "\(loss)"]
            )
        case .configurationActivated(let logged):
            node.logger.notice(
                "members changed",
                metadata: [
                    "raft.index": "\(logged.index)",
                    "raft.voters": "\(logged.configuration.voters)",
                    "raft.outgoing": "\(logged.configuration.outgoing)",
                    "raft.learners": "\(logged.configuration.learners)",
                ]
            )
            node.connections.dialPeers()
        case .membershipGaveUp(let member, let reason):
            node.logger.warning(
                "promotion of a learner abandoned",
                metadata: ["raft.node": "\(member)", "raft.reason": "\(reason)"]
            )
            givenUp = AbandonedPromotion(
                node: member,
                reason: reason,
                configurationIndex: Position(node.core.raftStatus.configuration.index.rawValue)
            )
        case .handingOver(let target):
            node.counters.handovers += 1
            node.logger.warning(
                "handing over leadership, because this node can't apply or write",
                metadata: ["raft.node": "\(target)"]
            )
        case .transferAbandoned(let target):
            node.logger.warning(
                "leadership transfer abandoned",
                metadata: ["raft.node": "\(target)"]
            )
        case .storageStalled(let isStalled):
            node.logger.warning("log disk stalled", metadata: ["stalled": "\(isStalled)"])
        case .messageIgnored(let peer, let fault):
            node.logger.warning(
                "message ignored",
                metadata: ["peer": "\(peer)", "fault": "\(fault)"]
            )
        default:
            node.logger.debug("raft event", metadata: ["event": "\(event)"])
        }
    }

    func publishStatus() {
        node.writeBack.digests.expire(now: .now())
        node.writeBack.persistence.expire(now: .now())
        let raft = node.withCore { $0.raftStatus }
        node.connections.dialPeersIfChanged(raft)
        node.connections.noteFeatureVersion()
        node.connections.noteLedger()
        var status = NodeStatus(
            id: raft.id,
            role: role(raft),
            term: raft.term.rawValue,
            leader: raft.leader,
            commit: Position(raft.commitIndex.rawValue),
            applied: Position(node.core.appliedIndex.rawValue),
            stored: node.writeBack.storedPosition,
            logFirst: Position(raft.snapshot.index.rawValue + 1),
            logLast: Position(raft.last.index.rawValue),
            staleness: nil,
            isReady: !node.isStopped && !node.isStateUnavailable && hasState,
            writeRefusal: node.health.writeRefusal,
            members: members(raft)
        )
        status.cluster = node.cluster
        status.ledger = node.connections.ledger
        status.versions = node.rollback.versions
        status.urls = node.rollback.records.urls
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
        node.shared.publish(
            status: status,
            completeAsOf: node.core.completeAsOf,
            isSoleAuthority: node.withCore { $0.isSoleAuthority }
        )
        node.counters.publications += 1
        if node.counters.publications % 10 == 1 {
            node.shared.publish(
                metrics: NodeMetrics(
                    samples: node.metrics.samples(raft),
                    histograms: node.writes.histograms
                )
            )
        }
    }

    /// Returns whether this node was removed, according to a peer or to the committed configuration.
    private func isRemoved(_ raft: Status) -> Bool {
        node.connections.isReportedRemoved
            || raft.configuration.index <= raft.commitIndex
                && raft.configuration.configuration.retired.contains(raft.id)
    }

    /// Whether this node's state is fit to serve reads.
    ///
    /// An empty state isn't. Neither is the state of a new node that hasn't yet applied its own addition to the
    /// cluster, because clients would mistake that early part of the history for the whole.
    var hasState: Bool {
        node.core.appliedIndex > 0
            && (node.core.appliedConfiguration.configuration.isMember(node.core.id)
                || isRemoved(node.core.raftStatus))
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
        let connections = node.network.status
        let progress = raft.role == .leader ? node.withCore { $0.peerStatuses } : []
        if !node.snapshotSource.transfers.isEmpty {
            let busy = progress.filter { $0.mode == .snapshot }.map(\.id)
            node.snapshotSource.transfers = node.snapshotSource.transfers.filter {
                busy.contains($0.key)
            }
        }
        return configuration.members.map { id in
            let outbound = connections.first { $0.peer == id }?.outbound
            let connection =
                id == raft.id ? "self" : outbound.map { describe($0.state) } ?? "unknown"
            let peer = progress.first { $0.id == id }
            var member = MemberStatus(
                id: id,
                peerAddress: node.peers.address(of: id)?.description ?? "",
                isVoter: configuration.isVoter(id),
                connection: connection,
                match: id == raft.id
                    ? Position(raft.durableIndex.rawValue)
                    : peer.map { Position(reached(by: $0, raft).rawValue) },
                part: part(of: id, in: configuration),
                mode: peer.map { describe($0.mode) },
                silence: peer.map {
                    .milliseconds(Int64($0.silentTicks) * node.limits.tickMilliseconds)
                }
            )
            member.state = node.snapshotSource.transfers[id]
            return member
        }
    }

    /// Returns a peer's match index, capped at its applied index while the peer is catching up to be promoted.
    private func reached(by peer: PeerStatus, _ raft: Status) -> LogIndex {
        guard let catchUp = raft.catchUp, catchUp.node == peer.id else { return peer.match }
        return min(catchUp.match, catchUp.applied)
    }

    /// Returns the mode's name without reflection, because this runs at every tick.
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

    var clockStatus: ClockStatus {
        let verdict = node.core.clockVerdict
        let ahead = node.core.logTimeLead
        var status = ClockStatus()
        status.wrong = verdict.wrong
        status.isDisputed = verdict.isDisputed
        status.ledgerMicrosecondsAhead = ahead > ClockComparison.tolerance ? ahead : 0
        status.ledgerTime = LogTime(microseconds: node.core.stamp)
        return status
    }

    /// Logs each change in the state of the clocks, once.
    private func noteClocks(_ clocks: ClockStatus) {
        let before = node.shared.status().clocks
        for clock in clocks.wrong where !before.wrong.contains(where: { $0.node == clock.node }) {
            node.logger.warning(
                "a clock is wrong; entries aren't stamped with it",
                metadata: [
                    "raft.node": "\(clock.node)",
                    "seconds.ahead": "\(clock.microsecondsAhead / 1_000_000)",
                ]
            )
        }
        for clock in before.wrong where !clocks.wrong.contains(where: { $0.node == clock.node }) {
            node.logger.notice("a clock is correct again", metadata: ["raft.node": "\(clock.node)"])
        }
        if clocks.isDisputed != before.isDisputed {
            node.logger.warning(
                clocks.isDisputed
                    ? "no majority of clocks agrees; the ledger's time advances without them"
                    : "a majority of clocks agrees again"
            )
        }
        let isAhead = clocks.ledgerMicrosecondsAhead > 0
        if isAhead != (before.ledgerMicrosecondsAhead > 0) {
            node.logger.notice(
                isAhead
                    ? "the ledger's time is ahead of the clocks, and is being corrected gradually"
                    : "the ledger's time is correct again",
                metadata: ["seconds.ahead": "\(clocks.ledgerMicrosecondsAhead / 1_000_000)"]
            )
        }
    }
}
