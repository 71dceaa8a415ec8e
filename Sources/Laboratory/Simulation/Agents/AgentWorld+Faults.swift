import AgentCore
import Ledger
import LedgerModel

/// The faults that happen to stores, and the operators' responses.
extension AgentWorld {
    func strike() throws(Violation) {
        guard !isHealing else { return }
        schedule(.fault, after: chance.span(about: plan.faultEvery))
        let living = agents.filter { !$0.isGone }
        guard !living.isEmpty else { return }
        let agent = chance.pick(living)
        if chance.once(in: 3), agent.core != nil { agent.backups.append(agent.rows) }
        switch chance.pick(plan.faults) {
        case .cutOff: try cutOff(agent)
        case .kill:
            guard agent.core != nil else { return }
            statistics.kills += 1
            kill(agent)
            schedule(.start(agent: agent.index), after: chance.span(about: plan.faultEvery))
        case .clockJump:
            statistics.clockJumps += 1
            agent.wallError += Int64(chance.number(in: -200_000_000_000...200_000_000_000))
        case .clone: clone(agent)
        case .restore: restore(agent)
        case .lostDisk: loseDisk(of: agent)
        case .secondAgent:
            statistics.secondAgents += 1
            note("\(agent.location) SECOND AGENT")
            addAgent(at: agent.location, takesOver: false, isSecond: true)
        case .revocation: revoke(at: agent.location)
        case .clusterRestored: restoreCluster()
        }
    }

    private func cutOff(_ agent: SimulatedAgent) throws(Violation) {
        guard !agent.isCutOff else { return }
        statistics.cutOffs += 1
        note("\(agent.location)#\(agent.index) CUT OFF")
        agent.isCutOff = true
        // In half of the cases the agent isn't notified, and must detect the outage from timeouts.
        if chance.once(in: 2) {
            try disconnect(agent)
        } else {
            agent.isReachable = false
            agent.feedAfter = nil
        }
        let span = chance.span(in: Span.seconds(1)...plan.cutOffMax)
        queue.schedule(.reconnect(agent: agent.index), at: now.advanced(by: span))
    }

    func reconnect(_ agent: SimulatedAgent) throws(Violation) {
        guard agent.isCutOff else { return }
        agent.isCutOff = false
        note("\(agent.location)#\(agent.index) REACHABLE AGAIN")
        guard agent.core != nil else { return }
        agent.isReachable = true
        try handle([.disconnected, .connected(to: cluster.identity)], agent)
    }

    /// Starts a second agent from a copy of this agent's database, so that both sell.
    private func clone(_ agent: SimulatedAgent) {
        guard agent.head?.epoch ?? 0 > 0, agents.count < 12 else { return }
        statistics.clones += 1
        keepsPromises = false
        note("\(agent.location)#\(agent.index) CLONED as #\(agents.count)")
        agent.isDuplicated = true
        let clone = addAgent(at: agent.location, rows: agent.rows, takesOver: false)
        clone.isDuplicated = true
    }

    /// Replaces the agent's database with an old backup of it.
    private func restore(_ agent: SimulatedAgent) {
        guard let old = agent.backups.last else { return }
        statistics.restores += 1
        keepsPromises = false
        note("\(agent.location)#\(agent.index) RESTORED")
        kill(agent)
        agent.isDuplicated = true
        agent.rows = old
        forget(agent, after: agent.head?.sequence ?? 0)
        agent.open = [:]
        schedule(.start(agent: agent.index), after: chance.span(about: plan.tillEvery))
    }

    /// Forgets the receipts of facts after `sequence`, which the restored database has lost.
    private func forget(_ agent: SimulatedAgent, after sequence: UInt64) {
        for key in agent.acknowledgedFacts.keys.sorted() where key > sequence {
            agent.acknowledgedFacts[key] = nil
        }
        agent.sales = []
    }

    private func loseDisk(of agent: SimulatedAgent) {
        guard agent.head?.epoch ?? 0 > 0, agents.count < 12 else { return }
        statistics.lostDisks += 1
        keepsPromises = false
        note("\(agent.location)#\(agent.index) LOST its disk")
        abandon(agent)
        schedule(.reprovision(agent: agent.index), after: chance.span(about: plan.faultEvery))
    }

    private func abandon(_ agent: SimulatedAgent) {
        kill(agent)
        agent.isGone = true
        agent.open = [:]
    }

    /// Reprovisions the store as an operator would, abandoning all its existing databases.
    func reprovision(_ agent: SimulatedAgent) {
        guard agents.count < 14 else { return }
        statistics.reprovisions += 1
        keepsPromises = false
        note("\(agent.location) SET UP ANEW")
        for other in agents where other.location == agent.location && !other.isGone {
            abandon(other)
        }
        addAgent(at: agent.location, takesOver: true)
    }

    private func revoke(at location: LocationID) {
        guard let key = cluster.state.locationKey(location),
            case .agent(let known)? = cluster.state.storeRecord(.agent(key))
        else { return }
        statistics.revocations += 1
        keepsPromises = false
        note("\(location) RIGHTS REVOKED")
        cluster.send(
            .revokeAllotment(
                RevokeAllotment(
                    location: location,
                    epoch: known.epoch,
                    skus: skus.filter { cluster.state.itemKey($0) != nil },
                    reason: Reference(unchecked: "REVOKED")
                )
            )
        )
        feedAll()
    }

    /// Takes a backup of the ledger, and sometimes first restores the ledger from the previous backup.
    private func restoreCluster() {
        defer { backup = cluster }
        guard let backup, chance.once(in: 3) else { return }
        statistics.clusterRestores += 1
        keepsPromises = false
        note("THE LEDGER IS RESTORED to \(backup.state.header.position)")
        cluster = backup
        (recalling, lateCounts, orderTracker) = ([], [], OrderTracker())
        cluster.identity = Reference(unchecked: "cluster-\(statistics.clusterRestores)")
        cluster.setTime(now)
        for agent in agents {
            agent.isClusterRestored = true
            agent.feedAfter = nil
            guard agent.core != nil, agent.isReachable else { continue }
            agent.isReachable = false
            schedule(
                .connect(agent: agent.index, life: agent.life),
                after: chance.span(in: 0...plan.delayMax)
            )
        }
    }

    func noteFrozen(_ frozen: AgentHead.Frozen, _ agent: SimulatedAgent) throws(Violation) {
        agent.isFrozenSeen = true
        note("\(agent.location)#\(agent.index) FROZEN: \(frozen)")
        switch frozen {
        case .forked, .storeFrozen: statistics.forks += 1
        case .oldCopy: statistics.outdatedDatabases += 1
        case .taken, .ledgerLost: break
        }
        let isExpected =
            agent.isDuplicated || agent.isSecond || agent.isClusterRestored
            || agents.contains {
                $0.location == agent.location && ($0.isDuplicated || $0.takesOver)
            }
        guard isExpected else {
            throw Violation(
                .answers,
                "\(agent.location)#\(agent.index) is frozen without a reason: \(frozen)"
            )
        }
        if frozen != .taken, chance.once(in: 2) {
            schedule(.reprovision(agent: agent.index), after: chance.span(about: plan.faultEvery))
        }
    }
}
