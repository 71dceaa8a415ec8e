import Ledger
import LedgerModel
import Raft

/// A deterministic, single-threaded simulation of a whole cluster with its network, disks, clocks and clients.
///
/// It runs the production code of ``ReplicaCore`` with its Raft core, the log's storage and recovery, the codecs, and
/// the ledger's rules. Only the outside world is simulated. Time is a number, randomness comes from the seed, and
/// nothing depends on the order of a dictionary, so the same seed gives exactly the same run in every process.
///
///     breaking ──▶ mending ──▶ asking ──▶ reading ──▶ settling ──▶ done
///     faults       requests    retry the  read all    nodes
///     and load     finish      unknown    levels      converge
final class World {
    enum Stage: Int, Sendable {
        /// Clients send requests while faults are injected.
        case breaking
        /// The faults have ended, and the requests in flight must finish.
        case mending
        /// The requests whose outcome is unknown are retried.
        case asking
        /// All stock levels and the recent reservations are read.
        case reading
        /// The nodes converge on the same state.
        case settling
        case done
    }

    let options: SimulationOptions
    let plan: SwarmPlan
    let bootstrapConfiguration: Configuration

    var now = WorldTime.zero
    var queue = EventQueue()
    /// The number of events processed so far.
    var step = 0
    var stage = Stage.breaking
    var healedAt = WorldTime.zero
    /// When a node last started, which can be long after the fault that stopped it has ended.
    var lastStartAt = WorldTime.zero

    var nodes: [SimulatedNode] = []
    var slots: [NodeID: Int] = [:]
    var network: SimulatedNetwork
    var clients: [SimulatedClient] = []
    var clientPool: ClientPool
    var faults: FaultSchedule
    var humans = Operator()
    /// The burst of holds, or nil until its first hold is requested.
    var burst: HoldBurst?
    /// An offset that a fault has applied to the wall clocks of all nodes together.
    var commonStepMicroseconds: Int64 = 0

    /// Whether nodes halt when a peer's watermarks show a disk rollback, which a test turns off to exercise the checks.
    var haltsOnDiskRollback = true

    /// The replies to callers outside this simulation that have yet to be collected.
    var outsideReplies: [(attempt: Int32, reply: ClientReply)] = []
    var checks: Checks
    var statistics = RunStatistics()
    var trace: Trace
    /// A running hash of everything that has happened.
    var fingerprint = RunningHash()
    var scratch: [UInt8] = []

    init(_ options: SimulationOptions) {
        var chance = Chance(seed: options.seed)
        var plan = SwarmPlan(nodes: options.nodes, &chance)
        plan.switchOn(options.knownBug)
        if options.knownBug == nil {
            var apart = Chance(seed: ~options.seed)
            plan.drawApart(&apart)
            // The search for a linearization has no model of weighing, so most runs do without it.
            plan.clients.weighs = apart.once(in: 8)
            if options.seed % 3 == 2 { plan.sendEverything() }
        }
        if options.servesStores { plan.serveStores() }
        self.options = options
        self.plan = plan
        let ids = (1...plan.nodes).map { NodeID(stringLiteral: "n\($0)") }
        bootstrapConfiguration =
            Configuration(
                voters: ids,
                addresses: ids.compactMap { MemberAddress(id: $0, text: "\($0):7000") }
            ) ?? .empty
        checks = Checks(
            bootstrapConfiguration: bootstrapConfiguration,
            driftPPM: plan.clock.driftPPM
        )
        if plan.clients.sendsEverything, !options.servesStores { checks.model = ModelFollower() }
        network = SimulatedNetwork(plan: plan.network, nodes: plan.nodes, chance: chance.fork())
        clientPool = ClientPool(plan: plan, chance: chance.fork())
        faults = FaultSchedule(kinds: plan.faults, chance: chance.fork())
        trace = Trace(sink: options.trace)
        trace.names = ids
        for (slot, id) in ids.enumerated() {
            let clock = Self.clock(plan.clock, &chance)
            nodes.append(SimulatedNode(slot: slot, id: id, clock: clock, chance: chance.fork()))
            slots[id] = slot
        }
        schedule(&chance)
    }

    static func clock(_ plan: SwarmPlan.ClockPlan, _ chance: inout Chance) -> SimulatedClock {
        SimulatedClock(
            ratePPM: UInt64(1_000_000 + chance.number(in: -plan.driftPPM...plan.driftPPM)),
            offset: chance.span(in: 0...Span.seconds(1_000)),
            wallErrorMicroseconds: Int64(chance.number(in: -400_000...400_000))
        )
    }

    private func schedule(_ chance: inout Chance) {
        for slot in nodes.indices {
            queue.schedule(
                .start(slot: slot),
                at: after(chance.span(in: 0...Span.milliseconds(50)))
            )
        }
        for number in 0..<plan.clients.count {
            clients.append(SimulatedClient(number: number))
            let pause = chance.span(in: 0...plan.clients.pauseBetween)
            queue.schedule(.nextOperation(client: number), at: after(pause))
        }
        if let membership = plan.membership {
            queue.schedule(.operatorActs, at: after(chance.span(about: membership.every)))
        }
        if let burst = plan.burst {
            queue.schedule(.levelWanted, at: after(chance.span(about: burst.raiseEvery)))
        }
        if !plan.faults.isEmpty, !plan.opensWithoutFaults {
            queue.schedule(.fault, at: after(chance.span(about: plan.faultEvery)))
        }
    }

    // MARK: - Running

    /// Runs the simulation to its end, and throws at the first violation.
    func run() throws(Violation) {
        while stage != .done {
            try advance()
            try checkSettlingTimeout()
        }
        statistics.simulatedNanoseconds = now.nanoseconds
        statistics.entriesCommitted = Int(checks.committed.lastIndex.rawValue)
    }

    /// Takes the next event.
    func advance() throws(Violation) {
        guard let (time, event) = queue.next() else {
            throw Violation(.liveness, "the event queue is empty before the end of the run")
        }
        now = time
        step += 1
        note(event)
        try take(event)
    }

    private func take(_ event: WorldEvent) throws(Violation) {
        guard let event = afterPause(event) else { return }
        switch event {
        case .start(let slot): try start(nodes[slot])
        case .tick(let life): try tick(life)
        case .turn(let life): try takeTurn(life)
        case .resume(let slot): resume(nodes[slot])
        case .logWrite(let life): try logWrite(life)
        case .logSync(let life): try logSync(life)
        case .logDurable(let life, let ticket): logDurable(life, ticket)
        case .logFailed(let life, let ticket): logFailed(life, ticket)
        case .logRead(let life, let request): try logRead(life, request)
        case .logReadToApply(let life, let range): try logReadToApply(life, range)
        case .stateWrite(let life): stateWritten(life)
        case .checkpoint(let life): checkpointed(life)
        case .logCompacted(let life, let index): logCompacted(life, through: index)
        case .snapshotInstalled(let life, let last): try snapshotInstalled(life, last)
        case .snapshotTaken(let life, let path): try snapshotTaken(life, at: path)
        case .chunkRead(let life, let chunk): chunkRead(life, chunk)
        case .fetchBegun(let life, let fetch): fetchBegun(life, fetch)
        case .chunkWritten(let life, let position, let chunk):
            chunkWritten(life, position, chunk)
        case .parcel(let parcel): try deliver(parcel)
        case .unreachable(let life, let peer): unreachable(life, peer)
        case .arriving(let life, let peer, let kind): arriving(life, peer, kind)
        case .interrupted(let life, let peer): interrupted(life, peer)
        case .request(let attempt, let intent): try arrive(attempt, intent)
        case .reply(let attempt, let reply): try hear(reply, to: attempt)
        case .clientTimeout(let attempt): loseInterest(in: attempt)
        case .nextOperation(let client): beginOperation(of: client)
        case .fault: try strike()
        case .faultEnds(let number): endFault(number)
        case .operatorActs: act()
        case .levelWanted: raiseLevel()
        case .burstExpires: stallForBurst()
        case .faultDuringBurst: try breakSomething()
        case .inspection: try inspect()
        }
    }

    /// Adds an event to the run's fingerprint.
    private func note(_ event: WorldEvent) {
        fingerprint.add(now.nanoseconds)
        fingerprint.add(event.code)
    }

    func after(_ span: Nanoseconds) -> WorldTime { now.advanced(by: span) }

    func schedule(_ event: WorldEvent, after span: Nanoseconds) {
        queue.schedule(event, at: after(span))
    }

    /// Returns the node of `life`, or nil if that run of its process has ended.
    func node(_ life: Life) -> SimulatedNode? {
        let node = nodes[Int(life.slot)]
        return node.lives(life) ? node : nil
    }
}
