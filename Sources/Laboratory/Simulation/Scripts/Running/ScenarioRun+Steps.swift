import Raft

extension ScenarioRun {
    /// Performs a step and any automatic deliveries after it, and throws if an invariant was violated.
    mutating func take(
        _ step: ScriptStep,
        in cluster: inout ScriptCluster
    ) throws(ScriptFault) {
        try perform(step, in: &cluster)
        if !isDeliveryManual {
            guard cluster.stabilize() else { throw .restless }
        }
        if let violation = cluster.invariants.violation {
            throw ScriptFault("unsafe: \(violation)")
        }
    }

    private mutating func perform(
        _ step: ScriptStep,
        in cluster: inout ScriptCluster
    ) throws(ScriptFault) {
        switch step {
        case .tick(let nodes, let count):
            try tick(try cluster.slots(nodes), count, in: &cluster)
        case .heartbeat(let nodes):
            let leaders = try cluster.slots(nodes).filter { cluster.nodes[$0].isLeader }
            try tick(leaders, cluster.foundation.heartbeatTicks, in: &cluster)
        case .timeout(let nodes):
            for slot in try cluster.slots(nodes) { cluster.timeOut(slot) }
        case .campaign(let nodes):
            for slot in try cluster.slots(nodes) { cluster.campaign(slot) }
        case .lapse(let nodes):
            for slot in try cluster.slots(nodes) {
                cluster.input(slot, .manual(.leaderContactLapsed))
            }
        case .deliverMode(let isManual):
            isDeliveryManual = isManual
        case .deliver, .stabilize, .converge, .drop, .duplicate, .delay, .shuffle, .cut, .isolate,
            .partition, .heal:
            try cluster.performOnNetwork(step)
        case .mode, .persist, .persistFail, .apply, .crash, .restart, .compact:
            try cluster.performOnDisk(step)
        case .request(let node, let request):
            try cluster.submit(try cluster.slot(of: node), request)
        case .inject(let from, let to, let madeUp):
            let sender = try cluster.name(of: from)
            let receiver = try cluster.slot(of: to)
            guard cluster.names[receiver] != sender else {
                throw ScriptFault("a node sends nothing to itself")
            }
            cluster.inject(cluster.packet(madeUp, from: sender, to: receiver), to: receiver)
        }
    }
}

extension ScenarioRun {
    /// Ticks nodes `count` times, and with automatic delivery also delivers all messages after each tick.
    private func tick(
        _ slots: [Int],
        _ count: Int,
        in cluster: inout ScriptCluster
    ) throws(ScriptFault) {
        guard !isDeliveryManual else {
            cluster.tick(slots, count)
            return
        }
        for _ in 0..<count where cluster.invariants.violation == nil {
            for slot in slots {
                cluster.input(slot, .tick)
                guard cluster.stabilize() else { throw .restless }
            }
        }
    }
}

extension ScriptCluster {
    /// Ticks nodes `count` times in rounds, so that each node ticks once before any ticks again.
    mutating func tick(_ slots: [Int], _ count: Int) {
        for _ in 0..<count where invariants.violation == nil {
            for slot in slots { input(slot, .tick) }
        }
    }

    /// Fires a node's election timeout, or ticks a leader until its quorum check must have run.
    mutating func timeOut(_ slot: Int) {
        if nodes[slot].isLeader {
            tick([slot], 2 * foundation.electionTicks)
        } else {
            input(slot, .manual(.electionTimeout))
        }
    }

    /// Starts an election without a pre-vote, which counts as a refused request if the node already leads.
    mutating func campaign(_ slot: Int) {
        if nodes[slot].isLeader { requests.answer(.refused("\(names[slot]) leads")) }
        input(slot, .manual(.campaign))
    }
}
