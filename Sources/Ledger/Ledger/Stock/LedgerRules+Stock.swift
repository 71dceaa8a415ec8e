/// The rules that receive, adjust and sell stock without a reservation.
extension LedgerRules {
    static func receive<State: LedgerRows>(
        _ command: Receive,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        switch try resolve(command.lines, to: pending.purpose(.bring), &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let lines):
            if let refusal = try purchase(command, origin, &state, &pending) {
                return .refused(refusal)
            }
            return try moveOnHand(lines, sign: 1, &state, &pending)
        }
    }

    static func adjust<State: LedgerRows>(
        _ command: Adjust,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        guard command.reason != nil else { return .refused(.reasonRequired) }
        switch try resolve(command.lines, to: pending.purpose(.correct), &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let lines): return try moveOnHand(lines, sign: 1, &state, &pending)
        }
    }

    static func sell<State: LedgerRows>(
        _ command: Sell,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        let id = command.sale ?? origin.saleID
        guard try state.sale(id) == nil else { return .refused(.saleExists(id)) }
        switch try resolve(command.lines, to: pending.purpose(.take), &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let lines):
            let shortages = pending.isFact ? [] : try shortages(lines, &state, &pending)
            guard shortages.isEmpty else { return .refused(.insufficientStock(shortages)) }
            let outcome = try moveOnHand(lines, sign: -1, &state, &pending)
            if !outcome.isRefusal { state.createSale(id) }
            return outcome
        }
    }

    /// Returns the lines whose full quantity can't be promised, each with the available quantity.
    ///
    /// If `online` is true, a location that doesn't sell online counts as having no stock.
    static func shortages<State: LedgerRows>(
        _ lines: [MergedLine],
        online: Bool = false,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> [Shortage] {
        var shortages: [Shortage] = []
        for line in lines {
            let slot = try pending.slot(of: line.key, &state)
            let level = pending.level(slot)
            let isOffered =
                try online ? state.location(line.key.location)?.sellsOnline == true : true
            guard !isOffered || !level.canPromise(line.quantity, online: online) else { continue }
            shortages.append(
                Shortage(
                    sku: line.sku,
                    location: line.location,
                    requested: line.quantity,
                    available: !isOffered ? 0 : online ? level.availableOnline : level.available
                )
            )
        }
        return shortages
    }

    static func moveOnHand<State: LedgerRows>(
        _ lines: [MergedLine],
        sign: Quantity,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        var views: [LevelView] = []
        views.reserveCapacity(lines.count)
        for line in lines {
            let slot = try pending.slot(of: line.key, &state)
            guard pending.add(sign * line.quantity, to: .onHand, slot) else {
                return .refused(.quantityOverflow(line.sku, line.location))
            }
            views.append(
                LevelView(sku: line.sku, location: line.location, level: pending.level(slot))
            )
        }
        return .levels(views)
    }
}

extension StockLevel {
    /// Whether `quantity` units can be promised without taking `available` below `−backorderLimit`.
    ///
    /// If `online` is true, safety stock is excluded.
    public func canPromise(_ quantity: Quantity, online: Bool = false) -> Bool {
        (online ? availableOnline : available) + backorderLimit >= quantity
    }
}
