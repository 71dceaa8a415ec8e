import AgentCore
import Doubles
import Ledger
import LedgerModel

/// Starts and kills agents, and carries their calls and feeds to and from the ledger.
extension AgentWorld {
    @discardableResult
    func addAgent(
        at location: LocationID,
        rows: InMemoryAgentRows? = nil,
        takesOver: Bool,
        isSecond: Bool = false
    ) -> SimulatedAgent {
        let index = agents.count
        let instance = Reference(unchecked: "db\(index)-\(chance.bits() % 1_000_000)")
        let agent = SimulatedAgent(
            index: index,
            location: location,
            rows: rows ?? InMemoryAgentRows(location: location, instance: instance),
            takesOver: takesOver,
            isSecond: isSecond,
            wallError: Int64(chance.number(in: -100_000_000...100_000_000))
        )
        agents.append(agent)
        schedule(.start(agent: index), after: chance.span(in: 0...plan.delayMax))
        return agent
    }

    func clock(of agent: SimulatedAgent) -> AgentClock {
        let wall = Int64(1_700_000_000_000_000 + now.nanoseconds / 1_000) + agent.wallError
        let steady = (now.nanoseconds - agent.startedAt.nanoseconds) / 1_000_000
        return AgentClock(
            wall: LogTime(microseconds: UInt64(max(0, wall))),
            steady: Milliseconds(steady)
        )
    }

    func start(_ agent: SimulatedAgent) throws(Violation) {
        guard agent.core == nil, !agent.isGone else { return }
        agent.life += 1
        agent.startedAt = now
        agent.wake = nil
        agent.feedAfter = nil
        agent.isReachable = false
        agent.core = SimulatedAgent.Core(
            rows: agent.rows,
            codec: EntryFactCodec(),
            settings: plan.settings,
            takesOver: agent.takesOver,
            seed: chance.bits(),
            clock: clock(of: agent)
        )
        note("\(agent.location)#\(agent.index) STARTS")
        try connect(agent, agent.life)
        // Tills that got no answer before the crash retry their requests.
        let waiting = agent.open.sorted { $0.key < $1.key }
        agent.open = [:]
        for (_, request) in waiting { try submit(request, at: agent) }
    }

    func kill(_ agent: SimulatedAgent) {
        guard agent.core != nil else { return }
        agent.core = nil
        agent.isReachable = false
        agent.feedAfter = nil
        note("\(agent.location)#\(agent.index) DIES")
    }

    func connect(_ agent: SimulatedAgent, _ life: UInt64) throws(Violation) {
        guard agent.lives(life), !agent.isCutOff, !agent.isReachable else { return }
        agent.isReachable = true
        if let nodes { agent.node = nodes.anyMember(&chance) }
        try handle([.connected(to: cluster.identity)], agent)
    }

    func disconnect(_ agent: SimulatedAgent) throws(Violation) {
        guard agent.core != nil, agent.isReachable else { return }
        agent.isReachable = false
        agent.feedAfter = nil
        try handle([.disconnected], agent)
    }

    /// Passes inputs to an agent's core, and may crash the agent just before or just after its commit.
    func handle(_ inputs: [AgentInput], _ agent: SimulatedAgent) throws(Violation) {
        guard var core = agent.core else { return }
        // Drop this reference, so that the rows are mutated in place and not copied.
        agent.core = nil
        var effects: [AgentEffect] = []
        core.handle(inputs, at: clock(of: agent), into: &effects)
        let dies = !isHealing && plan.faults.contains(.kill) && chance.permille(4)
        if dies, chance.once(in: 2) {
            // The crash comes before the commit, so `agent.rows` keeps none of this turn's changes.
            statistics.kills += 1
            agent.core = core
            kill(agent)
            schedule(.start(agent: agent.index), after: chance.span(about: plan.tillEvery))
            return
        }
        agent.rows = core.rows
        agent.core = core
        if dies {
            statistics.kills += 1
            kill(agent)
            schedule(.start(agent: agent.index), after: chance.span(about: plan.tillEvery))
            return
        }
        for effect in effects { try take(effect, agent) }
        if let frozen = core.head.frozen, !agent.isFrozenSeen { try noteFrozen(frozen, agent) }
    }

    private func take(_ effect: AgentEffect, _ agent: SimulatedAgent) throws(Violation) {
        switch effect {
        case .answer(let ticket, let answer): try receive(answer, ticket, agent)
        case .call(let call):
            guard agent.isReachable else { return }
            send(call, of: agent)
        case .follow(let after):
            agent.feedAfter = after
            feedSoon(agent)
        case .wake(let time):
            let due = WorldTime(
                nanoseconds: agent.startedAt.nanoseconds + time.rawValue * 1_000_000
            )
            // A real machine doesn't wake up more than once per millisecond.
            let at = max(due, now.advanced(by: Span.milliseconds(1)))
            guard at != agent.wake else { return }
            agent.wake = at
            queue.schedule(.tick(agent: agent.index, life: agent.life), at: at)
        case .redial:
            statistics.redials += 1
            agent.isReachable = false
            agent.feedAfter = nil
            let life = agent.life
            schedule(
                .connect(agent: agent.index, life: life),
                after: chance.span(in: 0...plan.delayMax)
            )
        }
    }

    // MARK: - The network

    private var delay: Nanoseconds { chance.span(in: Span.microseconds(100)...plan.delayMax) }

    private func send(_ call: ClusterCall, of agent: SimulatedAgent) {
        let event = Event.payload(agent: agent.index, life: agent.life, call)
        if !isHealing, chance.permille(plan.lostPermille) { return }
        schedule(event, after: delay)
        if chance.permille(plan.repeatedPermille) { schedule(event, after: delay * 5) }
    }

    /// Delivers a call to the ledger, even if its sender has crashed since sending it.
    func submit(_ call: ClusterCall, _ agent: SimulatedAgent, _ life: UInt64) throws(Violation) {
        if let nodes { return submit(call, agent, life, to: nodes) }
        let before = cluster.state.header.position
        let answer = cluster.answer(call.payload, to: agent.location)
        if case .applied(let applied, credit: _) = answer {
            fingerprint.add(applied.position.rawValue)
        }
        if cluster.state.header.position > before { try logAdvanced(after: before) }
        feed(plan.feedsEvery == nil ? agents : [agent])
        reply(answer, toCall: call.id, of: agent, life)
    }

    func logAdvanced(after position: Position) throws(Violation) {
        try resumeRecalls()
        try checkLateCounts()
        try check(after: position)
    }

    func reply(
        _ answer: ClusterAnswer,
        toCall call: UInt64,
        of agent: SimulatedAgent,
        _ life: UInt64
    ) {
        guard agent.lives(life), isHealing || !chance.permille(plan.lostPermille) else { return }
        schedule(.answer(agent: agent.index, life: life, call: call, answer), after: delay)
    }

    func feedAll() {
        if plan.feedsEvery == nil { feed(agents) }
    }

    func feed(_ agents: [SimulatedAgent]) {
        for agent in agents where agent.feedAfter != nil && agent.isReachable { feedSoon(agent) }
    }

    private func feedSoon(_ agent: SimulatedAgent) {
        guard !agent.isFeeding else { return }
        agent.isFeeding = true
        schedule(.feed(agent: agent.index, life: agent.life), after: delay)
    }

    func feed(_ agent: SimulatedAgent, _ life: UInt64) throws(Violation) {
        agent.isFeeding = false
        guard agent.lives(life), agent.isReachable, let after = agent.feedAfter else { return }
        if !isHealing, chance.permille(5) {
            agent.feedAfter = nil
            return try handle([.feedLost(chance.once(in: 2) ? .broken : .compacted)], agent)
        }
        // The ledger doesn't have this position, because it was restored to an earlier one.
        guard after <= cluster.state.header.position else {
            agent.feedAfter = nil
            return try handle([.feedLost(.compacted)], agent)
        }
        guard after < cluster.state.header.position else { return }
        guard let seen = clusterSeen(by: agent) else {
            agent.feedAfter = nil
            return try handle([.feedLost(.broken)], agent)
        }
        guard after < seen.state.header.position else { return feedSoon(agent) }
        let (rows, through) = seen.rows(
            after: after,
            at: agent.location,
            entries: isHealing || plan.feedsEvery != nil ? 1_000 : chance.number(in: 1...20)
        )
        agent.feedAfter = through
        try handle([.changes(rows, after: after, through: through)], agent)
        if through < cluster.state.header.position, agent.feedAfter != nil { feedSoon(agent) }
    }
}
