/// The rules that book a store's facts, which are never refused; a fact that would overflow is quarantined.
extension LedgerRules {
    /// A line of a fact whose item is in the catalogue.
    private struct KnownLine {
        let index: Int
        let level: LevelKey
        /// The change of on-hand stock, which is negative when goods left.
        let change: Quantity
    }

    /// Books and journals a fact, and opens any conflicts that it causes.
    ///
    /// The fact is known to have happened after the log time `earliest`.
    static func settle<State: LedgerRows>(
        _ submitted: SubmittedFact,
        _ mark: FactMark,
        after earliest: LogTime,
        _ origin: CommandOrigin,
        _ agent: inout StoreAgent,
        _ key: LocationKey,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> FactFate {
        guard case .known(let reported) = submitted.content,
            let fact = state.renames.isEmpty
                ? reported : reported.restated(state.renames, measure: { state.measure(of: $0) }),
            try (fact.handlesMeasured ? nil : measuredItem(in: fact.command, &state)) == nil
        else {
            try setAside(submitted, mark, [.quarantined], origin, key, &state)
            return [.quarantined]
        }
        var fate: FactFate = []
        let lines = fact.command.physicalLines
        let (known, unknown) = try sort(lines, at: key, &state)
        var pending = PendingLevels(cause: mark)
        var booked: Booking?
        let receipt = SaleReceipt(
            prices: fact.prices.isEmpty ? [] : known.map { fact.prices[$0.index] },
            payment: fact.payment,
            totals: fact.totals.isEmpty ? [] : known.map { fact.totals[$0.index] }
        )
        if !known.isEmpty {
            let command =
                unknown.isEmpty ? fact.command : fact.command.keeping(known.map { $0.index })
            if try isClosed(known, at: key, &state) { fate.insert(.closedPlace) }
            booked = try book(
                command,
                receipt,
                mark,
                key,
                &fate,
                origin,
                &state,
                &pending,
                &changes
            )
            if booked == nil {
                // The fact would overflow a stock level, so quarantine it for a person to review.
                try setAside(submitted, mark, [.quarantined], origin, key, &state)
                return [.quarantined]
            }
        }
        for index in unknown {
            fate.insert(.unknownItem)
            suspend(lines[index], index, of: fact, submitted, mark, key, origin, &state)
        }
        try noteCounts(in: fact, unknown: unknown, at: key, agent, origin, &state)
        guard let booked else {
            try setAside(submitted, mark, fate, origin, key, &state)
            return fate
        }
        for line in known { try use(line, of: fact, &agent, &fate, &state, &pending) }
        if booked.kind == .sell {
            // Units that a till has sold were not missing after all, and must not cost another order its own.
            for line in known {
                let shortfall = pending.level(try pending.slot(of: line.level, &state)).shortfall
                let sold = min(shortfall, -line.change)
                try restoreMissing(upTo: sold, at: line.level, &state, &pending)
            }
        }
        try pending.write(to: &state, &changes)
        if origin.featureVersion >= .thirdRelease, !booked.isRepeat {
            for line in known {
                try orderAgainstCount(
                    line.change,
                    at: line.level,
                    book: fact.countedBook(line.index),
                    mark,
                    after: earliest,
                    agent,
                    &state
                )
            }
        }
        // Returning an allotment takes nothing from the shelf, so it causes no conflict.
        let isHarmless = origin.featureVersion >= .thirdRelease && fact.isReturnOfAllotment
        // A shipment also moves its destination's level, whose shortage is not this store's doing.
        let amiss = pending.movements.filter {
            !isHarmless && $0.after.hasStockConflict
                && ($0.key.location == key || origin.featureVersion < .fourthRelease)
        }
        if amiss.contains(where: { $0.after.onHand < 0 }) { fate.insert(.negativeOnHand) }
        var shortfalls: [Shortfall] = []
        for movement in amiss {
            // The agent will return the allotted units that its shelf can't cover, so no hold is released for them.
            let unused =
                origin.featureVersion >= .thirdRelease
                ? try allotment(movement.key, epoch: agent.epoch, &state).open : 0
            let units = movement.after.shortfall - unused
            if units > 0 { shortfalls.append((movement.key, units)) }
        }
        let oversold = shortfalls.map { $0.level }
        if !oversold.isEmpty { fate.insert(.oversold) }
        // Choose the holds to release first: this row's fate must mention them, although their rows come later.
        var cures: [Reservation] = []
        if agent.settings.releasesHolds, !oversold.isEmpty {
            cures = try holdsToRelease(shortfalls, &state)
            if !cures.isEmpty { fate.insert(.curedHolds) }
        }
        var trace = FactTrace(
            mark: mark,
            hash: submitted.hash,
            claimedTime: submitted.claimedTime,
            prices: booked.isRepeat ? [] : receipt.prices,
            fate: fate,
            // The command's row already shows the refund, which must count only once.
            payment: booked.isRepeat ? nil : receipt.payment,
            totals: booked.isRepeat ? [] : receipt.totals
        )
        (trace.reason, trace.document) = (booked.replaced.reason, booked.replaced.document)
        try append(
            kind: booked.kind,
            cause: .fact(trace, actor: origin.actor, outcome: booked.outcome),
            movements: pending.changedMovements,
            costs: pending.costs,
            reason: booked.reason,
            document: booked.document,
            sale: booked.sale,
            &state
        )
        changes.tally.count(booked.kind, booked.outcome)
        try cure(cures, oversold, mark, &state, &changes)
        return fate
    }

    /// Splits a fact's lines into those whose items are in the catalogue and the indices of the others.
    private static func sort<State: LedgerRows>(
        _ lines: [PhysicalLine],
        at location: LocationKey,
        _ state: inout State
    ) throws(State.Failure) -> (known: [KnownLine], unknown: [Int]) {
        var known: [KnownLine] = []
        known.reserveCapacity(lines.count)
        var unknown: [Int] = []
        for (index, line) in lines.enumerated() {
            guard let item = try state.itemKey(line.sku) else {
                unknown.append(index)
                continue
            }
            let level = LevelKey(location: location, item: item)
            known.append(KnownLine(index: index, level: level, change: line.change))
        }
        return (known, unknown)
    }

    /// Whether the fact's location is closed or any of its items is archived; the fact is booked regardless.
    private static func isClosed<State: LedgerRows>(
        _ lines: [KnownLine],
        at location: LocationKey,
        _ state: inout State
    ) throws(State.Failure) -> Bool {
        if try state.locationState(location) == .closed { return true }
        for line in lines where try state.itemState(line.level.item) == .archived { return true }
        return false
    }

    /// Updates the store's allotment by the units that a fact's line used, gained or returned, as the agent counted
    /// them.
    ///
    /// A count also frees the frozen allotments of earlier epochs.
    private static func use<State: LedgerRows>(
        _ line: KnownLine,
        of fact: Fact,
        _ agent: inout StoreAgent,
        _ fate: inout FactFate,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) {
        let allotmentUsed = fact.rightsEpoch == agent.epoch ? fact.allotmentUsed(line.index) : 0
        if fact.isSale, allotmentUsed <= 0 { fate.insert(.overdrawn) }
        guard allotmentUsed != 0 || fact.isCount else { return }
        let before = try allotment(line.level, epoch: agent.epoch, &state)
        var allotment = before
        if fact.isCount { allotment.frozen = 0 }
        if allotmentUsed > 0 {
            let used = min(allotmentUsed, max(0, allotment.open))
            allotment.used += used
            if fact.isReturnOfAllotment { allotment.recalled = max(0, allotment.recalled - used) }
            if fact.isSale, used < -line.change { fate.insert(.overdrawn) }
        } else {
            // An allotment can't grow by more than the number of units that arrived.
            allotment.used -= min(-allotmentUsed, max(0, line.change))
        }
        guard allotment != before else { return }
        let change = allotment.allotted - before.allotted
        let slot = try pending.slot(of: line.level, &state)
        // If `allotted` would overflow, skip the change and leave the units available to everybody.
        guard agent.canAllot(change), pending.add(change, to: .allotted, slot) else { return }
        set(allotment, line.level, change: change, of: &agent, &state)
    }
}

extension Fact {
    /// Returns the number of allotted units that a line used, which is negative if the allotment grew.
    fileprivate func allotmentUsed(_ index: Int) -> Quantity {
        if case .returnAllotment(let command) = command { return command.lines[index].quantity }
        return rights.isEmpty ? 0 : rights[index]
    }

    /// Returns the agent's book quantity for a line of a count, or nil if the fact is not a count.
    fileprivate func countedBook(_ index: Int) -> Quantity? {
        if case .count(let count) = command { count.lines[index].book } else { nil }
    }

    fileprivate var isSale: Bool {
        if case .sell = command { true } else { false }
    }

    fileprivate var isCount: Bool {
        if case .count = command { true } else { false }
    }

    fileprivate var isReturnOfAllotment: Bool {
        if case .returnAllotment = command { true } else { false }
    }
}
