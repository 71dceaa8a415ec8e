/// Turns an operator's `MembershipChange` into the first configuration to append.
extension RaftCore {
    struct PlanRefused: Error {
        let reason: MembershipRefusal
    }

    func plan(_ change: MembershipChange) -> Result<Configuration, PlanRefused> {
        do throws(PlanRefused) {
            let planned = try configuration(for: change)
            guard planned.voters.count <= limits.votersMax,
                planned.members.count <= limits.membersMax,
                planned.retired.count <= limits.retiredMax
            else { throw PlanRefused(reason: .tooMany) }
            return .success(planned)
        } catch {
            return .failure(error)
        }
    }

    private func configuration(
        for change: MembershipChange
    ) throws(PlanRefused) -> Configuration {
        let active = log.activeConfiguration.configuration
        switch change {
        case .add(let node, let address, let asLearner):
            guard !active.isMember(node) || isCorrection(address, of: node) else {
                throw PlanRefused(reason: .alreadySo(node))
            }
            return try planAdmission(
                node,
                address,
                joining: asLearner ? nil : Joining(node: node),
                in: active
            )
        case .replace(let old, let node, let address):
            guard active.voters.contains(old) else { throw PlanRefused(reason: .unknownNode(old)) }
            guard !active.voters.contains(node) else { throw PlanRefused(reason: .alreadySo(node)) }
            let joining = Joining(node: node, replacing: old)
            return active.learners.contains(node) && !isCorrection(address, of: node)
                ? try promote(joining, in: active)
                : try planAdmission(node, address, joining: joining, in: active)
        case .promote(let node):
            guard active.isMember(node) else { throw PlanRefused(reason: .unknownNode(node)) }
            guard active.learners.contains(node) else {
                throw PlanRefused(reason: .alreadySo(node))
            }
            return try promote(Joining(node: node), in: active)
        case .demote(let node):
            guard active.isMember(node) else { throw PlanRefused(reason: .unknownNode(node)) }
            guard active.voters.contains(node) else { throw PlanRefused(reason: .alreadySo(node)) }
            return try entering([ConfigurationEdit(.learner, node)], from: active)
        case .remove(let node):
            guard active.isMember(node) else { throw PlanRefused(reason: .unknownNode(node)) }
            let edits = [ConfigurationEdit(.remove, node)]
            guard !active.voters.contains(node) else { return try entering(edits, from: active) }
            var planned = try changing(edits, in: active)
            if hasNeverTakenPart(node) { planned.retired.removeAll { $0 == node } }
            return planned
        case .raise(let level):
            var planned = active
            planned.level = max(active.level, level)
            return planned
        case .exactly(let voters, let learners):
            return try exactly(voters, learners, from: active)
        }
    }

    /// Whether an address may replace the one that the log has for a member (rule 8).
    ///
    /// Only a learner's address changes, so no quorum depends on the new one: the learner must
    /// acknowledge this change there before it gets a vote. A learner that answers keeps its
    /// address, because a mistake would cut off a working node.
    func isCorrection(_ address: String, of node: NodeID) -> Bool {
        let active = log.activeConfiguration.configuration
        guard !address.isEmpty, address != active.address(of: node),
            active.learners.contains(node), let slot = slot(of: node)
        else { return false }
        let peer = peers[slot]
        return !peer.hasAnswered || peer.lastSeenAt.distance(to: now) >= settings.electionTicks
    }

    /// Whether a learner's name can be used again after its removal (rule 19).
    ///
    /// Only the leader that added the learner knows that no configuration ever gave it a vote. To
    /// a later leader it looks the same as a demoted voter that is down, whose name must be retired.
    private func hasNeverTakenPart(_ node: NodeID) -> Bool {
        slot(of: node).map { peers[$0].isNewLearner && !peers[$0].hasAnswered } ?? false
    }

    /// Returns the configuration that adds a node as a learner, or that corrects a learner's address.
    private func planAdmission(
        _ node: NodeID,
        _ address: String,
        joining: Joining?,
        in active: Configuration
    ) throws(PlanRefused) -> Configuration {
        guard !active.retired.contains(node) else { throw PlanRefused(reason: .retired(node)) }
        var planned = try changing([ConfigurationEdit(.learner, node)], in: active)
        planned.joining = joining
        if !address.isEmpty {
            guard let found = MemberAddress(id: node, text: address) else {
                throw PlanRefused(reason: .badAddress)
            }
            planned.addresses.removeAll { $0.id == node }
            planned.addresses = (planned.addresses + [found]).sorted { $0.id < $1.id }
        }
        return planned
    }

    /// Returns a configuration that promotes the learner at once if it has the whole log, or else marks it as joining.
    private func promote(
        _ joining: Joining,
        in active: Configuration
    ) throws(PlanRefused) -> Configuration {
        if let slot = slot(of: joining.node), peers[slot].match == log.lastIndex {
            return try entering(joining.edits, from: active)
        }
        var planned = active
        planned.joining = joining
        return planned
    }

    private func exactly(
        _ voters: [NodeID],
        _ learners: [NodeID],
        from active: Configuration
    ) throws(PlanRefused) -> Configuration {
        let wanted = voters + learners
        if let removed = wanted.first(where: { active.retired.contains($0) }) {
            throw PlanRefused(reason: .retired(removed))
        }
        let edits =
            active.members.filter { !wanted.contains($0) }.map { ConfigurationEdit(.remove, $0) }
            + learners.map { ConfigurationEdit(.learner, $0) }
            + voters.map { ConfigurationEdit(.voter, $0) }
        do throws(ConfigurationError) {
            return try active.entering(edits)
        } catch {
            throw PlanRefused(reason: .lastVoter)
        }
    }

    /// Returns the joint configuration for these edits, or refuses if a majority of the new voters is not alive.
    private func entering(
        _ edits: [ConfigurationEdit],
        from active: Configuration
    ) throws(PlanRefused) -> Configuration {
        let planned: Configuration
        do throws(ConfigurationError) {
            planned = try active.entering(edits)
        } catch {
            throw PlanRefused(reason: .lastVoter)
        }
        if let risk = quorumAtRisk(in: planned.voters) { throw PlanRefused(reason: risk) }
        return planned
    }

    private func changing(
        _ edits: [ConfigurationEdit],
        in active: Configuration
    ) throws(PlanRefused) -> Configuration {
        do throws(ConfigurationError) {
            return try active.changedSimply(edits)
        } catch {
            throw PlanRefused(reason: .lastVoter)
        }
    }
}
