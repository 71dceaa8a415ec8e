import Ledger
import LedgerMachine
import LedgerModel
import Raft
import Replica

/// A faulty cluster of whole nodes, which the stores' agents and head office call as its only clients.
final class SimulatedNodes {
    enum Caller {
        /// Head office, with the number of its requests that were answered before this one.
        case headOffice(turn: Int)
        case agent(SimulatedAgent, life: UInt64, call: UInt64)
    }

    let world: World
    private var callers: [Int32: Caller] = [:]
    private var lastAttempt: Int32 = 0
    /// When each request was first sent, which is the earliest time at which it may take effect.
    private var firstSent: [RequestID: WorldTime] = [:]

    init(seed: UInt64, nodes: Int, trace: (@Sendable (String) -> Void)?) {
        var options = SimulationOptions(seed: seed, nodes: nodes, steps: .max, trace: trace)
        options.servesStores = true
        world = World(options)
    }

    func beginFaults() {
        if !world.plan.faults.isEmpty { world.schedule(.fault, after: world.plan.faultEvery) }
    }

    func anyMember(_ chance: inout Chance) -> Int { chance.pick(world.members).slot }

    /// The slot of the node that has applied the least, among those that serve reads.
    var mostBehind: Int? {
        world.members.compactMap { node in
            rows(at: node.slot).map { ($0.header.position, node.slot) }
        }
        .min(by: <)?.1
    }

    /// Returns the rows that a node has applied, or nil if it serves no reads or has left the cluster.
    func rows(at slot: Int) -> InMemoryLedgerState? {
        let node = world.nodes[slot]
        guard node.phase == .running, node.pendingInstall == nil,
            world.members.contains(where: { $0 === node })
        else { return nil }
        return node.core?.machine.state.rows
    }

    func send(_ request: Request, from caller: Caller, to slot: Int, at now: WorldTime) {
        lastAttempt += 1
        callers[lastAttempt] = caller
        let first = firstSent[request.id] ?? now
        firstSent[request.id] = first
        let attempt = Attempt(client: Attempt.outsider, number: lastAttempt, slot: Int32(slot))
        world.queue.schedule(.request(attempt, ClientIntent(request, requestedAt: first)), at: now)
    }

    /// Returns the replies that have arrived since the last call; an answer is nil if the attempt has failed.
    func takeReplies() -> [(caller: Caller, answer: Answer?)] {
        defer { world.outsideReplies.removeAll() }
        return world.outsideReplies.compactMap { attempt, reply in
            guard let caller = callers.removeValue(forKey: attempt) else { return nil }
            if case .answered(let answer) = reply { return (caller, answer) }
            return (caller, nil)
        }
    }

    /// Lets `cluster` apply the entries that were committed since the last call.
    func replay(into cluster: inout SimulatedCluster) {
        let applied = Int(cluster.state.header.position.rawValue)
        for entry in world.checks.committed.entries.dropFirst(applied) {
            let isCommand = entry.kind == .command
            cluster.apply(isCommand ? try? LedgerEntry.decode(entry.payload.span.bytes) : nil)
        }
    }
}
