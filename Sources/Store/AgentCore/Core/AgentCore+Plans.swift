import Ledger

/// Turns a till's request to move or count goods into a plan for a fact.
///
/// Incoming units join the agent's allotment, because they can't have been promised to anyone else. Outgoing units come
/// from the allotment first, so that the cluster doesn't promise units that are gone.
extension AgentCore {
    mutating func plan(_ request: TillRequest) throws(Rows.Failure) -> Planned {
        if let fault = fault(of: request.command, request.id) { return .refuse(.malformed(fault)) }
        if let refusal = try countOrBoundRefusal(to: request) { return .refuse(refusal) }
        if let sku = try forbiddenPrice(in: request) {
            return .refuse(
                .malformed(
                    "lines.price",
                    "must be the store's price of \(renames.present(sku)), because a cashier sets no prices"
                )
            )
        }
        return try planCommand(of: request)
    }

    /// Returns an item whose price a cashier's request would set; an order's agreed price is charged in any case.
    private mutating func forbiddenPrice(in request: TillRequest) throws(Rows.Failure) -> SKU? {
        guard !request.maySetPrices else { return nil }
        var agreed: [SKU] = []
        if case .fulfill(let handOver) = request.command {
            guard let order = try reservation(handOver.reservation) else { return nil }
            agreed = order.basket.lines.filter { $0.price != nil && $0.location == head.location }
                .map(\.sku)
        }
        for given in request.prices where !agreed.contains(given.sku) {
            if try item(given.sku) != nil, try price(given.sku) != given.price { return given.sku }
        }
        return nil
    }

    private mutating func planCommand(of request: TillRequest) throws(Rows.Failure) -> Planned {
        switch request.command {
        case .sell(let command):
            guard let exchanged = request.exchanged else { return try plan(command, request) }
            return try plan(command, inExchangeFor: exchanged, request)
        case .receive(let command): return try plan(command)
        case .adjust(let command): return try plan(command)
        case .count(var command):
            command.keepsUnavailable = try itemsKeptUnavailable(by: request)
            return try plan(command, fillsBook: request.countsAgainstBook)
        case .markUnavailable(let command): return try plan(command)
        case .writeOff(let command): return try plan(command)
        case .returnGoods(let command): return try plan(command, refund: request.payment)
        case .fulfill(let command): return try plan(command, request)
        case .reportMissing(let command): return try plan(command)
        case .shipTransfer(let command): return try plan(command)
        case .receiveTransfer(let command): return try plan(command)
        case .receivePurchase(let command): return try plan(command, isInHand: request.isInHand)
        default:
            return .refuse(
                .malformed(
                    "command",
                    "must move or count goods at this store, or set one of its prices"
                )
            )
        }
    }

    private func fault(of command: Command, _ id: RequestID) -> FieldViolation? {
        Request(id: id, actor: actor, command: command).validate().first ?? misplaced(command)
    }

    private mutating func plan(
        _ command: Sell,
        inExchangeFor exchanged: ExchangedGoods,
        _ request: TillRequest
    ) throws(Rows.Failure) -> Planned {
        if let fault = fault(of: .returnGoods(exchanged.goods), request.id) {
            return .refuse(.malformed(fault))
        }
        guard exchanged.fits(request.payment) else {
            return .refuse(
                .malformed(
                    "payment",
                    "must have the same day, currency and \(ExchangedGoods.tender) tender in the return and the sale"
                )
            )
        }
        let returned = try plan(exchanged.goods, refund: exchanged.refund)
        guard case .accept(let back) = returned else { return returned }
        let sold = try plan(command, request)
        guard case .accept(var plan) = sold else { return sold }
        plan.returned = back.returned
        return .accept(plan)
    }

    private mutating func countOrBoundRefusal(
        to request: TillRequest
    ) throws(Rows.Failure) -> Refusal? {
        switch request.countStep {
        case .part: return nil
        case .discard: return try outdatedCount(request)
        case .book: if let refusal = try outdatedCount(request) { return refusal }
        case .unmoved: if let refusal = try movedSinceCounted(request) { return refusal }
        case nil: break
        }
        let measure = { [measures] (sku: SKU) in measures[sku] }
        return try request.command.unusualQuantity(measure: measure) {
            _ throws(Rows.Failure) in
            try shop()?.quantityBound ?? 0
        }
    }

    /// Returns a violation if the command has too many lines, or a line for another location.
    private func misplaced(_ command: Command) -> FieldViolation? {
        let locations = command.namedLines.map(\.location)
        guard locations.count <= LedgerLimits.factLinesMax else {
            return FieldViolation(
                field: "lines",
                description: "must be at most \(LedgerLimits.factLinesMax)"
            )
        }
        guard locations.allSatisfy({ $0 == nil || $0 == head.location }) else {
            return FieldViolation(
                field: "lines.location_id",
                description: "must be the store of this agent, \(head.location)"
            )
        }
        return nil
    }

    private mutating func plan(
        _ command: Sell,
        _ request: TillRequest
    ) throws(Rows.Failure) -> Planned {
        let merged = MergedItems(command.lines)
        if let sku = merged.overflow { return .refuse(.quantityOverflow(sku, head.location)) }
        if let sale = command.sale, try staged.fact(selling: sale) != nil || returns.sells(sale) {
            return .refuse(.saleExists(sale))
        }
        var plan = FactPlan(command: .sell(command), lines: [])
        var prices: [Money] = []
        for (sku, quantity) in merged.lines {
            guard try item(sku) != nil else { return .refuse(.itemNotFound(sku)) }
            if !request.isInHand, let refusal = try unsellable(sku) { return .refuse(refusal) }
            let open = try usableAllotment(sku)
            let allotmentUsed = max(0, min(quantity, open))
            plan.lines.append(
                FactPlan.Line(sku: sku, quantity: quantity, allotmentUsed: allotmentUsed)
            )
            if allotmentUsed < quantity {
                plan.shortages.append(shortage(sku, quantity, of: open))
            }
            if let ledgerRequest = request.prices.first(where: { $0.sku == sku })?.price {
                prices.append(ledgerRequest)
            } else if let price = try price(sku) {
                prices.append(price)
            } else if request.payment != nil {
                return .refuse(.itemNotPriced(sku))
            }
        }
        let sale = command.sale ?? AgentNames.sale(head, run)
        // Either every line has a price or none does, so that an item without a price isn't reported as free.
        plan.prices = prices.count == plan.lines.count ? prices : []
        if let refusal = try addTotals(of: command, request, to: &plan) { return .refuse(refusal) }
        plan.sale = sale
        plan.command = .sell(
            Sell(
                lines: merged.stock(at: head.location),
                document: command.document,
                sale: sale
            )
        )
        return .accept(plan)
    }

    private mutating func plan(_ command: Receive) throws(Rows.Failure) -> Planned {
        let merged = MergedItems(command.lines)
        if let sku = merged.overflow { return .refuse(.quantityOverflow(sku, head.location)) }
        guard command.costs.isEmpty || merged.lines.count == command.lines.count else {
            return .refuse(.malformed("lines", "must not name an item twice if they have costs"))
        }
        var lines: [FactPlan.Line] = []
        if let shop = try shop(), shop.state != .active {
            return .refuse(.locationClosed(head.location))
        }
        for (sku, quantity) in merged.lines {
            if let refusal = try unsellable(sku) { return .refuse(refusal) }
            lines.append(try coming(sku, quantity))
        }
        let normalized = Receive(
            lines: merged.stock(at: head.location),
            document: command.document,
            costs: command.costs
        )
        return .accept(FactPlan(command: .receive(normalized), lines: lines))
    }

    private mutating func plan(_ command: Adjust) throws(Rows.Failure) -> Planned {
        guard command.reason != nil else { return .refuse(.reasonRequired) }
        let merged = MergedItems(command.lines)
        if let sku = merged.overflow { return .refuse(.quantityOverflow(sku, head.location)) }
        var lines: [FactPlan.Line] = []
        for (sku, change) in merged.lines { lines.append(try moving(sku, change)) }
        let normalized = Adjust(
            lines: merged.stock(at: head.location),
            reason: command.reason,
            document: command.document
        )
        return .accept(FactPlan(command: .adjust(normalized), lines: lines))
    }

    private mutating func plan(
        _ command: Count,
        fillsBook: Bool
    ) throws(Rows.Failure) -> Planned {
        var normalized = command
        // The store's quantity bound doesn't apply to facts, so they need no override flag.
        normalized.really = false
        var lines: [FactPlan.Line] = []
        for (index, line) in command.lines.enumerated() {
            normalized.lines[index].bookVersion = nil
            if fillsBook { normalized.lines[index].book = try ownOnHand(line.sku) }
            let (change, isOver) =
                line.counted.subtractingReportingOverflow(normalized.lines[index].book)
            guard !isOver else { return .refuse(.quantityOverflow(line.sku, head.location)) }
            // Restate the same difference against the current book quantity, so the ledger can detect changes that the
            // agent missed.
            let own = try ownOnHand(line.sku)
            if (0...LedgerLimits.bucketMax).contains(own.clampedSum(change)) {
                (normalized.lines[index].counted, normalized.lines[index].book) = (
                    own + change, own
                )
            }
            let moved = try moving(line.sku, change)
            lines.append(
                FactPlan.Line(
                    sku: line.sku,
                    quantity: line.counted,
                    allotmentUsed: moved.allotmentUsed
                )
            )
        }
        return .accept(FactPlan(command: .count(normalized), lines: lines))
    }

    mutating func plan(_ command: MarkUnavailable) throws(Rows.Failure) -> Planned {
        guard command.reason != nil else { return .refuse(.reasonRequired) }
        let merged = MergedItems(command.lines)
        if let sku = merged.overflow { return .refuse(.quantityOverflow(sku, head.location)) }
        var lines: [FactPlan.Line] = []
        for (sku, change) in merged.lines {
            if change < 0, let refusal = try excess(of: -change, sku) {
                return .refuse(refusal)
            }
            // Units that are fit for sale again go to the shared stock, from which the ledger can grant them.
            let allotmentUsed = change > 0 ? min(change, try usableAllotment(sku)) : 0
            lines.append(FactPlan.Line(sku: sku, quantity: change, allotmentUsed: allotmentUsed))
        }
        let normalized = MarkUnavailable(
            lines: merged.stock(at: head.location),
            reason: command.reason,
            document: command.document
        )
        return .accept(FactPlan(command: .markUnavailable(normalized), lines: lines))
    }

    /// Plans a write-off, which uses no allotment because the units left it when they were marked unavailable.
    private mutating func plan(_ command: WriteOff) throws(Rows.Failure) -> Planned {
        guard command.reason != nil else { return .refuse(.reasonRequired) }
        let merged = MergedItems(command.lines)
        if let sku = merged.overflow { return .refuse(.quantityOverflow(sku, head.location)) }
        var lines: [FactPlan.Line] = []
        for (sku, quantity) in merged.lines {
            if let refusal = try excess(of: quantity, sku) { return .refuse(refusal) }
            lines.append(FactPlan.Line(sku: sku, quantity: quantity))
        }
        let normalized = WriteOff(
            lines: merged.stock(at: head.location),
            reason: command.reason,
            document: command.document
        )
        return .accept(FactPlan(command: .writeOff(normalized), lines: lines))
    }

    /// Returns a refusal if `quantity` exceeds the item's unavailable units.
    private mutating func excess(
        of quantity: Quantity,
        _ sku: SKU
    ) throws(Rows.Failure) -> Refusal? {
        let there = try ownUnavailable(sku)
        guard there < quantity else { return nil }
        return .exceedsUnavailable([shortage(sku, quantity, of: there)])
    }

    /// Returns the allotment gained from incoming units, as a negative use.
    ///
    /// An unknown item gains none.
    func gain(_ quantity: Quantity, isKnown: Bool) -> Quantity {
        let isGained = isKnown && head.allotmentsUnknownThrough == nil && head.epoch > 0
        return isGained ? -min(max(0, quantity), LedgerLimits.quantityMax) : 0
    }

    mutating func coming(
        _ sku: SKU,
        _ quantity: Quantity
    ) throws(Rows.Failure) -> FactPlan.Line {
        let isKnown = try item(sku) != nil
        return FactPlan.Line(
            sku: sku,
            quantity: quantity,
            allotmentUsed: gain(quantity, isKnown: isKnown)
        )
    }

    /// Returns the plan line for units that arrive (a positive change) or leave (a negative change).
    mutating func moving(
        _ sku: SKU,
        _ change: Quantity
    ) throws(Rows.Failure) -> FactPlan.Line {
        guard change < 0 else { return try coming(sku, change) }
        let going = change == .min ? Quantity.max : -change
        let allotmentUsed = min(going, try usableAllotment(sku), LedgerLimits.quantityMax)
        return FactPlan.Line(sku: sku, quantity: change, allotmentUsed: allotmentUsed)
    }
}

extension Command {
    /// The item of each line, and its location unless the line names none.
    var namedLines: [(sku: SKU, location: LocationID?)] {
        switch self {
        case .sell(let command): command.lines.map { ($0.sku, $0.location) }
        case .receive(let command): command.lines.map { ($0.sku, $0.location) }
        case .adjust(let command): command.lines.map { ($0.sku, $0.location) }
        case .count(let command): command.lines.map { ($0.sku, $0.location) }
        case .markUnavailable(let command): command.lines.map { ($0.sku, $0.location) }
        case .writeOff(let command): command.lines.map { ($0.sku, $0.location) }
        case .fulfill(let command): command.lines.map { ($0.sku, $0.location) }
        case .reportMissing(let command): command.lines.map { ($0.sku, $0.location) }
        case .returnGoods(let command): command.lines.map { ($0.sku, $0.location) }
        case .shipTransfer(let command): command.lines.map { ($0.sku, nil) }
        case .receiveTransfer(let command): command.lines.map { ($0.sku, nil) }
        case .receivePurchase(let command): command.lines.map { ($0.sku, nil) }
        default: []
        }
    }
}
