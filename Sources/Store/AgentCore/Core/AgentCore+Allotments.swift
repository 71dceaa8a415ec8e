import Ledger

/// Keeps each allotment between its watermarks: requests units below the low one, and returns units above the high one.
///
/// By default the watermarks are so high that the allotment is the whole shelf.
extension AgentCore {
    private static var linesMax: Int { LedgerLimits.factLinesMax }

    /// Gives back the units that the ledger has recalled.
    ///
    /// A customer is waiting, so this doesn't queue behind grants or reviews.
    mutating func answerRecalls() throws(Rows.Failure) {
        guard !review.recalls.isEmpty, head.allotmentsUnknownThrough == nil, trouble == nil else {
            return
        }
        if settings.has(.ignoresRecalls) { review.recalls = [:] }
        let recalls = review.recalls.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        review.recalls = [:]
        for (sku, _) in recalls {
            review.delayRefill(of: sku, until: clock.steady + settings.refillDelay)
        }
        try giveBack(upTo: recalls, keepingThem: settings.has(.keepsRecalledUnits))
    }

    /// Gives back as many of the wanted units as the allotments can spare.
    mutating func giveBack(
        upTo wanted: [(sku: SKU, quantity: Quantity)],
        keepingThem: Bool = false
    ) throws(Rows.Failure) {
        var given: [StockLine] = []
        for (sku, units) in wanted {
            let quantity = min(units, try spareAllotment(sku), LedgerLimits.quantityMax)
            if quantity > 0 {
                given.append(StockLine(sku: sku, location: head.location, quantity: quantity))
            }
        }
        for start in stride(from: 0, to: given.count, by: Self.linesMax) {
            try giveBack(Array(given[start...].prefix(Self.linesMax)), keepingThem: keepingThem)
        }
    }

    /// Requests and returns allotments, with one grant in flight at most.
    ///
    /// Sales that are waiting come first, and then items below their low watermark.
    mutating func rebalanceAllotments() throws(Rows.Failure) {
        guard mayReview else { return }
        review.endRefillDelays(at: clock.steady)
        for sku in review.unanswered.take() ?? [] { review.add(sku) }
        if !waiting.isEmpty { try requestGrantForWaiting() }
        guard !link.isGranting else { return }
        try refillReview()
        guard !review.isEmpty else { return }
        var requested: [ItemLine] = []
        var given: [StockLine] = []
        for sku in review.take(Self.linesMax) where try !awaitsUnit(of: sku) {
            let open = try spareAllotment(sku)
            let (low, high) = watermarks(sku)
            let excess = min(open - min(high, try allotmentToKeep(sku)), LedgerLimits.quantityMax)
            if excess > 0 {
                given.append(
                    StockLine(sku: sku, location: head.location, quantity: excess)
                )
            } else if open < low, !review.isRefillDelayed(sku), try isWorthRequesting(sku),
                try unsellable(sku) == nil
            {
                requested.append(ItemLine(sku: sku, quantity: high - open))
            }
        }
        try giveBack(given)
        requestGrant(requested)
    }

    /// Whether the ledger is likely to grant more units of an item that the agent would keep.
    ///
    /// An item is reviewed when it changes, so the whole shelf needs no delay after an empty grant.
    private mutating func isWorthRequesting(_ sku: SKU) throws(Rows.Failure) -> Bool {
        let level = try level(sku)
        guard level.available > 0, pending.missing(sku) == 0 else { return false }
        guard settings.watermarks == nil else { return !review.isDry(sku, at: clock.steady) }
        let used = pending.used(sku, in: head.epoch)
        // The answer to a grant may arrive before the mirror shows the grant.
        let unseen = max(0, try allotment(sku).open + used - level.allotted)
        // The request may reach the ledger before or after the pending facts.
        let before = min(
            level.available,
            storeSettings.allotmentMax(onHand: level.onHand) - level.allotted
        )
        let after = min(
            try ownAvailable(sku),
            storeSettings.allotmentMax(onHand: try ownOnHand(sku)) - (level.allotted - used)
        )
        return min(before, after) > unseen
    }

    /// Returns the largest allotment that the agent should hold of an item, whatever the demand.
    private mutating func allotmentToKeep(_ sku: SKU) throws(Rows.Failure) -> Quantity {
        let usable = try usableAllotment(sku)
        // A mirror that lacks the last grant may also lack the stock that justified the grant.
        guard try level(sku).allotted >= allotment(sku).open + pending.used(sku, in: head.epoch)
        else { return usable }
        return max(0, min(usable, storeSettings.allotmentMax(onHand: try ownOnHand(sku))))
    }

    private mutating func giveBack(
        _ lines: [StockLine],
        keepingThem: Bool = false
    ) throws(Rows.Failure) {
        guard !lines.isEmpty else { return }
        let plan = FactPlan(
            command: .returnAllotment(ReturnAllotment(lines: lines)),
            lines: lines.map {
                FactPlan.Line(
                    sku: $0.sku,
                    quantity: $0.quantity,
                    allotmentUsed: keepingThem ? 0 : $0.quantity
                )
            }
        )
        try recordFact(plan, for: nil)
    }

    private mutating func requestGrant(_ lines: [ItemLine]) {
        guard !lines.isEmpty else { return }
        let command = GrantAllotment(
            location: head.location,
            epoch: head.epoch,
            lines: lines.map {
                ItemLine(sku: $0.sku, quantity: min($0.quantity, LedgerLimits.quantityMax))
            }
        )
        counts.grants += 1
        review.unanswered = lines.map(\.sku)
        call(.grant(lines.map(\.sku)), sending: .grantAllotment(command))
    }

    /// Requests the units that the waiting sales lack, plus a refill up to the high watermark.
    private mutating func requestGrantForWaiting() throws(Rows.Failure) {
        let candidates = waiting
        waiting = []
        // The allotment may have grown in the meantime, for example through a delivery.
        for sale in candidates { try attempt(sale, .first) }
        guard !waiting.isEmpty else { return }
        var wanted: [(sku: SKU, quantity: Quantity)] = []
        var indexes: [SKU: Int] = [:]
        var included: [Int] = []
        for index in waiting.indices {
            guard case .accept(let plan) = try plan(waiting[index].request) else { continue }
            let lines = plan.lines.map { (sku: $0.sku, quantity: $0.quantity) }
            let new = lines.count { indexes[$0.sku] == nil }
            guard wanted.count + new <= Self.linesMax else { break }
            for (sku, quantity) in lines {
                guard let slot = indexes[sku] else {
                    indexes[sku] = wanted.count
                    wanted.append((sku, quantity))
                    continue
                }
                let sum = wanted[slot].quantity + quantity
                wanted[slot].quantity = min(sum, LedgerLimits.quantityMax)
            }
            included.append(index)
        }
        var lines: [ItemLine] = []
        for (sku, quantity) in wanted {
            let open = try usableAllotment(sku)
            guard open < quantity else { continue }
            let refill = review.isRefillDelayed(sku) ? 0 : watermarks(sku).high
            lines.append(ItemLine(sku: sku, quantity: quantity - open + refill))
        }
        requestGrant(lines)
        guard let call = link.calls.last, link.isGranting else { return }
        for index in included { waiting[index].grantCall = call.id }
    }

    mutating func granted(
        _ outcome: Outcome,
        _ skus: [SKU],
        _ call: UInt64
    ) throws(Rows.Failure) {
        review.unanswered = nil
        let dryUntil = clock.steady + settings.emptyGrantDelay
        switch outcome {
        case .allotments(let epoch, let views) where epoch == head.epoch:
            for view in views { try raise(view) }
            let given = Set(views.map(\.sku))
            for sku in skus where !given.contains(sku) { review.note(dry: sku, until: dryUntil) }
        case .refused(.staleEpoch), .refused(.storeNotRegistered): return renew()
        case .refused(.storeFrozen): return try freeze(.storeFrozen)
        case .refused(.itemArchived(let sku)), .refused(.itemNotFound(let sku)):
            // One item caused the refusal, so the other items are requested again without it.
            review.note(dry: sku, until: clock.steady + settings.reviewEvery)
            for other in skus where other != sku { review.add(other) }
        default: for sku in skus { review.note(dry: sku, until: dryUntil) }
        }
        let decided = waiting.filter { $0.grantCall == call }
        waiting.removeAll { $0.grantCall == call }
        for sale in decided { try attempt(sale, .granted) }
    }

    /// Queues the next page of items for the periodic review of all allotments.
    private mutating func refillReview() throws(Rows.Failure) {
        if !review.isReviewing, review.nextReview <= clock.steady {
            review.isReviewing = true
            review.cursor = nil
        }
        guard review.isReviewing, review.isEmpty else { return }
        try flush()
        let page = try staged.records(.level, after: review.cursor, limit: Self.linesMax)
        for entry in page { review.add(SKU(unchecked: entry.name)) }
        review.cursor = page.last?.name
        guard page.isEmpty else { return }
        review.isReviewing = false
        review.nextReview = clock.steady + settings.reviewEvery
    }
}
