import Ledger

/// The model's rules for booking one fact, which has happened and so is never refused.
extension NaiveLedger {
    struct Booking {
        let mark: FactMark
        let receipt: SaleReceipt
        /// Why a person must look at the fact although its command was booked, and the item if only one is concerned.
        var mismatch: (reason: Refusal.Reason, sku: SKU?)?
    }

    /// Books a fact that happened after `earliest`, and returns its fate.
    mutating func book(
        _ reported: Fact,
        as mark: FactMark,
        knownToFollow earliest: LogTime
    ) -> FactFate {
        guard let fact = restated(reported) else { return .quarantined }
        let id = mark.location
        let lines = fact.command.factLines
        let movesGoods = fact.command.kind != .returnAllotment
        let known = lines.indices.filter { items[lines[$0].sku] != nil }
        var fate: FactFate = known.count < lines.count ? .unknownItem : []
        for index in lines.indices where !known.contains(index) {
            putAside(line: index, of: fact, as: mark)
        }
        noteCounts(in: fact.command, at: id)
        guard !known.isEmpty else { return fate }
        let isArchived = known.contains { items[lines[$0].sku]?.state == .archived }
        if isArchived || locations[id]?.state == .closed { fate.insert(.closedPlace) }
        let refusal = run(fact, lines: known, as: mark, fate: &fate)
        for index in known { useAllotment(forLine: index, of: fact, at: id, fate: &fate) }
        if fact.command.kind == .sell, refusal == nil {
            for index in known { findMissing(-lines[index].units, at: Pair(lines[index].sku, id)) }
        }
        let changed = finishChange(cause: mark, isTrade: fact.command.isTrade || refusal != nil)
        for index in known where refusal?.reason != .returnExists {
            compareWithCounts(line: index, of: fact.command, as: mark, knownToFollow: earliest)
        }
        guard movesGoods else { return fate }
        let moved = known.map { lines[$0] }.filter {
            refusal == nil || refusal?.reason != .returnExists && ($0.units != 0 || $0.damaged != 0)
        }
        let named = moved.map { Pair($0.sku, id) }
        let others = changed.filter { $0.location == id && !named.contains($0) }
        return fate.union(settleShortages(at: named + others, cause: mark))
    }

    /// Stops counting sold units as missing, as far as the sale would otherwise cause a shortage.
    private mutating func findMissing(_ sold: Quantity, at pair: Pair) {
        guard let units = missing[pair], units > 0 else { return }
        addUnavailable(-min(sold, units, level(pair).overpromised), at: pair)
    }

    /// Executes some lines of a fact's command, or books them as an adjustment if it is refused.
    private mutating func run(
        _ fact: Fact,
        lines indices: [Int],
        as mark: FactMark,
        fate: inout FactFate
    ) -> Refusal? {
        let command = fact.command.withFactLines(indices.map { [$0] })
        let receipt = SaleReceipt(
            prices: fact.prices.elements(at: indices),
            payment: fact.payment,
            totals: fact.totals.elements(at: indices)
        )
        booking = Booking(mark: mark, receipt: receipt)
        defer { booking = nil }
        var conflict = newConflict(.unmatched, of: nil, at: mark.location, cause: mark)
        var refused: Refusal?
        if case .refused(let refusal) = attempt(command) {
            // The store also sent this return as a command, which has booked it.
            guard refusal.reason != .returnExists else { return refusal }
            let lines = command.factLines.filter { $0.units != 0 || $0.damaged != 0 }
            // Money has changed hands, so the reports count it as a sale or a return all the same.
            let isTrade = fact.payment != nil || !fact.prices.isEmpty
            let flow: ValueFlow =
                !isTrade ? .adjustment : command.kind == .returnGoods ? .customerReturn : .sale
            for line in lines { move(line, at: mark.location, as: flow) }
            let named = lines.first { $0.damaged > 0 } ?? lines.first
            (conflict.mismatch, conflict.sku) = (refusal.reason, named?.sku)
            (conflict.quantity, conflict.damaged) = (named?.units ?? 0, named?.damaged ?? 0)
            refused = refusal
        } else if let mismatch = booking?.mismatch {
            conflict.mismatch = mismatch.reason
            conflict.sku = mismatch.sku ?? command.factLines.first?.sku
        } else {
            return nil
        }
        if case .receive(let delivery) = command, conflict.mismatch == .malformed,
            let (line, cost) = zip(delivery.lines, delivery.costs).first(where: { $1 != nil })
        {
            (conflict.sku, conflict.wanted) = (line.sku, cost)
        }
        if case .fulfill(let handOver) = command { conflict.promises = [handOver.reservation] }
        conflicts[key(mark, line: LedgerLimits.factLinesMax)] = conflict
        fate.insert(.unmatched)
        return refused
    }

    /// Books a line as an adjustment, which removes no more unavailable units than there are.
    mutating func move(_ line: FactLine, at location: LocationID, as flow: ValueFlow = .adjustment)
    {
        let pair = Pair(line.sku, location)
        correct(by: line.units, at: pair, as: flow)
        addUnavailable(max(line.damaged, -unavailable(pair)), at: pair)
    }

    /// Follows the agent's own account of its allotment, as far as the line makes that possible.
    private mutating func useAllotment(
        forLine index: Int,
        of fact: Fact,
        at location: LocationID,
        fate: inout FactFate
    ) {
        let line = fact.command.factLines[index]
        let pair = Pair(line.sku, location)
        var allotment = allotment(pair)
        var claimed = fact.rights.isEmpty ? 0 : fact.rights[index]
        if case .returnAllotment(let units) = fact.command { claimed = units.lines[index].quantity }
        if fact.rightsEpoch != allotment.epoch { claimed = 0 }
        let used = min(max(claimed, -max(0, line.units)), allotment.open)
        allotment.used += used
        if fact.command.kind == .sell, used < -line.units { fate.insert(.overdrawn) }
        if fact.command.kind == .returnAllotment {
            allotment.recalled = max(0, allotment.recalled - used)
        }
        allotments[pair] = allotment
    }

    /// Releases the newest holds whose units a fact has taken, and names the reservations that are still at risk.
    private mutating func settleShortages(at pairs: [Pair], cause: FactMark) -> FactFate {
        // The agent returns the allotted units that its shelf can't cover, so no hold is released for those.
        func isShort(_ pair: Pair) -> Bool { level(pair).overpromised > allotment(pair).open }
        let short = pairs.filter(isShort)
        var fate: FactFate = short.isEmpty ? [] : .oversold
        if pairs.contains(where: { onHand($0) < 0 }) { fate.insert(.negativeOnHand) }
        for pair in short where stores[pair.location]?.agent.settings.releasesHolds == true {
            for hold in promises(at: pair, in: .held) where isShort(pair) {
                releaseWhole(hold)
                finishChange(cause: cause)
                fate.insert(.curedHolds)
            }
        }
        for pair in short { nameRisks(at: pair) }
        return fate
    }
}
