/// The rules that open, update and resolve the conflicts that late facts cause.
extension LedgerRules {
    /// Opens, updates or closes a level's oversold and negative-stock conflicts to match its new quantities.
    static func noteConflicts<State: LedgerRows>(
        _ movement: Movement,
        _ before: StockLevel,
        _ cause: FactMark?,
        _ state: inout State
    ) throws(State.Failure) {
        let after = movement.after
        if before.isOversold || after.isOversold, before.shortfall != after.shortfall {
            try note(.oversold, after.shortfall, movement.key, cause, &state)
        }
        let missing = max(0, -after.onHand)
        if max(0, -before.onHand) != missing {
            try note(.negativeOnHand, missing, movement.key, cause, &state)
        }
    }

    private static func note<State: LedgerRows>(
        _ kind: Conflict.Kind,
        _ quantity: Quantity,
        _ level: LevelKey,
        _ cause: FactMark?,
        _ state: inout State
    ) throws(State.Failure) {
        let key: StoreRecordKey =
            kind == .oversold ? .oversold(level) : .negativeOnHand(level)
        guard quantity > 0 else {
            state.setStoreRecord(nil, key: key)
            return
        }
        if case .conflict(var conflict)? = try state.storeRecord(key) {
            conflict.quantity = quantity
            state.setStoreRecord(.conflict(conflict), key: key)
            return
        }
        state.setStoreRecord(
            .conflict(try conflict(kind, quantity, level, cause, &state)),
            key: key
        )
    }

    /// Creates a conflict about a level, with the current entry's position and time.
    static func conflict<State: LedgerRows>(
        _ kind: Conflict.Kind,
        _ quantity: Quantity,
        _ level: LevelKey,
        _ cause: FactMark?,
        _ state: inout State
    ) throws(State.Failure) -> Conflict {
        let (sku, location) = try names(of: level, &state)
        return Conflict(
            kind: kind,
            location: location,
            sku: sku,
            openedAt: state.header.position,
            openedTime: state.header.logTime,
            cause: cause,
            quantity: quantity
        )
    }

    /// The number of units by which the reservations and allotments at a level exceed its stock.
    typealias Shortfall = (level: LevelKey, units: Quantity)

    /// Chooses the holds to release, newest first, until the shortfalls are covered or the limit is reached.
    static func holdsToRelease<State: LedgerRows>(
        _ shortfalls: [Shortfall],
        _ state: inout State
    ) throws(State.Failure) -> [Reservation] {
        var chosen: [Reservation] = []
        // A hold that is released for one level also frees units at its other levels, so track those too.
        var givenBack: [LevelKey: Quantity] = [:]
        for (key, shortfall) in shortfalls {
            let level = try state.level(key)
            var isWanting: Bool {
                givenBack[key, default: 0] < shortfall
                    && chosen.count < LedgerLimits.curedHoldsMax
            }
            guard isWanting, level.reserved > 0 else { continue }
            // Each hold frees at least one unit, even if it was already chosen, so `shortfall` holds are enough.
            let limit = min(Int(shortfall), LedgerLimits.curedHoldsMax)
            for promise in try promises(at: key, in: .held, limit: limit, &state) {
                guard isWanting else { break }
                guard !chosen.contains(where: { $0.id == promise.id }) else { continue }
                chosen.append(promise)
                for line in promise.lines where line.open > 0 {
                    givenBack[try levelKey(line, &state), default: 0] += line.open
                }
            }
        }
        return chosen
    }

    /// Releases and journals each hold, then lists the reservations that are still at risk in the levels' conflicts.
    static func cure<State: LedgerRows>(
        _ holds: [Reservation],
        _ levels: [LevelKey],
        _ mark: FactMark,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) {
        for hold in holds {
            // Read the hold again, because the state requires a row to be read before it is changed.
            guard let held = try state.reservation(hold.id), held.state == .held else { continue }
            var pending = PendingLevels(cause: mark)
            try giveBack(held, &state, &pending)
            try pending.write(to: &state, &changes)
            let released = held.releasedWhole()
            state.setReservation(released, previous: held)
            try append(
                kind: .release,
                cause: .cure(released, mark),
                movements: pending.changedMovements,
                &state
            )
            changes.tally.count(.release, .reservation(released))
        }
        for key in levels { try nameRisks(key, &state) }
    }

    /// Lists the reservations at risk in the level's oversold conflict, if it has one.
    static func nameRisks<State: LedgerRows>(
        _ key: LevelKey,
        _ state: inout State
    ) throws(State.Failure) {
        let recordKey = StoreRecordKey.oversold(key)
        guard case .conflict(var conflict)? = try state.storeRecord(recordKey) else { return }
        guard try state.level(key).reserved > 0, let sku = conflict.sku else { return }
        let limit = LedgerLimits.promisesNamedMax
        let held = try promises(at: key, in: .held, limit: limit, &state)
        var movedIn: [ReservationID] = []
        for id in try state.levelOrders(key).movedIn where movedIn.count < limit {
            if try state.reservation(id)?.reserved(sku, at: conflict.location) ?? 0 > 0 {
                movedIn.append(id)
            }
        }
        let confirmed = try promises(at: key, in: .confirmed, limit: limit - held.count, &state)
        let named = held.map { $0.id } + movedIn + confirmed.map { $0.id }
        conflict.promises = Array(named.withoutRepeats.prefix(limit))
        state.setStoreRecord(.conflict(conflict), key: recordKey)
    }

    /// Applies a person's decision to an open conflict.
    static func resolve<State: LedgerRows>(
        _ command: ResolveConflict,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard command.reason != nil else { return .refused(.reasonRequired) }
        guard case .conflict(let conflict)? = try state.storeRecord(command.conflict) else {
            return .refused(.conflictNotFound(command.conflict))
        }
        switch (conflict.kind, command.decision) {
        case (.oversold, _), (.negativeOnHand, _), (.fork, _):
            return .refused(.conflictStands(command.conflict))
        case (.unmatched, .apply) where !conflict.isAboutCount:
            return .refused(.conflictStands(command.conflict))
        case (.unmatched, .dismiss), (.unknownItem, .dismiss), (.edit, .dismiss):
            break
        case (.unknownItem, .apply), (.unmatched, .apply):
            guard let sku = conflict.sku else { return .refused(.conflictStands(command.conflict)) }
            // A store that didn't know the item counted pieces, which are not steps of a unit.
            guard conflict.kind != .unknownItem || !state.measure(of: sku).isMeasured else {
                return .refused(.conflictStands(command.conflict))
            }
            let line = StockLine(
                sku: sku,
                location: conflict.location,
                quantity: conflict.quantity
            )
            switch try resolve([line], to: .record, &state) {
            case .refused(let refusal): return .refused(refusal)
            case .merged(let lines) where conflict.kind == .unknownItem:
                let refusal = try bookLateItem(
                    conflict,
                    lines[0],
                    origin,
                    &state,
                    &pending,
                    &changes
                )
                if let refusal { return .refused(refusal) }
            case .merged(let lines):
                let outcome = try moveOnHand(lines, sign: 1, &state, &pending)
                if outcome.isRefusal { return outcome }
            }
        case (.edit, .apply):
            guard let sku = conflict.sku else { return .refused(.conflictStands(command.conflict)) }
            let wanted = SetOffer(
                sku: sku,
                location: conflict.location,
                price: conflict.wanted,
                fields: .price
            )
            let outcome = try setOffer(wanted, &state, &changes)
            if outcome.isRefusal { return outcome }
            state.setStoreRecord(nil, key: command.conflict)
            return outcome
        }
        state.setStoreRecord(nil, key: command.conflict)
        return .done
    }
}

extension StockLevel {
    /// The number of promised units that exceed the stock plus the backorder limit.
    public var shortfall: Quantity { max(0, -backorderLimit - available) }
    /// Whether more units are promised than the stock plus the backorder limit.
    public var isOversold: Bool { available < -backorderLimit }
    /// Whether the level is oversold or has negative on-hand stock, either of which keeps a conflict open.
    var hasStockConflict: Bool { isOversold || onHand < 0 }
}
