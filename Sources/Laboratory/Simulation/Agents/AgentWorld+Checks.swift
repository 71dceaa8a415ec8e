import AgentCore
import Doubles
import Ledger
import LedgerModel

/// The invariants of the store agent simulation, checked while it runs and at its end.
extension AgentWorld {
    /// Checks the invariants after the log has advanced beyond `position`.
    func check(after position: Position) throws(Violation) {
        guard cluster.changedFates.isEmpty else {
            throw Violation(
                .answers,
                "a resubmitted fact got a different result: \(cluster.changedFates)"
            )
        }
        if keepsPromises, oversoldByExtraWeight(after: position) { keepsPromises = false }
        if keepsPromises { try checkPromises(after: position) }
        try checkOrders()
        guard chance.once(in: 8), let agent = agents.isEmpty ? nil : chance.pick(agents) else {
            return
        }
        try checkAllotments(of: agent)
    }

    /// Whether a till has handed over extra weight that another order needed, which the rules allow.
    private func oversoldByExtraWeight(after position: Position) -> Bool {
        cluster.state.journal.reversed().prefix { $0.position > position }.contains { row in
            guard row.kind == .fulfill, case .fact(let trace, _, _) = row.cause,
                trace.fate.contains(.oversold)
            else { return false }
            return row.movements.contains { move in
                cluster.state.item(move.key.item)?.measure.isMeasured == true && move.reserved < 0
                    && move.onHand < move.reserved + move.allotted
            }
        }
    }

    /// Checks that no fact overdrew an allotment, oversold an item or made its stock negative.
    private func checkPromises(after position: Position) throws(Violation) {
        for row in cluster.state.journal.reversed() {
            guard row.position > position else { break }
            if case .fact(let trace, actor: _, outcome: _) = row.cause,
                !trace.fate.isDisjoint(with: [.overdrawn, .oversold, .negativeOnHand])
            {
                throw Violation(
                    .ledger,
                    "a store sold units that it had no allotment or stock for: \(trace)"
                )
            }
        }
        var state = cluster.state
        for kind in [StoreRecordKey.Kind.oversold, .negativeOnHand] {
            for case (let key, .conflict(let conflict)) in state.storeRecords(kind) {
                // A report of missing goods may cross a grant, whose units the agent then has to give back.
                let level = LevelKey(rawValue: key.place)
                let isMissing = kind == .oversold && state.levelOrders(level).missing > 0
                let allotted = state.level(level).allotted
                guard !isMissing || conflict.quantity > allotted else { continue }
                throw Violation(.ledger, "the same units were promised twice: \(conflict)")
            }
        }
    }

    /// Checks that the ledger's allotment covers the agent's usable units plus the units that its unsent facts used.
    func checkAllotments(of agent: SimulatedAgent) throws(Violation) {
        guard var core = agent.core, core.head.frozen == nil, !agent.isDuplicated,
            core.head.allotmentsUnknownThrough == nil, !agent.isClusterRestored,
            let locationKey = cluster.state.locationKey(agent.location),
            case .agent(let known)? = cluster.state.storeRecord(.agent(locationKey)),
            known.instance == core.head.instance, known.epoch == core.head.epoch,
            known.state == .active
        else { return }
        var unreported: [SKU: Quantity] = [:]
        for row in agent.rows.facts(after: known.lastSequence, limit: 100_000) {
            guard let fact = EntryFactCodec().decode(row.fact, at: agent.location),
                fact.rightsEpoch == known.epoch
            else { continue }
            for (sku, units) in fact.usedAllotments { unreported[sku, default: 0] += units }
        }
        for sku in skus {
            guard let item = cluster.state.itemKey(sku), let stock = core.stock(sku) else {
                continue
            }
            // An agent corrects its allotment only when it learns of a change of unit.
            guard stock.item.unitChanges == cluster.state.renames.unitChanges(of: sku) else {
                continue
            }
            let key = StoreRecordKey.allotment(LevelKey(location: locationKey, item: item))
            var open: Quantity = 0
            if case .allotment(let allotment)? = cluster.state.storeRecord(key) {
                open = allotment.rolled(to: known.epoch).open
            }
            let claimed = stock.usableAllotment + (unreported[sku] ?? 0)
            guard claimed <= open else {
                throw Violation(
                    .ledger,
                    """
                    \(agent.location)#\(agent.index) holds or has used an allotment of \(claimed) \(sku), but only \
                    \(open) are allotted to it
                    """
                )
            }
        }
    }

    /// Checks that an agent whose mirror is up to date has the ledger's items, apart from those that it still fetches.
    func checkItems(of agent: SimulatedAgent) throws(Violation) {
        guard let mirror = agent.head?.mirror,
            mirror.position >= cluster.lastPosition(at: agent.location)
        else { return }
        for sku in skus {
            guard agent.rows.record(AgentKey(.stale, sku.text)) == nil,
                case .item(let item)? = agent.rows.record(AgentKey(.item, sku.text)),
                item != cluster.state.itemKey(sku).flatMap({ cluster.state.item($0) })
            else { continue }
            throw Violation(
                .history,
                "\(agent.location)#\(agent.index) has an outdated item: \(item)"
            )
        }
    }

    // MARK: - At the end

    func judge() throws(Violation) {
        for agent in agents { try checkAllotments(of: agent) }
        countValueChanges()
        let found = LedgerAudit.check(cluster.state)
        guard found.isEmpty else { throw Violation(.ledger, "\(found.prefix(3))") }
        try Violation.comparing { () throws(Disagreement) in
            try cluster.model?.checkEverything(of: cluster.state)
        }
        try judgeOrders()
        try judgeRouting()
        countPurchases()
        countCatalogueChanges()
        if plan.weighs { try judgeWeights() }
        let taken = try takenFacts()
        statistics.facts = taken.count
        for agent in agents {
            try judge(agent, taken)
            if let counts = agent.core?.counts {
                statistics.grants += Int(counts.grants)
                statistics.resyncs += Int(counts.resyncs)
            }
        }
    }

    private struct FactName: Hashable {
        let location: LocationID
        let instance: Reference
        let sequence: UInt64
    }

    /// Returns the journal row of each fact that the ledger booked, and throws if a fact was booked twice.
    private func takenFacts() throws(Violation) -> [FactName: JournalRow] {
        var taken: [FactName: JournalRow] = [:]
        for row in cluster.state.journal {
            if case .cure = row.cause { statistics.cures += 1 }
            guard case .fact(let trace, actor: _, outcome: _) = row.cause else { continue }
            if trace.fate.contains(.overdrawn) { statistics.overdrawn += 1 }
            if trace.fate.isConflict { statistics.conflicts += 1 }
            let epoch = SimulatedCluster.EpochName(
                location: trace.mark.location,
                epoch: trace.mark.epoch
            )
            guard let instance = cluster.owners[epoch] else {
                throw Violation(
                    .answers,
                    "a fact was booked for an epoch that no agent owns: \(trace.mark)"
                )
            }
            let name = FactName(
                location: trace.mark.location,
                instance: instance,
                sequence: trace.mark.sequence
            )
            if taken.updateValue(row, forKey: name) != nil {
                throw Violation(.answers, "a fact was booked twice: \(trace.mark) of \(instance)")
            }
        }
        return taken
    }

    /// Checks that the ledger has every fact that a till got a receipt for, with exactly the same quantities.
    private func judge(
        _ agent: SimulatedAgent,
        _ taken: [FactName: JournalRow]
    ) throws(Violation) {
        guard let head = agent.head else { return }
        let mustBeKnown =
            !agent.isGone && head.frozen == nil && !agent.isDuplicated && head.epoch > 0
        for (sequence, acknowledgedFacts) in agent.acknowledgedFacts.sorted(by: { $0.key < $1.key })
        {
            let name = FactName(
                location: agent.location,
                instance: head.instance,
                sequence: sequence
            )
            guard let row = taken[name] else {
                guard !mustBeKnown else {
                    throw Violation(
                        .answers,
                        "\(agent.location)#\(agent.index): fact \(sequence) is lost"
                    )
                }
                continue
            }
            guard !agent.isDuplicated, !isSetAside(acknowledgedFacts, in: row) else { continue }
            var moved: [SKU: Quantity] = [:]
            // If the return's command came first, the command's row has the movements.
            let booked = acknowledgedFacts.returnID.flatMap { id in
                cluster.state.journal.first { $0.refund?.id == id }
            }
            for movement in (booked ?? row).movements where movement.onHand != 0 {
                guard let sku = cluster.state.item(movement.key.item)?.firstSKU else { continue }
                moved[sku, default: 0] += movement.onHand
            }
            let changes = restated(acknowledgedFacts.changes, of: acknowledgedFacts, for: row)
            guard moved == changes.filter({ $0.value != 0 }) else {
                throw Violation(
                    .answers,
                    """
                    \(agent.location)#\(agent.index): fact \(sequence) moved \(moved), but the till's receipt says \
                    \(acknowledgedFacts.changes)
                    """
                )
            }
            let damaged = restated(acknowledgedFacts.damaged, of: acknowledgedFacts, for: row)
            try judge(damaged: damaged, in: booked ?? row)
        }
        if mustBeKnown { try checkBookStock(of: agent) }
    }

    /// Checks that a fact's damaged units became unavailable, whether or not the fact matched its document.
    private func judge(damaged: [SKU: Quantity], in row: JournalRow) throws(Violation) {
        guard row.kind != .reportMissing else { return }
        var marked: [SKU: Quantity] = [:]
        for movement in row.movements where movement.unavailable > 0 {
            guard let sku = cluster.state.item(movement.key.item)?.firstSKU else { continue }
            marked[sku] = movement.unavailable
        }
        guard marked == damaged else {
            throw Violation(
                .ledger,
                "a till reported \(damaged) as damaged, but row \(row.sequence) made \(marked) unavailable"
            )
        }
        if !damaged.isEmpty, row.reason == .unmatchedFact { statistics.unmatchedDamage += 1 }
    }

    /// Checks that a fully synced agent has the same items, offers and stock as the ledger.
    private func checkBookStock(of agent: SimulatedAgent) throws(Violation) {
        guard var core = agent.core, let locationKey = cluster.state.locationKey(agent.location),
            let mirror = core.head.mirror,
            mirror.position >= cluster.lastPosition(at: agent.location)
        else { return }
        try checkItems(of: agent)
        try checkPurchaseOrders(of: agent)
        for sku in skus {
            guard let item = cluster.state.itemKey(sku), let stock = core.stock(sku) else {
                continue
            }
            let key = LevelKey(location: locationKey, item: item)
            let offer = core.rows.record(AgentKey(.offer, sku.text))
            guard offer == cluster.state.offer(key).map(AgentRecord.offer) else {
                throw Violation(
                    .history,
                    """
                    \(agent.location)#\(agent.index) has an offer that differs from the ledger's: \
                    \(String(describing: offer))
                    """
                )
            }
            let level = cluster.state.level(key)
            guard stock.onHand == level.onHand, stock.reserved == level.reserved,
                stock.unavailable == level.unavailable
            else {
                throw Violation(
                    .history,
                    """
                    \(agent.location)#\(agent.index) has \(stock.onHand) \(sku) on hand, \(stock.unavailable) \
                    unavailable and \(stock.reserved) reserved, but the ledger has \(level) at \
                    \(cluster.state.header.position); the mirror is \(String(describing: core.head.mirror))
                    """
                )
            }
        }
    }
}

extension Fact {
    /// The allotment that this fact used for each item, which is negative for units gained.
    fileprivate var usedAllotments: [(SKU, Quantity)] {
        if case .returnAllotment(let command) = command {
            return command.lines.map { ($0.sku, $0.quantity) }
        }
        return zip(command.lineItems, rights).map { ($0, $1) }
    }
}

extension Command {
    /// The SKU of each line of a fact's command.
    fileprivate var lineItems: [SKU] {
        switch self {
        case .receive(let command): command.lines.map(\.sku)
        case .adjust(let command): command.lines.map(\.sku)
        case .sell(let command): command.lines.map(\.sku)
        case .fulfill(let command): command.lines.map(\.sku)
        case .writeOff(let command): command.lines.map(\.sku)
        case .markUnavailable(let command): command.lines.map(\.sku)
        case .returnGoods(let command): command.lines.map(\.sku)
        case .count(let command): command.lines.map(\.sku)
        case .shipTransfer(let command): command.lines.map(\.sku)
        case .receiveTransfer(let command): command.lines.map(\.sku)
        case .receivePurchase(let command): command.lines.map(\.sku)
        case .reportMissing(let command): command.lines.map(\.sku)
        default: []
        }
    }
}
