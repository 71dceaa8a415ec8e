/// The rules for a fact's lines whose items are not in the catalogue, which wait in conflicts until a person decides.
///
/// Every count of such an item at the store came after the fact, and so includes its units. Applying the conflict then
/// leaves the stock as it was counted.
extension LedgerRules {
    /// The units that a count has found; raw values are stored, so a number must never be reused.
    enum CountedUnits: UInt16 {
        case onHand = 0
        case damaged = 1
    }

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
            if case .receive(let receive) = fact.command, !receive.costs.isEmpty {
                conflict.cost = receive.costs[index]
            }
            let isReturn = fact.command.journalNote.reason == .sourceReturn && line.change > 0
            if fact.command.kind == .sell || isReturn || conflict.cost != nil {
                conflict.trade = FactTrace(
                    mark: mark,
                    hash: submitted.hash,
                    claimedTime: submitted.claimedTime,
                    prices: fact.prices.isEmpty ? [] : [fact.prices[index]],
                    fate: [],
                    totals: fact.charged(forLine: index, units: -line.change).map { [$0] } ?? []
                )
                conflict.trade?.document = fact.command.journalNote.document
            }
        }
        state.setStoreRecord(
            .conflict(conflict),
            key: .factConflict(key, mark.epoch, mark.sequence, line: index)
        )
    }

    /// Records the items that a fact has counted, where `unknown` has the indices of its lines with unknown items.
    static func noteCounts<State: LedgerRows>(
        in fact: Fact,
        unknown: [Int],
        at location: LocationKey,
        _ agent: StoreAgent,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) {
        switch fact.command {
        case .count(let count):
            // A book quantity of an unknown item consists of units that wait in conflicts, and are still to be booked.
            for (index, line) in count.lines.enumerated()
            where line.book == 0 || !unknown.contains(index) {
                try noteCounted(.onHand, of: line.sku, at: location, agent, origin, &state)
            }
        case .markUnavailable(let marks) where marks.reason == .countedDamage:
            for line in marks.lines {
                try noteCounted(.damaged, of: line.sku, at: location, agent, origin, &state)
            }
        default: break
        }
    }

    /// Records that an item was counted at a store, unless the store has never had a conflict.
    static func noteCounted<State: LedgerRows>(
        _ units: CountedUnits,
        of sku: SKU,
        at location: LocationKey,
        _ agent: StoreAgent,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) {
        guard origin.featureVersion >= .fourthRelease, agent.conflictCount > 0 else { return }
        let key = StoreRecordKey.lastCount(units, of: sku, at: location)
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
        func isCounted(_ units: CountedUnits) throws(State.Failure) -> Bool {
            // The unknown SKU may since have been given to an item, whose counts have its first SKU.
            for sku in [line.sku, state.renames.first(line.sku)] {
                let key = StoreRecordKey.lastCount(units, of: sku, at: line.key.location)
                guard case .lastCount(let time)? = try state.storeRecord(key) else { continue }
                if time > conflict.openedTime { return true }
            }
            return false
        }
        var onHand = try isCounted(.onHand) ? 0 : conflict.quantity
        let damaged = try isCounted(.damaged) ? 0 : conflict.damaged
        if let trade = conflict.trade {
            let refusal = try bookLateTrade(trade, line, conflict.cost, origin, &state, &changes)
            if let refusal { return refusal }
            // If a count has booked these units as a difference, this takes that difference back.
            onHand -= conflict.quantity
        }
        guard pending.add(onHand: onHand, damaged: damaged, try pending.slot(of: line.key, &state))
        else { return .quantityOverflow(line.sku, line.location) }
        return nil
    }

    /// Journals a sale, a return or a delivery with a `cost` in its own row, so that reports don't take it for a correction.
    private static func bookLateTrade<State: LedgerRows>(
        _ trade: FactTrace,
        _ line: MergedLine,
        _ cost: Money?,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Refusal? {
        var pending = PendingLevels(cause: trade.mark)
        let outcome = try moveOnHand([line], sign: 1, &state, &pending)
        if case .refused(let refusal) = outcome { return refusal }
        try pending.write(to: &state, &changes)
        if let cost {
            let goods = StockLine(sku: line.sku, location: line.location, quantity: line.quantity)
            let delivery = Receive(lines: [goods], costs: [cost])
            _ = try purchase(delivery, origin, &state, &pending)
            if let mismatch = pending.mismatch {
                let (mark, key) = (trade.mark, line.key.location)
                // The fact's other lines may have opened this conflict already.
                let last = LedgerLimits.factLinesMax
                _ = try state.storeRecord(.factConflict(key, mark.epoch, mark.sequence, line: last))
                let command = delivery.command
                openConflict(mismatch, of: command, sku: nil, units: 0, mark, key, origin, &state)
            }
        }
        var trace = trade
        let document = trace.document.take()
        try append(
            kind: cost == nil ? .adjust : .receive,
            cause: .fact(trace, actor: origin.actor, outcome: outcome),
            movements: pending.changedMovements,
            costs: pending.costs,
            reason: cost == nil ? .lateItem : nil,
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
    fileprivate static func lastCount(
        _ units: LedgerRules.CountedUnits,
        of sku: SKU,
        at location: LocationKey
    ) -> Self {
        var hash = MixHash()
        for byte in sku.text.utf8 { hash.add(UInt64(byte)) }
        let place = UInt64(location.rawValue) << 32
        return Self(
            kind: .lastCount,
            place: place,
            sequence: hash.value >> 1 | 1,
            line: units.rawValue
        )
    }
}

extension Fact {
    /// Returns what a sale charged for a line after its share of the discounts, or nil if that follows from its price.
    fileprivate func charged(forLine index: Int, units: Quantity) -> Int64? {
        let total = totals.isEmpty ? nil : totals[index]
        guard let payment, !prices.isEmpty else { return total }
        let paid = Int128(payment.amount.amount)
        guard payment.discount > 0 else { return total }
        let value = total.map { Int128($0) } ?? Int128(units) * Int128(prices[index].amount)
        let net = max(0, value - payment.discount(on: command.physicalLines[index].sku))
        return Int64(
            clamping: net.share(paid, of: paid + payment.sharedDiscount, rounding: .nearest)
        )
    }
}
