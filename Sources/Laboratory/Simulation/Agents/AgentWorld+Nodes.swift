import AgentCore
import Ledger
import LedgerModel

/// Connects the stores and head office to a faulty cluster, whose nodes may lag, lose requests or die with them.
extension AgentWorld {
    /// Creates the catalogue through the nodes, and only then lets their faults begin.
    func open(_ nodes: SimulatedNodes) throws(Violation) {
        sendForHeadOffice(isRetry: true)
        while cluster.unsent?.isEmpty == false {
            // Some plans' usual delays are longer than their election timeout, so that no leader lasts.
            if now.nanoseconds > Span.seconds(300) { nodes.world.network.heal() }
            guard now.nanoseconds < Span.seconds(600) else {
                throw Violation(.liveness, "a cluster without faults doesn't take the catalogue")
            }
            _ = try advance()
        }
        nodes.beginFaults()
    }

    /// Takes the nodes' next event unless the stores have an earlier one, and returns whether it did.
    func advanceNodes() throws(Violation) -> Bool {
        guard let nodes, let time = nodes.world.queue.nextTime,
            time < queue.nextTime ?? time.advanced(by: 1)
        else { return false }
        try nodes.world.advance()
        now = time
        let before = cluster.state.header.position
        nodes.replay(into: &cluster)
        if cluster.state.header.position > before {
            try logAdvanced(after: before)
            feedAll()
        }
        for (caller, answer) in nodes.takeReplies() {
            switch caller {
            case .headOffice(let turn):
                if let answer, turn == headOfficeTurn { try headOfficeReceives(answer) }
            case .agent(let agent, let life, let call):
                if answer == nil { agent.node = nodes.anyMember(&chance) }
                reply(answer.map(ClusterAnswer.init) ?? .failed, toCall: call, of: agent, life)
            }
        }
        return true
    }

    /// Delivers an agent's call to its node, which answers a query from its own rows.
    func submit(
        _ call: ClusterCall,
        _ agent: SimulatedAgent,
        _ life: UInt64,
        to nodes: SimulatedNodes
    ) {
        if let request = cluster.request(for: call.payload) {
            return nodes.send(
                request,
                from: .agent(agent, life: life, call: call.id),
                to: agent.node,
                at: now
            )
        }
        // An agent may switch nodes between its feed and a query, and the worst choice is the one that lags most.
        if chance.once(in: 2) { agent.node = nodes.mostBehind ?? agent.node }
        var seen = clusterSeen(by: agent)
        reply(
            seen?.answer(call.payload, to: agent.location) ?? .failed,
            toCall: call.id,
            of: agent,
            life
        )
    }

    /// Returns the cluster as an agent's node has it, or nil if that node is gone, and the agent then picks another.
    func clusterSeen(by agent: SimulatedAgent) -> SimulatedCluster? {
        guard let nodes else { return cluster }
        if let rows = nodes.rows(at: agent.node) { return cluster.seen(with: rows) }
        agent.node = nodes.anyMember(&chance)
        return nil
    }

    // MARK: - Head office

    /// Sends head office's oldest unanswered request; the next one waits for its answer, on which it may depend.
    func sendForHeadOffice(isRetry: Bool = false) {
        guard let nodes else { return }
        if isRetry { schedule(.headOfficeRetries, after: Span.milliseconds(200)) }
        guard let request = cluster.unsent?.first, isRetry || !isHeadOfficeWaiting else { return }
        isHeadOfficeWaiting = true
        nodes.send(
            request,
            from: .headOffice(turn: headOfficeTurn),
            to: nodes.anyMember(&chance),
            at: now
        )
    }

    private func headOfficeReceives(_ answer: Answer) throws(Violation) {
        headOfficeTurn += 1
        isHeadOfficeWaiting = false
        guard let request = cluster.unsent?.removeFirst(),
            let waiting = undecided.removeValue(forKey: request.id)
        else { return }
        try conclude(waiting, with: answer)
    }

    /// Runs the nodes to their end, and checks that the ledger which the stores were judged by is theirs.
    func settle(_ nodes: SimulatedNodes) throws(Violation) {
        try nodes.world.settle()
        nodes.replay(into: &cluster)
        let digest = try nodes.world.checks.digest(at: cluster.state.header.position)
        guard digest == cluster.state.digest().combined else {
            throw Violation(.equalDigests, "the nodes differ from a replay of their log")
        }
    }
}
