import LedgerModel

/// The simulated links between nodes, which delay, lose and duplicate messages.
struct SimulatedNetwork: Sendable {
    private struct Link: Sendable {
        /// The number of active faults that cut this link.
        var cuts = 0
        /// The number of the current connection, which rises each time that the connection breaks.
        var connection: UInt32 = 0
        /// The arrival time of the last message, before which no later message may arrive in an ordered network.
        var lastArrival = WorldTime.zero
    }

    private var links: [[Link]] = []
    private var plan: SwarmPlan.NetworkPlan
    private let calm: SwarmPlan.NetworkPlan
    private(set) var chance: Chance

    /// The arrival times of a sent message, and the connection that carries it.
    struct Delivery: Sendable {
        var arrivals: [WorldTime]
        var connection: UInt32
    }

    init(plan: SwarmPlan.NetworkPlan, nodes: Int, chance: Chance) {
        self.plan = plan
        calm = plan
        self.chance = chance
        for _ in 0..<nodes { addNode() }
    }

    mutating func addNode() {
        for slot in links.indices { links[slot].append(Link()) }
        links.append([Link](repeating: Link(), count: links.count + 1))
    }

    /// Decides whether a message arrives once, several times or never, and when.
    ///
    /// Only Raft messages are duplicated. Real transports deliver the other peer messages at most once.
    mutating func send(_ kind: Parcel.Kind, from: Int, to: Int, at now: WorldTime) -> Delivery {
        let link = links[from][to]
        var delivery = Delivery(arrivals: [], connection: link.connection)
        guard link.cuts == 0, !chance.permille(plan.lossPermille) else { return delivery }
        delivery.arrivals.append(arrival(from, to, now))
        while kind == .raft, chance.permille(plan.repeatPermille), delivery.arrivals.count < 4 {
            delivery.arrivals.append(arrival(from, to, now))
        }
        return delivery
    }

    private mutating func arrival(_ from: Int, _ to: Int, _ now: WorldTime) -> WorldTime {
        let isSlow = chance.permille(plan.slowPermille)
        let time = now.advanced(by: chance.span(in: isSlow ? plan.slowDelay : plan.delay))
        guard plan.isOrdered else { return time }
        let ordered = max(time, links[from][to].lastArrival.advanced(by: 1))
        links[from][to].lastArrival = ordered
        return ordered
    }

    /// Returns whether a message can still arrive, which in an ordered network requires its connection to be intact.
    func isCurrent(_ parcel: Parcel) -> Bool {
        !plan.isOrdered
            || links[Int(parcel.from)][Int(parcel.to)].connection == parcel.connection
    }

    func isOpen(from: Int, to: Int) -> Bool { links[from][to].cuts == 0 }

    mutating func cut(_ pairs: [LinkPair]) {
        for pair in pairs { links[pair.from][pair.to].cuts += 1 }
    }

    mutating func restore(_ pairs: [LinkPair]) {
        for pair in pairs { links[pair.from][pair.to].cuts -= 1 }
    }

    /// Breaks a connection, which in an ordered network loses its messages in flight.
    mutating func breakConnection(from: Int, to: Int) { links[from][to].connection += 1 }

    /// Raises the rates of loss, duplication and delay until `endStorm()`.
    mutating func beginStorm(loss: Int, repeats: Int, slow: Int) {
        if !plan.isOrdered {
            plan.lossPermille = max(plan.lossPermille, loss)
            plan.repeatPermille = max(plan.repeatPermille, repeats)
        }
        plan.slowPermille = max(plan.slowPermille, slow)
        plan.slowDelay = plan.slowDelay.lowerBound...max(plan.slowDelay.upperBound, Span.seconds(1))
    }

    mutating func endStorm() { plan = calm }

    /// Removes all loss, duplication, extra delay and cuts, but keeps the base latency and ordering.
    mutating func heal() {
        plan.lossPermille = 0
        plan.repeatPermille = 0
        plan.slowPermille = 0
        for from in links.indices {
            for to in links.indices { links[from][to].cuts = 0 }
        }
    }
}

/// A directed link between two nodes.
struct LinkPair: Hashable, Sendable {
    var from: Int
    var to: Int
}
