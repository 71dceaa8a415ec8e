/// The rules for unavailable units, stock-takes and stock policies.
extension LedgerRules {
    /// Marks units as unavailable or available again; except in a fact, promised units can't be marked unavailable.
    static func markUnavailable<State: LedgerRows>(
        _ command: MarkUnavailable,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        guard command.reason != nil else { return .refused(.reasonRequired) }
        let lines: [MergedLine]
        switch try resolve(command.lines, to: pending.purpose(.correct), &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): lines = merged
        }
        var shortages: [Shortage] = []
        var excesses: [Shortage] = []
        for line in lines {
            let slot = try pending.slot(of: line.key, &state)
            let level = pending.level(slot)
            if line.quantity > 0, level.available < line.quantity {
                shortages.append(line.shortage(line.quantity, of: level.available))
            } else if line.quantity < 0, level.unavailable < -line.quantity {
                excesses.append(line.shortage(-line.quantity, of: level.unavailable))
            }
        }
        if !pending.isFact {
            guard shortages.isEmpty else { return .refused(.insufficientStock(shortages)) }
        }
        guard excesses.isEmpty else { return .refused(.exceedsUnavailable(excesses)) }
        return try move(lines, [(.unavailable, 1)], &state, &pending)
    }

    /// Permanently removes unavailable units from stock.
    static func writeOff<State: LedgerRows>(
        _ command: WriteOff,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        guard command.reason != nil else { return .refused(.reasonRequired) }
        let lines: [MergedLine]
        switch try resolve(command.lines, to: pending.purpose(.correct), &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): lines = merged
        }
        var excesses: [Shortage] = []
        for line in lines {
            let slot = try pending.slot(of: line.key, &state)
            let level = pending.level(slot)
            guard level.unavailable < line.quantity else { continue }
            excesses.append(line.shortage(line.quantity, of: level.unavailable))
        }
        guard excesses.isEmpty else { return .refused(.exceedsUnavailable(excesses)) }
        return try move(lines, [(.unavailable, -1), (.onHand, -1)], &state, &pending)
    }

    /// Books the difference between the counted and the book quantity; a lack of stock never refuses a count.
    static func count<State: LedgerRows>(
        _ command: Count,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        let differences = command.lines.map {
            StockLine(sku: $0.sku, location: $0.location, quantity: $0.counted - $0.book)
        }
        let lines: [MergedLine]
        switch try resolve(differences, to: pending.purpose(.correct), &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): lines = merged
        }
        precondition(
            lines.count == command.lines.count,
            "validation must have rejected a count with duplicate lines"
        )
        var applied: [LevelView] = []
        var outdated: [LevelView] = []
        var withUnavailable: [LevelKey] = []
        var booked: [(line: CountLine, key: LevelKey)] = []
        for (line, requested) in zip(lines, command.lines) {
            let slot = try pending.slot(of: line.key, &state)
            if let version = requested.bookVersion, version != pending.level(slot).version {
                outdated.append(line.view(pending.level(slot)))
                continue
            }
            guard pending.add(line.quantity, to: .onHand, slot) else {
                return .refused(.quantityOverflow(line.sku, line.location))
            }
            // The count reflects any sales by the store's earlier agents, so their frozen allotments can be freed.
            if !pending.isFact, pending.level(slot).allotted > 0 {
                try freeFrozen(line.key, slot, &state, &pending)
            }
            if pending.level(slot).unavailable > 0 { withUnavailable.append(line.key) }
            if !command.keepsUnavailable.contains(line.sku) {
                try restoreMissing(at: line.key, &state, &pending)
            }
            applied.append(line.view(pending.level(slot)))
            if origin.featureVersion >= .thirdRelease, !pending.isFact {
                booked.append((requested, line.key))
            }
        }
        for key in withUnavailable { try forgetMissing(.max, at: key, &state) }
        for (line, key) in booked { try noteCount(line, at: key, origin, &state) }
        return applied.isEmpty
            ? .refused(.countOutdated(outdated))
            : .counted(applied: applied, outdated: outdated)
    }

    /// Sets a level's safety stock and backorder limit, without affecting existing reservations.
    static func setStockPolicy<State: LedgerRows>(
        _ command: SetStockPolicy,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        let named = StockLine(sku: command.sku, location: command.location, quantity: 0)
        let line: MergedLine
        switch try resolve([named], to: .correct, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): line = merged[0]
        }
        let slot = try pending.slot(of: line.key, &state)
        let version = pending.level(slot).version
        if let expected = command.expectedVersion, expected != version {
            return .refused(.versionMismatch(current: version))
        }
        pending.setPolicy(
            safetyStock: command.safetyStock,
            backorderLimit: command.backorderLimit,
            slot
        )
        return .levels([line.view(pending.level(slot))])
    }

    /// Adds each line's quantity to each of `buckets`, multiplied by that bucket's sign.
    private static func move<State: LedgerRows>(
        _ lines: [MergedLine],
        _ buckets: [(bucket: PendingLevels.Bucket, sign: Quantity)],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        var views: [LevelView] = []
        views.reserveCapacity(lines.count)
        for line in lines {
            let slot = try pending.slot(of: line.key, &state)
            for (bucket, sign) in buckets {
                guard pending.add(sign * line.quantity, to: bucket, slot) else {
                    return .refused(.quantityOverflow(line.sku, line.location))
                }
            }
            views.append(line.view(pending.level(slot)))
        }
        return .levels(views)
    }
}

extension MergedLine {
    /// Returns `level` with this line's SKU and location, for use in an answer.
    func view(_ level: StockLevel) -> LevelView {
        LevelView(sku: sku, location: location, level: level)
    }

    func shortage(_ requested: Quantity, of available: Quantity) -> Shortage {
        Shortage(sku: sku, location: location, requested: requested, available: available)
    }
}
