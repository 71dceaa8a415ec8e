import AgentCore
import Ledger
import LedgerModel

/// A deterministic, single-threaded simulation of stores with their agents, tills and online orders.
///
/// It runs the production code of the ledger's rules and of `AgentCore`. Usually the log is one sequence, whose answers
/// may come late, twice or never, and which may be restored from a backup. A shorter run has ``SimulatedNodes`` instead.
/// Agents are cut off for days, killed between any two steps, cloned, restored from old copies and run
/// twice. They also lose their disks, and their clocks jump.
///
/// A run has two phases. First it injects faults. Then everything becomes reachable, and the outboxes must drain until
/// the agents and the ledger agree.
final class AgentWorld {
    enum Event: Sendable {
        case payload(agent: Int, life: UInt64, ClusterCall)
        case answer(agent: Int, life: UInt64, call: UInt64, ClusterAnswer)
        case feed(agent: Int, life: UInt64)
        case tick(agent: Int, life: UInt64)
        case start(agent: Int)
        case connect(agent: Int, life: UInt64)
        case till
        case online
        /// A customer comes for an order, whatever has been decided about it.
        case collect(ReservationID, at: LocationID)
        case admin
        case catalogue
        case headOffice
        case headOfficeRetries
        case fault
        case reconnect(agent: Int)
        case reprovision(agent: Int)
        case feeds
        case recallTimeout(RequestID)
        case checkIdle
    }

    let plan: AgentPlan
    var chance: Chance
    var now = WorldTime.zero
    var queue = TimedQueue<Event>()
    var step = 0
    var isHealing = false
    var healedAt = WorldTime.zero
    /// The log's position at the last check for idleness.
    private var checkedAt = Position(.max)

    var cluster: SimulatedCluster
    /// The source of head office's further commands, in a run that has them.
    var generator: CommandGenerator?
    let nodes: SimulatedNodes?
    /// The number of head office's requests that the nodes have answered.
    var headOfficeTurn = 0
    var isHeadOfficeWaiting = false
    /// The requests that may need a recall, and that the nodes have yet to answer.
    var undecided: [RequestID: RecallingRequest] = [:]
    var agents: [SimulatedAgent] = []
    /// The items that head office has created during the run, so that their unit can still change.
    var newItems: [SKU] = []
    var lastRequest = 0
    var lastOrder = 0
    var orders: [ReservationID] = []
    /// The orders that head office has changed without waiting for their stores.
    var overruled: Set<ReservationID> = []
    var orderTracker = OrderTracker()
    var requestsLeft: Int
    /// The requests that wait for a recall, oldest first.
    var recalling: [RecallingRequest] = []
    /// Head office's counts that included sales which the ledger didn't have yet.
    var lateCounts: [LateCount] = []
    /// Whether the final check has started, in which customers reserve all the stock that is shown online.
    var hasReservedShelves = false
    /// An earlier copy of the ledger, which a fault may restore.
    var backup: SimulatedCluster?
    /// Whether no fault or policy so far can legitimately cause overselling, so that any oversell is a violation.
    var keepsPromises: Bool
    var statistics = AgentStatistics()
    var fingerprint = RunningHash()
    private let sink: (@Sendable (String) -> Void)?
    private(set) var lastLines: [String] = []

    static func store(_ index: Int) -> LocationID { LocationID(unchecked: "store-\(index)") }

    init(
        seed: UInt64,
        stores: Int? = nil,
        nodes: Int? = nil,
        bug: AgentBug? = nil,
        ledgerBug: LedgerBug? = nil,
        trace: (@Sendable (String) -> Void)? = nil
    ) {
        chance = Chance(seed: seed)
        var plan = AgentPlan(&chance)
        // The seed decides these without a draw, so that the other runs stay as they are.
        plan.weighs = seed.isMultiple(of: 3)
        plan.exchanges = seed % 4 == 1
        plan.renames = seed % 4 == 3 && stores == nil
        // Most agents keep the whole shelf. Half of the exchanges meet watermarks, with which they wait for grants.
        if ![1, 6].contains(seed % 8) { plan.settings.watermarks = nil }
        if seed.isMultiple(of: 5) { plan.keepPromises() }
        if let stores { plan.becomeChain(of: stores) }
        if nodes != nil { plan.shortenForNodes() }
        self.nodes = nodes.map { SimulatedNodes(seed: seed, nodes: $0, trace: trace) }
        #if KNOWN_BUGS
        plan.settings.knownBug = bug
        #endif
        self.plan = plan
        sink = trace
        keepsPromises = plan.keepsPromises
        requestsLeft = plan.requests
        cluster = SimulatedCluster()
        // The model computes every level after each entry, which is too slow for a whole chain.
        if stores == nil { cluster.model = NaiveLedger() }
        cluster.bug = ledgerBug
        if nodes != nil { cluster.unsent = [] }
        cluster.found(plan, &chance)
        if stores == nil, plan.corrects, seed.isMultiple(of: 2) { addGenerator(seed: seed) }
    }

    private func openStores() {
        if generator != nil { schedule(.headOffice, after: plan.tillEvery) }
        for index in 0..<plan.stores {
            addAgent(at: Self.store(index), takesOver: false)
        }
        if let span = plan.feedsEvery { schedule(.feeds, after: span) }
        // In a many-store run, the tills open only after the agents have had time to register.
        schedule(.till, after: plan.tillEvery + 4 * (plan.feedsEvery ?? 0))
        schedule(.online, after: plan.onlineEvery)
        schedule(.admin, after: plan.adminEvery)
        if plan.renames { schedule(.catalogue, after: plan.tillEvery) }
        if !plan.faults.isEmpty { schedule(.fault, after: plan.faultEvery) }
    }

    /// Runs the simulation to its end, and throws at the first violation.
    func run() throws(Violation) {
        if let nodes { try open(nodes) }
        openStores()
        while try advance() {
            if let found = cluster.disagreement { throw Violation(.model, found.description) }
            guard step < 3_000_000 else {
                throw Violation(.liveness, "the run exceeded its limit of steps")
            }
        }
        try judge()
        if let nodes { try settle(nodes) }
        statistics.worlds = 1
        statistics.steps = step
        statistics.simulatedNanoseconds = now.nanoseconds
    }

    /// Takes the next event, and returns false if the run has ended.
    func advance() throws(Violation) -> Bool {
        defer { sendForHeadOffice() }
        if try advanceNodes() { return true }
        guard let (time, event) = queue.next() else {
            throw Violation(.liveness, "the event queue is empty before the end of the run")
        }
        now = time
        step += 1
        fingerprint.add(now.nanoseconds)
        cluster.setTime(now)
        if case .checkIdle = event { return try !checkIdle() }
        try take(event)
        return true
    }

    private func take(_ event: Event) throws(Violation) {
        switch event {
        case .payload(let agent, let life, let call): try submit(call, agents[agent], life)
        case .answer(let agent, let life, let call, let answer):
            guard agents[agent].lives(life), agents[agent].isReachable else { return }
            try handle([.answered(call: call, answer)], agents[agent])
            if nodes != nil, case .items = answer { try checkItems(of: agents[agent]) }
        case .feed(let agent, let life): try feed(agents[agent], life)
        case .tick(let agent, let life):
            // Ignore the tick if the agent has requested another wake time since it was scheduled.
            guard agents[agent].lives(life), agents[agent].wake == now else { return }
            agents[agent].wake = nil
            try handle([.tick], agents[agent])
        case .start(let agent): try start(agents[agent])
        case .connect(let agent, let life): try connect(agents[agent], life)
        case .till: try comeToTill()
        case .online: try orderOnline()
        case .collect(let order, let store): try collect(order, at: store)
        case .admin: try administer()
        case .catalogue: try changeCatalogue()
        case .headOffice: try sendGeneratedCommand()
        case .headOfficeRetries: sendForHeadOffice(isRetry: true)
        case .recallTimeout(let id): try timeOutRecall(of: id)
        case .fault: try strike()
        case .reconnect(let agent): try reconnect(agents[agent])
        case .reprovision(let agent):
            // The final check of the shelves assumes that no store is set up anew while it runs.
            if !hasReservedShelves { reprovision(agents[agent]) }
        case .feeds:
            feed(agents)
            if let span = plan.feedsEvery { schedule(.feeds, after: span) }
        case .checkIdle: break
        }
    }

    func schedule(_ event: Event, after span: Nanoseconds) {
        queue.schedule(event, at: now.advanced(by: span))
    }

    /// Adds a line to the trace, whose last lines are kept for a failure report.
    func note(_ line: @autoclosure () -> String) {
        guard sink != nil || lastLines.count < 4_000 else {
            lastLines.removeFirst(2_000)
            return note(line())
        }
        let text = "\(now) \(line())"
        sink?(text)
        lastLines.append(text)
    }

    // MARK: - The end

    /// Ends the fault phase, and makes every agent run and be reachable.
    func healFaults() throws(Violation) {
        isHealing = true
        healedAt = now
        note("-- FAULTS HAVE ENDED")
        nodes?.world.beginHealing()
        for agent in agents where !agent.isGone {
            if agent.core == nil {
                agent.isCutOff = false
                try start(agent)
            } else if agent.isCutOff {
                try reconnect(agent)
            } else if !agent.isReachable {
                try connect(agent, agent.life)
            }
        }
        schedule(.checkIdle, after: plan.settleEvery)
    }

    /// Returns whether the simulation has settled, and throws if that takes too long.
    private func checkIdle() throws(Violation) -> Bool {
        let busy = agents.filter { !$0.isGone && !isIdle($0) }
        checkedAt = cluster.state.header.position
        let isLate = now >= healedAt.advanced(by: 60 * plan.settleEvery)
        if busy.isEmpty, let order = unansweredOrder {
            if isLate { throw Violation(.orders, "an order waits for an idle store: \(order)") }
        } else if busy.isEmpty, recalling.isEmpty, cluster.unsent?.isEmpty != false {
            guard !hasReservedShelves else { return true }
            try reserveShelves()
        } else if busy.isEmpty, isLate {
            throw Violation(
                .shelf,
                "shown online, but never returned by the store: \(recalling.map(\.levels))"
            )
        }
        guard now < healedAt.advanced(by: 240 * plan.settleEvery) else {
            let depths = busy.map { agent in
                """
                \(agent.location)#\(agent.index): \(agent.core?.head.outboxDepth ?? 0) in the outbox, mirror \
                \(String(describing: agent.core?.head.mirror)), frozen \
                \(String(describing: agent.core?.head.frozen)), chain matches the ledger: \
                \(agent.core.map { isChainInLedger($0.head, agent) } ?? false), feed after \
                \(String(describing: agent.feedAfter)) of \(cluster.state.header.position), reachable \
                \(agent.isReachable)
                """
            }
            throw Violation(.liveness, "outboxes don't drain: \(depths)")
        }
        schedule(.checkIdle, after: plan.settleEvery)
        return false
    }

    /// Returns whether the ledger has this agent's chain, without which the agent must eventually freeze.
    private func isChainInLedger(_ head: AgentHead, _ agent: SimulatedAgent) -> Bool {
        guard let known = cluster.agent(at: agent.location) else { return false }
        return known.state == .active && known.instance == head.instance
            && known.epoch == head.epoch && known.lastHash == head.hash
    }

    /// Returns whether an agent other than `instance` holds the store.
    private func isHeldByAnotherAgent(_ location: LocationID, than instance: Reference) -> Bool {
        guard let known = cluster.agent(at: location) else { return false }
        return known.instance != instance
    }

    private func isIdle(_ agent: SimulatedAgent) -> Bool {
        guard let core = agent.core else { return false }
        if core.head.frozen != nil { return true }
        // An agent that never registered, because another agent held the store first, has no facts to send.
        if core.head.epoch == 0 {
            return isHeldByAnotherAgent(agent.location, than: core.head.instance)
        }
        guard core.head.outboxDepth == 0, let mirror = core.head.mirror,
            isChainInLedger(core.head, agent),
            core.head.cluster == cluster.identity, !core.head.isRestored,
            core.mayReview,
            mirror.position <= cluster.state.header.position,
            cluster.agent(at: agent.location)?.link.isConnected == true
        else { return false }
        // With many stores the log keeps advancing, so it is enough to have reached the position of the last check.
        return mirror.position >= min(checkedAt, cluster.lastPosition(at: agent.location))
    }
}
