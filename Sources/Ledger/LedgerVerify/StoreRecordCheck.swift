import Ledger

/// Checks the store records against each other and against the journal.
///
/// It keeps only a few totals per store and the last fact of each epoch in memory.
struct StoreRecordCheck {
    /// The maximum number of epochs whose facts are checked.
    static let epochsMax = 100_000

    private struct Store {
        var agent: StoreAgent
        var allotted: Quantity = 0
        var hasLastFate = false
    }

    private struct Epoch: Hashable {
        var location: LocationID
        var epoch: UInt32
    }

    private var stores: [LocationKey: Store] = [:]
    private var lastFacts: [Epoch: (sequence: UInt64, hash: FactHash)] = [:]
    /// The most recently discovered epoch, and the position of the entry in which its first fact appeared.
    private var newest: (epoch: Epoch, position: Position)?
    /// Whether there were more than `epochsMax` epochs, so that some were not checked.
    private(set) var isOverfull = false
    private(set) var faults: [LedgerViolation] = []

    /// Checks a record; records must come in key order, which puts the agents first.
    mutating func visit(_ record: StoreRecord, key: StoreRecordKey, name: String) {
        switch (record, key.kind) {
        case (.agent(let agent), .agent): stores[key.location] = Store(agent: agent)
        case (.allotment(let allotment), .allotment): visit(allotment, key, name)
        case (.conflict, _) where key.isConflict:
            if key.kind == .fork, stores[key.location]?.agent.state != .frozen {
                report(8, "\(name): its chain has forked, but it is not frozen")
            }
        case (.cost, _): break
        case (.fact(hash: let hash, fate: _), .fact): visitFact(hash, key, name)
        case (.quarantined(let aside), .quarantined):
            let mark = aside.mark
            if mark.epoch != UInt32(truncatingIfNeeded: key.place) || mark.sequence != key.sequence
            {
                report(10, "\(name): the quarantined fact \(key) doesn't match its key")
            }
        case (.closedEpoch, .closedEpoch), (.access, .access), (.retention, .retention),
            (.lastCount, .lastCount), (.orderPolicy, .orderPolicy), (.settings, .settings),
            (.lastErasure, .lastErasure), (.levelOrders, .levelOrders):
            break
        default: report(10, "\(name): the record stored under \(key) has the wrong kind")
        }
    }

    private mutating func visit(_ allotment: Allotment, _ key: StoreRecordKey, _ name: String) {
        if allotment.open < 0 || allotment.frozen < 0 || allotment.recalled < 0 {
            report(
                1,
                """
                \(name): invalid allotment of \(allotment.open) open, \(allotment.frozen) frozen and \
                \(allotment.recalled) recalled units
                """
            )
        }
        guard stores[key.location] != nil else {
            return report(1, "\(name): the store has an allotment, but no agent")
        }
        stores[key.location]?.allotted += allotment.allotted
        if allotment.epoch > stores[key.location]?.agent.epoch ?? 0 {
            report(8, "\(name): the allotment belongs to the future epoch \(allotment.epoch)")
        }
    }

    private mutating func visitFact(_ hash: FactHash, _ key: StoreRecordKey, _ name: String) {
        guard let agent = stores[key.location]?.agent,
            key == .fact(key.location, agent.epoch, agent.lastSequence)
        else { return }
        stores[key.location]?.hasLastFate = true
        if hash != agent.lastHash {
            report(
                8,
                "\(name): fact \(key.sequence) of epoch \(agent.epoch) has a different hash than its agent's record"
            )
        }
    }

    /// Checks that each store's facts are journaled without gaps; a replay may repeat an earlier sequence number.
    mutating func follow(_ row: JournalRow) {
        if row.kind == .replayFact || row.kind == .resolveConflict, let newest,
            newest.position == row.position
        {
            // Forget a fact that was booked late and taken for its epoch's latest, since its number is old.
            // It can be the first of its epoch that this check sees, if the earlier journal rows were archived.
            lastFacts[newest.epoch] = nil
        }
        guard case .fact(let trace, actor: _, outcome: _) = row.cause else { return }
        let epoch = Epoch(location: trace.mark.location, epoch: trace.mark.epoch)
        guard let last = lastFacts[epoch] else {
            // An epoch's first fact may have any number, because an agent continues its numbering after a revocation.
            guard lastFacts.count < Self.epochsMax else {
                isOverfull = true
                return
            }
            lastFacts[epoch] = (trace.mark.sequence, trace.hash)
            newest = (epoch, row.position)
            return
        }
        guard trace.mark.sequence > last.sequence else { return }
        if trace.mark.sequence != last.sequence + 1 {
            report(
                8,
                """
                \(epoch.location): journal row \(row.sequence) has fact \(trace.mark.sequence) directly after fact \
                \(last.sequence)
                """
            )
        }
        lastFacts[epoch] = (trace.mark.sequence, trace.hash)
    }

    /// Runs the checks that need all records and the whole journal, and returns every violation found.
    mutating func finish() -> [LedgerViolation] {
        for (_, store) in stores.sorted(by: { $0.key < $1.key }) {
            let agent = store.agent
            if store.allotted != agent.allottedUnits {
                report(
                    1,
                    """
                    \(agent.location): the agent has \(agent.allottedUnits) allotted units, but its allotments add up \
                    to \(store.allotted)
                    """
                )
            }
            let epoch = Epoch(location: agent.location, epoch: agent.epoch)
            // An epoch that has just begun has no facts yet.
            guard let last = lastFacts[epoch] else { continue }
            if last.sequence != agent.lastSequence || last.hash != agent.lastHash {
                report(
                    8,
                    """
                    \(agent.location): its agent is at fact \(agent.lastSequence) of epoch \(agent.epoch), but the \
                    journal is at fact \(last.sequence)
                    """
                )
            } else if !store.hasLastFate {
                report(8, "\(agent.location): the record of fact \(last.sequence) is missing")
            }
        }
        return faults
    }

    private mutating func report(_ invariant: Int, _ detail: String) {
        faults.append(LedgerViolation(invariant: invariant, detail: detail))
    }
}
