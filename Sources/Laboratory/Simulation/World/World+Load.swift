import LedgerModel
import Raft
import Replica

/// Simulates the behaviour of production's loop and transport under load, choosing at random what timing decides there.
extension World {
    /// Decides at random whether a node behaves as if overloaded now, for example by batching or by pausing apply.
    func isStrained(_ node: SimulatedNode) -> Bool { plan.isLoaded && node.chance.once(in: 3) }

    /// Treats some messages as large ones, whose first bytes the receiver sees before the whole message arrives.
    func announce(_ kind: Parcel.Kind, from: Int, to: Int, by arrival: WorldTime) {
        guard plan.isLoaded, nodes[to].chance.once(in: 16) else { return }
        let span = nodes[to].chance.span(in: 0...arrival.nanoseconds - now.nanoseconds)
        schedule(.arriving(nodes[to].life, peer: from, kind), after: span)
    }

    func arriving(_ life: Life, _ peer: Int, _ kind: Parcel.Kind) {
        guard let node = node(life) else { return }
        stepCore(node, .arriving(from: nodes[peer].id, isOfConsensus: kind == .raft))
    }

    /// Sometimes notifies the receiving side of a broken connection too.
    func interrupt(_ pair: LinkPair, within span: Nanoseconds) {
        guard plan.isLoaded, faults.chance.once(in: 2) else { return }
        let event = WorldEvent.interrupted(nodes[pair.to].life, peer: pair.from)
        schedule(event, after: faults.chance.span(in: 1...span))
    }

    func interrupted(_ life: Life, _ peer: Int) {
        guard let node = node(life) else { return }
        trace.add(now, node.slot, .unreachable(peer))
        stepCore(node, .peerInterrupted(nodes[peer].id))
    }
}
