import AgentCore
import Doubles
import Ledger

/// A count whose difference came from a store's facts that the ledger didn't have yet.
struct LateCount {
    let level: LevelKey
    let agent: SimulatedAgent
    /// The last fact that the store had made when it was counted.
    let sequence: UInt64
}

/// Counts that head office books while a store's sales are still on their way.
extension AgentWorld {
    /// Counts what is really on the shelf, against the ledger's books.
    func countAtHeadOffice(_ sku: SKU, at location: LocationID) {
        guard let known = cluster.agent(at: location), let key = cluster.key(sku, at: location),
            let agent = agents.first(where: { $0.instance == known.instance }),
            let head = agent.head,
            !agent.isDuplicated, !agent.isClusterRestored
        else { return }
        let unsent = agent.rows.facts(after: known.lastSequence, limit: 100_000)
            .compactMap { EntryFactCodec().decode($0.fact, at: location) }
            .flatMap(\.command.movedOnHand).filter { $0.sku == sku }.reduce(0) { $0 + $1.quantity }
        let book = cluster.state.level(key).onHand
        guard book + unsent >= 0 else { return }
        cluster.send(
            .count(
                Count(lines: [
                    CountLine(sku: sku, location: location, counted: book + unsent, book: book)
                ])
            )
        )
        lateCounts.removeAll { $0.level == key }
        if unsent != 0 {
            lateCounts.append(LateCount(level: key, agent: agent, sequence: head.sequence))
        }
    }

    /// Once those facts have arrived they are in the books twice, and a conflict must say so.
    func checkLateCounts() throws(Violation) {
        var pending: [LateCount] = []
        for count in lateCounts {
            guard let known = cluster.agent(at: count.agent.location),
                known.instance == count.agent.instance,
                !count.agent.isDuplicated
            else { continue }
            guard known.lastSequence >= count.sequence else {
                pending.append(count)
                continue
            }
            guard cluster.state.storeRecord(.countConflict(count.level)) != nil else {
                throw Violation(
                    .ledger,
                    "\(count.agent.location): sales before a count were booked again, unnoticed"
                )
            }
            statistics.lateCounts += 1
        }
        lateCounts = pending
    }
}
