import GRPCWire
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface
import Raft
import Replica

/// The gRPC methods for the status of the node and its cluster.
extension LedgerServices {
    func registerCluster(in router: inout GRPCRouter) {
        router.method { (request: ProtoGetStatusRequest, call) in
            if request.ofLeader {
                respondWithLeaderStatus(to: call)
            } else {
                let status = node.status
                var response = ProtoGetStatusResponse(status)
                response.ports = ProtoPorts(status.ports)
                call.respond(visible(response, to: call).wireBytes)
            }
        }
        router.method { (request: ProtoGetDigestRequest, call) in
            let position = request.hasPosition ? Position(request.position) : nil
            node.digest(at: position, deadline: deadline(of: call)) {
                [handle = call.handle] result in
                let bytes = result.mapError(problem).map { digest in
                    var response = ProtoGetDigestResponse()
                    response.position = digest.position.rawValue
                    response.digest = digest.description
                    return response.wireBytes
                }
                handle.run { $0.end(with: bytes) }
            }
        }
        registerChanges(in: &router)
    }

    private func respondWithLeaderStatus(to call: GRPCServerCall) {
        let handle = call.handle
        let requestedAt = NIODeadline.now()
        node.leaderStatus(deadline: earlyDeadline(of: call)) { status in
            handle.run { call in
                if let status {
                    let response = ProtoGetStatusResponse(status.aged(since: requestedAt))
                    call.respond(visible(response, to: call).wireBytes)
                } else {
                    call.fail(GRPCStatus(noLeader))
                }
            }
        }
    }

    /// Returns a deadline at three quarters of the caller's remaining time.
    ///
    /// The caller then gets "no leader" instead of its own timeout, which would leave it unsure whether a change was
    /// made.
    func earlyDeadline(of call: GRPCServerCall) -> NIODeadline {
        let now = NIODeadline.now()
        let left = min(deadline(of: call) - now, limits.timeout)
        return now + .nanoseconds(max(left.nanoseconds, 0) / 4 * 3)
    }
}

extension ProtoGetStatusResponse {
    init(_ status: NodeStatus) {
        self.init()
        nodeID = "\(status.id)"
        role = ProtoNodeRole(status.role)
        term = status.term
        if let leader = status.leader { leaderID = "\(leader)" }
        commitPosition = status.commit.rawValue
        appliedPosition = status.applied.rawValue
        storedPosition = status.stored.rawValue
        logFirstPosition = status.logFirst.rawValue
        logLastPosition = status.logLast.rawValue
        if let staleness = status.staleness { stalenessMs = Staleness.milliseconds(staleness) }
        ready = status.isReady
        writeRefusal = status.writeRefusal ?? ""
        members = status.members.map(ProtoMember.init)
        clusterID = status.cluster
        ledgerID = status.ledger?.description ?? ""
        configurationPosition = status.configurationIndex.rawValue
        joint = status.isJoint
        if let joining = status.joining { self.joining = ProtoJoining(joining) }
        if let givenUp = status.givenUp { self.givenUp = ProtoGivenUp(givenUp) }
        if let target = status.transferTarget { transferTargetID = "\(target)" }
        removed = status.isRemoved
        clocks = ProtoClocks(status.clocks)
        for (node, version) in status.versions { versions["\(node)"] = version }
        supportedFeatureVersion = UInt32(FeatureVersion.newest.rawValue)
    }
}

extension ProtoPorts {
    fileprivate init(_ ports: PortStatus) {
        self.init()
        if let end = ports.certificatesEnd { certificatesEndSeconds = end }
        plaintext = ports.plaintext
        unguarded = ports.unguarded
    }
}

extension ProtoClocks {
    fileprivate init(_ clocks: ClockStatus) {
        self.init()
        wrong = clocks.wrong.map { clock in
            var wrong = ProtoWrongClock()
            wrong.nodeID = "\(clock.node)"
            wrong.aheadMs = clock.microsecondsAhead / 1_000
            return wrong
        }
        disputed = clocks.isDisputed
        ledgerAheadMs = clocks.ledgerMicrosecondsAhead / 1_000
    }
}

extension ProtoJoining {
    fileprivate init(_ joining: JoiningStatus) {
        self.init()
        nodeID = "\(joining.node)"
        if let replaced = joining.replacing { replacingID = "\(replaced)" }
        if let round = joining.round { self.round = UInt32(clamping: round) }
        if let target = joining.target { targetPosition = target.rawValue }
    }
}

extension ProtoGivenUp {
    fileprivate init(_ givenUp: AbandonedPromotion) {
        self.init()
        nodeID = "\(givenUp.node)"
        switch givenUp.reason {
        case .tooSlow: reason = .tooSlow
        case .noProgress: reason = .noProgress
        }
        configurationPosition = givenUp.configurationIndex.rawValue
    }
}

extension ProtoMember {
    init(_ member: MemberStatus) {
        self.init()
        nodeID = "\(member.id)"
        peerAddress = member.peerAddress
        voter = member.isVoter
        connection = member.connection
        if let match = member.match { matchPosition = match.rawValue }
        if let silence = member.silence { silentMs = Staleness.milliseconds(silence) }
        if let state = member.state {
            stateSentBytes = state.sentBytes
            stateBytes = state.bytes
        }
        switch member.part {
        case .voter: part = .voter
        case .learner: part = .learner
        case .incoming: part = .incoming
        case .outgoing: part = .outgoing
        }
        switch member.mode {
        case "probe": mode = .probe
        case "replicate": mode = .replicate
        case "snapshot": mode = .snapshot
        default: break
        }
    }
}
