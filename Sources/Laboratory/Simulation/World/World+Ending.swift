import Doubles
import Histories
import Ledger
import LedgerMachine
import LedgerModel
import Raft
import Replica

/// The stages after the last fault, in which every request must be answered and all nodes must converge.
extension World {
    /// The time that the cluster has to settle after the faults, which grows with the number of requests to retry.
    private var timeout: Nanoseconds {
        Span.seconds(60) + Span.milliseconds(50) * Nanoseconds(clientPool.unknown.count)
    }

    /// Ends all faults, after which the cluster must make progress.
    func beginHealing() {
        guard stage == .breaking else { return }
        enter(.mending)
        healedAt = now
        faults.endAll(&network, nodes)
        network.heal()
        clientPool.isCalm = true
        for node in nodes {
            node.disk.cancelFaults()
            node.disk.setCapacity(nil)
            node.syncDelay = 0
            node.stateDelay = 0
            resume(node)
        }
        moveOnWhenIdle()
    }

    private func enter(_ next: Stage) {
        stage = next
        trace.add(now, nil, .stage(next))
    }

    /// Advances to the next stage if no client has an operation in progress.
    func moveOnWhenIdle() {
        guard clientPool.busy == 0 else { return }
        switch stage {
        case .mending:
            enter(.asking)
            clientPool.pendingIntents = clientPool.unknown.reversed()
            wakeClients()
        case .asking where clientPool.pendingIntents.isEmpty:
            enter(.reading)
            clientPool.pendingIntents = finalReads().reversed()
            wakeClients()
        case .reading where clientPool.pendingIntents.isEmpty:
            enter(.settling)
            schedule(.inspection, after: Span.milliseconds(20))
        default: break
        }
    }

    /// Runs a cluster that has served stores to its end, once they have nothing more to send.
    func settle() throws(Violation) {
        healedAt = now
        enter(.settling)
        schedule(.inspection, after: Span.milliseconds(20))
        try run()
    }

    func wakeClients() {
        for client in clients { schedule(.nextOperation(client: client.number), after: 1) }
    }

    /// Returns linearizable reads of all levels, and of each client's recent reservations.
    private func finalReads() -> [ClientIntent] {
        var subjects: [ReadSubject] = []
        for sku in clientPool.source.skus {
            for place in clientPool.source.places { subjects.append(.level(sku, place)) }
        }
        for client in clients { subjects += client.reservations.map { .reservation($0) } }
        return subjects.map { ClientIntent(.read($0, .linearizable), requestedAt: now) }
    }

    func checkSettlingTimeout() throws(Violation) {
        if stage == .breaking {
            if step >= options.steps { beginHealing() }
            return
        }
        guard now > healedAt.advanced(by: timeout) else { return }
        if hasLostQuorum {
            statistics.hopelessClusters += 1
            enter(.done)
            return
        }
        throw Violation(
            .liveness,
            "\(clientPool.busy) clients wait, stage \(stage), \(timeout / 1_000_000_000) s after the last "
                + "fault: " + nodes.map { standing(of: $0) }.joined(separator: "; ")
        )
    }

    private func standing(of node: SimulatedNode) -> String {
        guard let status = node.core?.raftStatus else { return "\(node.id) is \(node.phase)" }
        return "\(node.id) is \(status.role) in term \(status.term), commit \(status.commitIndex), "
            + "applied \(status.appliedIndex), last \(status.last)"
    }

    // MARK: - Agreement

    /// Runs the final checks once there is one leader and all members have applied its log, or else tries again later.
    func inspect() throws(Violation) {
        let live = members.filter { $0.phase != .lost }
        let leaders = live.filter { $0.core?.raftStatus.role == .leader }
        let last = leaders.first?.core?.raftStatus.last.index
        let agree = live.allSatisfy {
            !$0.isStateDamaged && $0.core != nil && $0.core?.appliedIndex == last
        }
        let isSettled = !checks.committed.configuration.isJoint
        guard leaders.count == 1, agree, isSettled, let leader = leaders.first?.core else {
            schedule(.inspection, after: Span.milliseconds(20))
            return
        }
        let isWaiting = try checks.holds.isWaiting(
            for: leader.machine.state,
            healedAt: max(healedAt, lastStartAt),
            at: now
        )
        guard !isWaiting else {
            schedule(.inspection, after: Span.milliseconds(20))
            return
        }
        let digest = leader.machine.state.digest
        for node in live {
            guard let core = node.core, core.machine.state.digest == digest else {
                throw Violation(.equalDigests, "\(node.id) differs at the end")
            }
        }
        for node in live where node.core != nil {
            if let core = node.core { try checks.audit(core.machine.state, of: node) }
        }
        try checks.answers.check(leader.machine.state)
        for id in clientPool.notApplied where leader.machine.state.rememberedAnswer(id) != nil {
            throw Violation(
                .refusals,
                "\(id) was applied, although its client was told that it was not"
            )
        }
        try checks.attempts.check(checks.committed.entries)
        try checks.model?.check(leader.machine.state.rows)
        if !plan.clients.sendsEverything { try checkHistory(leader.machine.state) }
        enter(.done)
    }

    private func checkHistory(_ state: SimulatedLedgerState) throws(Violation) {
        var options = HistoryOptions()
        options.latestLogTime = state.header.logTime
        options.clockRateErrorPPM = UInt64(plan.clock.driftPPM)
        options.pacesExpiry = checks.committed.pacesExpiry
        for fault in clientPool.history.check(options) {
            // The search neither found an order nor ruled one out, which isn't a violation.
            guard fault.kind != .undecided else {
                statistics.undecidedHistories += 1
                continue
            }
            throw Violation(.history, fault.description)
        }
    }
}
