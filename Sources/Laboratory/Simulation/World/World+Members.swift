import Ledger
import LedgerModel
import Raft
import Replica

/// The state of a simulated operator, who changes members and leadership at random times and replaces lost nodes.
struct Operator: Sendable {
    /// The operator's request in flight, and the process that is handling it.
    var pending: (life: Life, token: AdminToken)?
    var lastToken: UInt64 = 0
}

extension World {
    /// The maximum number of machines in a whole run.
    private static let machinesMax = 14

    /// The nodes in the latest committed configuration.
    var members: [SimulatedNode] {
        nodes.filter { checks.committed.configuration.isMember($0.id) }
    }

    // MARK: - Operator requests

    /// Performs one action of the operator, and schedules the next.
    func act() {
        guard stage == .breaking, let membership = plan.membership else { return }
        schedule(.operatorActs, after: faults.chance.span(about: membership.every))
        if faults.chance.permille(membership.transferPermille) {
            moveLeadership()
        } else {
            changeMembers()
        }
    }

    private func changeMembers() {
        // Don't change members while a disk rollback is undetected, because a new member has no watermarks to detect
        // it.
        guard !members.contains(where: { $0.forgotten != nil && $0.phase != .lost }),
            let change = randomChange()
        else { return }
        trace.add(now, nil, .change(change))
        let expecting = faults.chance.once(in: 4) ? checks.committed.configurationIndex : nil
        ask(.change(change, expecting: expecting))
    }

    private func moveLeadership() {
        let voters = checks.committed.configuration.voters
        let target = faults.chance.once(in: 2) || voters.isEmpty ? nil : faults.chance.pick(voters)
        ask(.transferLeadership(to: target))
    }

    func ask(_ request: AdminRequest) {
        guard humans.pending == nil else { return }
        let running = nodes.filter { $0.core != nil && $0.phase == .running }
        guard !running.isEmpty else { return }
        let node = faults.chance.pick(running)
        humans.lastToken += 1
        let token = AdminToken(rawValue: humans.lastToken)
        humans.pending = (node.life, token)
        let deadline = node.clock.reading(at: now).advanced(byNanoseconds: Span.seconds(2))
        stepCore(node, .administer(token, request, deadline: deadline))
    }

    /// Handles a node's reply to the operator's request.
    func answerOperator(_ node: SimulatedNode) {
        for (token, result) in node.effects.admin where humans.pending?.token == token {
            humans.pending = nil
            trace.add(now, node.slot, .administered(result))
            switch result {
            case .accepted: statistics.membershipChanges += 1
            case .transferring: statistics.transfers += 1
            case .refused(let refusal):
                statistics.adminRefusals += 1
                fingerprint.add(refusal.reason.rawValue.count)
            case .noLeader, .unknown: statistics.adminUnknown += 1
            }
        }
    }

    func forgetOperator(of life: Life) {
        if humans.pending?.life == life { humans.pending = nil }
    }

    // MARK: - Choosing a change

    private func randomChange() -> MembershipChange? {
        let configuration = checks.committed.configuration
        let unsound = nodes.filter {
            configuration.isVoter($0.id) && !$0.isSound
        }
        if let mistyped = configuration.learners.first(where: configuration.hasTypo),
            !faults.chance.once(in: 4)
        {
            return correcting(mistyped)
        }
        if let lost = unsound.first, !faults.chance.once(in: 4) { return replacing(lost.id) }
        if !configuration.learners.isEmpty, faults.chance.once(in: 3) {
            return ofLearner(faults.chance.pick(configuration.learners))
        }
        if configuration.members.count < 6, faults.chance.once(in: 3) { return adding() }
        // While any voter's disk is damaged, don't remove a healthy voter.
        guard unsound.isEmpty, !configuration.voters.isEmpty else { return nil }
        let voter = faults.chance.pick(configuration.voters)
        switch faults.chance.below(3) {
        case 0: return .demote(voter)
        case 1: return .remove(voter)
        default: return replacing(voter)
        }
    }

    private func ofLearner(_ learner: NodeID) -> MembershipChange {
        faults.chance.once(in: 3) ? .remove(learner) : .promote(learner)
    }

    private func replacing(_ old: NodeID) -> MembershipChange? {
        let learners = checks.committed.configuration.learners
        if !learners.isEmpty, faults.chance.once(in: 2) {
            return .replace(old, with: faults.chance.pick(learners), address: "")
        }
        guard let new = spare() else { return .remove(old) }
        return .replace(old, with: new, address: typedAddress(of: new))
    }

    private func adding() -> MembershipChange? {
        spare().map {
            .add($0, address: typedAddress(of: $0), asLearner: faults.chance.once(in: 3))
        }
    }

    /// Removes a learner with a wrong address, or repeats a command, perhaps with another typo.
    private func correcting(_ learner: NodeID) -> MembershipChange {
        let address = typedAddress(of: learner)
        let configuration = checks.committed.configuration
        if faults.chance.once(in: 3) { return .remove(learner) }
        if let old = configuration.joining?.replacing {
            return .replace(old, with: learner, address: address)
        }
        return .add(learner, address: address, asLearner: faults.chance.once(in: 3))
    }

    private func typedAddress(of node: NodeID) -> String {
        let isWrong = plan.membership?.makesTypos == true && faults.chance.once(in: 2)
        return "\(node):\(isWrong ? faults.chance.number(in: 7001...7002) : 7000)"
    }

    /// Returns whether a node's messages to a peer are lost because its configuration has a wrong address.
    ///
    /// Like every other fault, this one ends with the `breaking` stage, because no operator corrects addresses after
    /// it.
    func dialsWrongAddress(_ node: SimulatedNode, of peer: NodeID) -> Bool {
        stage == .breaking && plan.membership?.makesTypos == true
            && node.core?.raftStatus.configuration.configuration.hasTypo(peer) == true
    }

    /// Returns a machine that can be added to the cluster: an existing spare, or else a new one.
    private func spare() -> NodeID? {
        let configuration = checks.committed.configuration
        if let waiting = nodes.first(where: {
            $0.isSpare && !configuration.isMember($0.id) && !configuration.retired.contains($0.id)
                && $0.isSound
        }) {
            return waiting.id
        }
        guard nodes.count < Self.machinesMax else { return nil }
        let slot = nodes.count
        let id = NodeID(stringLiteral: "n\(slot + 1)")
        let node = SimulatedNode(
            slot: slot,
            id: id,
            clock: Self.clock(plan.clock, &faults.chance),
            chance: faults.chance.fork()
        )
        node.isSpare = true
        nodes.append(node)
        slots[id] = slot
        trace.names.append(id)
        network.addNode()
        schedule(.start(slot: slot), after: 1)
        return id
    }

    // MARK: - Tolerable losses

    var configurationsInForce: [Configuration] {
        [checks.committed.configuration]
            + nodes.compactMap { $0.record.issued.configurations.last?.configuration }
    }

    /// Returns whether every configuration in force would keep a healthy majority of voters if this node's disk were
    /// lost.
    func mayLose(_ node: SimulatedNode) -> Bool {
        let sound = nodes.filter { $0.isSound && $0.slot != node.slot }
        return configurationsInForce.allSatisfy { configuration in
            [configuration.voters, configuration.outgoing].allSatisfy { voters in
                voters.isEmpty || sound.count { voters.contains($0.id) } > voters.count / 2
            }
        }
    }

    /// Whether the quorum is lost for good, so that nothing can commit again, which no software could prevent.
    ///
    /// A node campaigns under the last configuration in its log, even if that one never commits.
    var hasLostQuorum: Bool {
        let committed = checks.committed.configuration
        let sound = nodes.filter { $0.phase != .lost && !$0.isStateDamaged }
        func lacksQuorum(_ configuration: Configuration) -> Bool {
            [configuration.voters, configuration.outgoing].contains { voters in
                !voters.isEmpty && sound.count { voters.contains($0.id) } <= voters.count / 2
            }
        }
        return lacksQuorum(committed)
            || sound.filter { committed.isVoter($0.id) }.allSatisfy {
                lacksQuorum($0.record.issued.configurations.last?.configuration ?? committed)
            }
    }
}

extension Configuration {
    /// Returns whether a member's recorded address differs from the one on which the simulated node listens.
    func hasTypo(_ member: NodeID) -> Bool {
        address(of: member).map { !$0.hasSuffix(":7000") } ?? false
    }
}
