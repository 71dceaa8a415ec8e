/// Membership changes, which use joint consensus for every change of voters (Raft thesis, chapter 4).
///
///     add       learner, joining ─▶ caught up ─▶ joint ─▶ committed ─▶ left
///     replace   learner, joining ─▶ caught up ─▶ joint, the old voter outgoing ─▶ committed ─▶ left
///     remove, demote, promote a caught-up learner                joint ─▶ committed ─▶ left
///
/// Each new configuration is one log entry, which waits for the previous one to commit (rule 8). The configuration
/// itself records the next step, so a new leader continues the change.
extension RaftCore {
    mutating func changeMembership(
        _ request: MembershipRequest,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        let result: MembershipResult
        if let refusal = refusal(of: request) {
            result = .refused(refusal)
        } else {
            switch plan(request.change) {
            case .success(let configuration):
                let before = log.activeConfiguration.configuration
                // A learner at a corrected address gets the full time to catch up.
                catchUp = nil
                result = .accepted(try append(configuration, &effects))
                for learner in configuration.learners where !before.isMember(learner) {
                    if let slot = slot(of: learner) { peers[slot].isNewLearner = true }
                }
            case .failure(let refusal):
                result = .refused(refusal.reason)
            }
        }
        effects.membershipOutcomes.append(
            MembershipOutcome(token: request.token, result: result)
        )
    }

    private func refusal(of request: MembershipRequest) -> MembershipRefusal? {
        guard role == .leader else { return .notLeader(hint: leader) }
        if let transfer { return .transferring(to: transfer.target) }
        guard commitIndex >= termStartIndex || settings.has(.changesMembersTooEarly) else {
            return .termNotOpen
        }
        let active = log.activeConfiguration
        if let expected = request.expecting, expected != active.index {
            return .configurationMoved(to: active.index)
        }
        guard isConfigurationSettled else { return .changeInProgress(active.index) }
        guard let joining = active.configuration.joining else { return nil }
        // A joining node can be removed or given another address; every other change waits for it.
        switch request.change {
        case .remove(joining.node):
            return nil
        case .add(joining.node, let address, _) where isCorrection(address, of: joining.node),
            .replace(_, joining.node, let address) where isCorrection(address, of: joining.node):
            return nil
        default:
            return .changeInProgress(active.index)
        }
    }

    /// Whether the latest configuration is committed and not joint, and this leader has committed an entry (rule 8).
    private var isConfigurationSettled: Bool {
        if settings.has(.changesMembersTooEarly) { return true }
        let active = log.activeConfiguration
        return active.index <= commitIndex && !active.configuration.isJoint
            && commitIndex >= termStartIndex
    }

    /// Appends a configuration entry, which takes effect at once, before it commits (rule 9).
    @discardableResult
    private mutating func append(
        _ configuration: Configuration,
        _ effects: inout Effects
    ) throws(FatalViolation) -> LogPosition {
        let entry = Entry(
            term: term,
            index: log.lastIndex.next,
            kind: .configuration,
            payload: configuration.encoded
        )
        try log.append(entry)
        configurationChanged(&effects)
        return entry.position
    }

    // MARK: - Automatic steps

    /// Takes the next automatic step of a membership change.
    ///
    /// It leaves a committed joint configuration, transfers leadership if this leader has lost its vote, or promotes a
    /// learner that has caught up.
    mutating func settleMembership(_ effects: inout Effects) throws(FatalViolation) {
        let active = log.activeConfiguration
        guard active.index <= commitIndex, commitIndex >= termStartIndex else { return }
        if active.configuration.isJoint {
            guard transfer == nil, let left = try? active.configuration.leaving() else { return }
            try append(left, &effects)
            return
        }
        if !isOwnVoter {
            handOver(&effects)
            return
        }
        guard transfer == nil, let joining = active.configuration.joining else { return }
        try promoteIfCaughtUp(joining, in: active.configuration, &effects)
    }

    /// Transfers leadership and steps down, once the configuration that removes this leader's vote is committed (rule
    /// 10).
    private mutating func handOver(_ effects: inout Effects) {
        if transfer == nil { startTransfer(to: nil, reporting: false, &effects) }
        guard transfer == nil || transfer?.isOffered == true else { return }
        stepDown(.removed, &effects)
    }

    private mutating func promoteIfCaughtUp(
        _ joining: Joining,
        in configuration: Configuration,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        guard let slot = slot(of: joining.node) else { return }
        if catchUp?.node != joining.node {
            catchUp = CatchUp(node: joining.node, target: log.lastIndex, now: now)
        }
        guard var current = catchUp, peers[slot].match >= current.target,
            peers[slot].hasApplied(current.target, limits)
        else { return }
        let isQuick = current.startedAt.distance(to: now) < settings.electionTicks
        if isQuick, let promoted = try? configuration.entering(joining.edits),
            quorumAtRisk(in: promoted.voters) == nil
        {
            catchUp = nil
            try append(promoted, &effects)
            return
        }
        guard !isQuick else { return }
        guard current.round < limits.catchUpRoundsMax else {
            try giveUp(joining.node, .tooSlow, &effects)
            return
        }
        current.round += 1
        current.target = log.lastIndex
        current.startedAt = now
        catchUp = current
    }

    /// Marks a joining learner as lost if it is silent for a short time, or answers but makes no progress for a long
    /// time.
    ///
    /// The second timeout is long because fetching, verifying and installing a snapshot, and applying the log after it,
    /// are slow steps. During some of them the learner reports no progress at all.
    mutating func watchCatchUp(_ effects: inout Effects) {
        guard let current = catchUp, let slot = slot(of: current.node) else { return }
        let lastSeenAt = max(peers[slot].lastSeenAt, current.lastProgressAt)
        let isSilent = lastSeenAt.distance(to: now) >= 10 * settings.electionTicks
        let timeout = peers[slot].mode == .snapshot ? 1_000 : 100
        let isStuck =
            current.lastProgressAt.distance(to: now) >= timeout * settings.electionTicks
        guard isSilent || isStuck else { return }
        catchUp?.isLost = true
        mustRecount = true
    }

    /// Cancels the promotion of a learner that is marked as lost, as soon as a configuration change is allowed.
    mutating func giveUpIfLost(_ effects: inout Effects) throws(FatalViolation) {
        guard let current = catchUp, current.isLost, isConfigurationSettled, transfer == nil
        else { return }
        try giveUp(current.node, .noProgress, &effects)
    }

    private mutating func giveUp(
        _ node: NodeID,
        _ reason: GiveUpReason,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        catchUp = nil
        var configuration = log.activeConfiguration.configuration
        guard configuration.joining?.node == node else { return }
        configuration.joining = nil
        effects.events.append(.membershipGaveUp(node, reason))
        try append(configuration, &effects)
    }

    /// Returns a refusal unless a majority of these voters was seen recently; the leader always counts as alive.
    func quorumAtRisk(in voters: [NodeID]) -> MembershipRefusal? {
        let live = voters.count { voter in
            voter == id
                || slot(of: voter).map {
                    peers[$0].lastSeenAt.distance(to: now) < settings.electionTicks
                } ?? false
        }
        return live > voters.count / 2 ? nil : .quorumAtRisk(live: live, of: voters.count)
    }
}

extension Joining {
    /// The edits that make the learner a voter and, in the same step, remove the voter that it replaces.
    var edits: [ConfigurationEdit] {
        [ConfigurationEdit(.voter, node)]
            + (replacing.map { [ConfigurationEdit(.remove, $0)] } ?? [])
    }
}

/// The progress of a learner that catches up before its promotion (Raft thesis, section 4.2.1).
///
/// Catching up goes in rounds. Each round's target is the leader's last index at the start of that round. A round that
/// takes less than an election timeout shows that the learner keeps up.
struct CatchUp: Sendable {
    let node: NodeID
    var target: LogIndex
    var round = 1
    var startedAt: Tick
    var lastProgressAt: Tick
    var isLost = false

    init(node: NodeID, target: LogIndex, now: Tick) {
        self.node = node
        self.target = target
        startedAt = now
        lastProgressAt = now
    }
}
