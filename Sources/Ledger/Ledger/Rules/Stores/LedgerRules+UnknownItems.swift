/// The rules for a fact's lines whose items are not in the catalogue, which wait in conflicts until a person decides.
///
/// Every count of such an item at the store came after the fact, and so includes its units. Applying the conflict then
/// leaves the stock on hand as it was counted.
extension LedgerRules {
    /// Opens a conflict that holds the line at `index` of a fact, with everything that booking it later needs.
    static func suspend<State: LedgerRows>(
        _ line: PhysicalLine,
        _ index: Int,
        of fact: Fact,
        _ submitted: SubmittedFact,
        _ mark: FactMark,
        _ key: LocationKey,
        _ origin: CommandOrigin,
        _ state: inout State
    ) {
        var conflict = Conflict(
            kind: .unknownItem,
            location: mark.location,
            sku: line.sku,
            openedAt: state.header.position,
            openedTime: state.header.logTime,
            cause: mark,
            quantity: line.change
        )
        if origin.featureVersion >= .fourthRelease {
            conflict.damaged = line.damaged
            switch fact.command {
            case .receive(let receive) where !receive.costs.isEmpty:
                conflict.cost = receive.costs[index]
            case .sell(let sell):
                conflict.sale = FactTrace(
                    mark: mark,
                    hash: submitted.hash,
                    claimedTime: submitted.claimedTime,
                    prices: fact.prices.isEmpty ? [] : [fact.prices[index]],
                    fate: [],
                    totals: fact.charged(forLine: index, units: -line.change).map { [$0] } ?? []
                )
                conflict.sale?.document = sell.document
            default: break
            }
        }
        state.setStoreRecord(
            .conflict(conflict),
            key: .factConflict(key, mark.epoch, mark.sequence, line: index)
        )
    }

    /// Records that an item was counted at a store, unless the store has never had a conflict.
    static func noteCounted<State: LedgerRows>(
        _ sku: SKU,
        at location: LocationKey,
        _ agent: StoreAgent,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) {
        guard origin.featureVersion >= .fourthRelease, agent.conflictCount > 0 else { return }
        let key = StoreRecordKey.lastCount(of: sku, at: location)
        _ = try state.storeRecord(key)
        state.setStoreRecord(.lastCount(state.header.logTime), key: key)
    }

    /// Books the units that a conflict holds, whose item is now in the catalogue, or returns the refusal.
    static func bookLateItem<State: LedgerRows>(
        _ conflict: Conflict,
        _ line: MergedLine,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Refusal? {
        var (onHand, damaged) = (conflict.quantity, conflict.damaged)
        if case .lastCount(let time)? = try state.storeRecord(
            .lastCount(of: line.sku, at: line.key.location)
        ), time > conflict.openedTime {
            // A count need not report damage, so the damaged units that it didn't set aside still become unavailable.
            let level = try state.level(line.key)
            (onHand, damaged) = (0, max(0, min(damaged, level.onHand) - level.unavailable))
        }
        if let sale = conflict.sale {
            if let refusal = try bookLateSale(sale, line, origin, &state, &changes) {
                return refusal
            }
            // If a count has booked the sold units as missing, this takes that difference back.
            onHand -= conflict.quantity
        }
        guard pending.add(onHand: onHand, damaged: damaged, try pending.slot(of: line.key, &state))
        else { return .quantityOverflow(line.sku, line.location) }
        if let cost = conflict.cost { pending.purchase(onHand, at: line.key, costing: cost) }
        return nil
    }

    /// Journals the sale of an item in a row of its own, by which reports count it on its day and at its price.
    private static func bookLateSale<State: LedgerRows>(
        _ sale: FactTrace,
        _ line: MergedLine,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Refusal? {
        var pending = PendingLevels(cause: sale.mark)
        let outcome = try moveOnHand([line], sign: 1, &state, &pending)
        if case .refused(let refusal) = outcome { return refusal }
        try pending.write(to: &state, &changes)
        var trace = sale
        let document = trace.document.take()
        try append(
            kind: .adjust,
            cause: .fact(trace, actor: origin.actor, outcome: outcome),
            movements: pending.changedMovements,
            reason: .lateItem,
            document: document,
            &state
        )
        return nil
    }
}

extension StoreRecordKey {
    /// Returns the key of the record of when an item was last counted at a store, even if the catalogue lacks it.
    ///
    /// It can't collide with a level's key of this kind, whose sequence is 0.
    fileprivate static func lastCount(of sku: SKU, at location: LocationKey) -> Self {
        var hash = MixHash()
        for byte in sku.text.utf8 { hash.add(UInt64(byte)) }
        let place = UInt64(location.rawValue) << 32
        return Self(kind: .lastCount, place: place, sequence: hash.value >> 1 | 1, line: 0)
    }
}

extension Fact {
    /// Returns what a sale charged for a line after its share of the discounts, or nil if that follows from its price.
    fileprivate func charged(forLine index: Int, units: Quantity) -> Int64? {
        let total = totals.isEmpty ? nil : totals[index]
        guard let payment, !prices.isEmpty else { return total }
        let paid = Int128(payment.amount.amount)
        let listed = payment.discounts.reduce(paid) { $0 + Int128($1.amount) }
        guard listed > paid else { return total }
        let value = total.map { Int128($0) } ?? Int128(units) * Int128(prices[index].amount)
        return Int64(clamping: (value * paid + listed / 2) / listed)
    }
}
