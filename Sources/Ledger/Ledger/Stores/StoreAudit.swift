/// Checks the store records against the stock levels, against each other and against the journal.
struct StoreAudit {
    private var agents: [LocationKey: StoreAgent] = [:]
    private var allotments: [LevelKey: Allotment] = [:]
    private var conflicts: [StoreRecordKey: Conflict] = [:]
    private var closed: [StoreRecordKey: ClosedEpoch] = [:]
    private var facts: [StoreRecordKey: FactFate] = [:]
    private var quarantined: Set<StoreRecordKey> = []
    /// The last journaled fact of each store and epoch.
    private var lastFacts: [FactMark: FactTrace] = [:]
    private var violations: [LedgerViolation] = []

    var allotmentKeys: [LevelKey] { allotments.keys.sorted() }

    /// Returns the number of units of a level that are allotted to the store's agent.
    func allotted(_ key: LevelKey) -> Quantity { allotments[key]?.allotted ?? 0 }

    mutating func visit(_ record: StoreRecord, key: StoreRecordKey) {
        switch (record, key.kind) {
        case (.agent(let agent), .agent): agents[key.location] = agent
        case (.allotment(let allotment), .allotment):
            allotments[LevelKey(rawValue: key.place)] = allotment
        case (.conflict(let conflict), _) where key.isConflict: conflicts[key] = conflict
        case (.closedEpoch(let epoch), .closedEpoch): closed[key] = epoch
        case (.fact(hash: _, let fate), .fact): facts[key] = fate
        case (.cost, _): break
        case (.quarantined, .quarantined): quarantined.insert(key)
        case (.access, .access), (.retention, .retention), (.lastCount, .lastCount),
            (.orderPolicy, .orderPolicy), (.settings, .settings), (.lastErasure, .lastErasure),
            (.levelOrders, .levelOrders):
            break
        default: report(10, "the record stored under \(key) has the wrong kind")
        }
    }

    /// Checks that each store's facts are journaled without gaps; a replay may repeat an earlier sequence number.
    mutating func follow(_ row: JournalRow) {
        guard case .fact(let trace, actor: _, outcome: _) = row.cause else { return }
        var epoch = trace.mark
        epoch.sequence = 0
        let last = lastFacts[epoch]?.mark.sequence ?? 0
        if trace.mark.sequence > last {
            // After a revocation the agent continues its numbering, so an epoch's first fact may have any number.
            if trace.mark.sequence != last + 1, lastFacts[epoch] != nil {
                report(8, "\(trace.mark) came after fact \(last)")
            }
            lastFacts[epoch] = trace
        }
    }

    mutating func finish(_ levels: [LevelKey: StockLevel]) -> [LedgerViolation] {
        checkConflicts(levels)
        checkAgents()
        for (key, allotment) in allotments.sorted(by: { $0.key < $1.key }) {
            if allotment.open < 0 || allotment.frozen < 0 || allotment.recalled < 0 {
                report(1, "\(key.text): \(allotment)")
            }
            if allotment.epoch > agents[key.location]?.epoch ?? 0 {
                report(8, "\(key.text): the allotment belongs to a future epoch")
            }
        }
        return violations
    }

    private mutating func checkConflicts(_ levels: [LevelKey: StockLevel]) {
        for (key, level) in levels.sorted(by: { $0.key < $1.key }) {
            let missing = conflicts[.oversold(key)]?.quantity ?? 0
            if missing != level.shortfall {
                report(
                    4,
                    "\(key.text): oversold by \(level.shortfall), but conflicts record \(missing)"
                )
            }
            let negative = conflicts[.negativeOnHand(key)]?.quantity ?? 0
            if negative != max(0, -level.onHand) {
                report(
                    4,
                    "\(key.text): on hand \(level.onHand), but conflicts record \(negative) missing"
                )
            }
        }
        for key in conflicts.keys.sorted() where key.kind == .fork {
            if agents[key.location]?.state != .frozen {
                report(8, "the fork conflict \(key) is open, but the store is not frozen")
            }
        }
    }

    private mutating func checkAgents() {
        for (key, agent) in agents.sorted(by: { $0.key < $1.key }) {
            let rights = allotments.filter { $0.key.location == key }
            let sum = rights.values.reduce(0) { $0 + $1.allotted }
            if sum != agent.allottedUnits {
                report(
                    1,
                    """
                    \(agent.location): the agent has \(agent.allottedUnits) allotted units, but its allotments add up \
                    to \(sum)
                    """
                )
            }
            let epoch = FactMark(location: agent.location, epoch: agent.epoch, sequence: 0)
            // An epoch that has just begun has no facts yet.
            guard let last = lastFacts[epoch] else { continue }
            if last.mark.sequence != agent.lastSequence || last.hash != agent.lastHash {
                report(8, "\(agent.location) is at \(agent.lastSequence), not \(last.mark)")
            }
            if facts[.fact(key, agent.epoch, agent.lastSequence)] == nil {
                report(8, "\(agent.location): the fate of the last fact is missing")
            }
        }
    }

    private mutating func report(_ invariant: Int, _ detail: String) {
        violations.append(LedgerViolation(invariant: invariant, detail: detail))
    }
}
