import AgentCore
import Doubles
import Ledger

/// A count whose difference came from a store's facts that the ledger didn't have yet.
struct LateCount {
    let level: LevelKey
    let agent: SimulatedAgent
    /// The sequence of the store's last fact at the time of the count.
    let sequence: UInt64
}

/// Simulates stock counts that head office books before a store's sales have reached the ledger.
extension AgentWorld {
    /// Books a count of the true stock on the shelf, with the ledger's stock as the book quantity.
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
        // The ledger may refuse the count as unusual. Through nodes, it may reach the log after the facts.
        if nodes == nil, cluster.state.level(key).onHand != book {
            lateCounts.append(LateCount(level: key, agent: agent, sequence: head.sequence))
        }
    }

    /// Checks that a conflict opens once the facts arrive that a count already included, since they are then booked
    /// twice.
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
                    "\(count.agent.location): sales that a count included were booked again without a conflict"
                )
            }
            statistics.lateCounts += 1
        }
        lateCounts = pending
    }
}
