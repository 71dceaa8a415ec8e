/// The rules that book an order that another shop has taken, and follow its revisions.
extension LedgerRules {
    /// Reserves every line whether or not the stock exists; writing the levels opens a conflict for any shortfall.
    static func book<State: LedgerRows>(
        _ command: BookPaidOrder,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let previous = try state.reservation(command.reservation)
        guard previous.map(command.revises) != false else {
            return .refused(.reservationExists(command.reservation))
        }
        guard previous != nil || !command.lines.isEmpty else {
            return .refused(.reservationNotFound(command.reservation))
        }
        let lines: [MergedLine]
        switch try resolve(command.stockLines, to: .record, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): lines = merged
        }
        let now = state.header.logTime
        var stated = command.order(of: lines, at: now)
        let prices = Dictionary(
            command.lines.map { (LineName(sku: $0.sku, location: $0.location), $0.price) }
        ) { first, _ in first }
        let decimals = decimals(of: stated, state)
        let agreed = stated.lineNames.map { prices[$0] }
        stated.agree(on: agreed, decimals: decimals, payBy: nil, origin.featureVersion)
        if let refusal = stated.agree(onAmountsOf: command, decimals: decimals)
            ?? refusal(ofTotalOf: stated, origin)
        {
            return .refused(refusal)
        }
        var order = previous ?? stated
        let wanted = command.isCancelled ? [] : stated.reservedUnits
        if let previous {
            pending.kind = .reviseOrder
            if let refusal = try revise(&order, as: stated, wanting: wanted, origin, &state) {
                return .refused(refusal)
            }
            if let refusal = try rebook(order, since: previous, &state, &pending) {
                return .refused(refusal)
            }
        } else if command.isCancelled {
            order.cancel(stated.reservedUnits)
            order.closeIfDone()
        } else if let refusal = try add(lines, for: order.owner, &state, &pending) {
            return .refused(refusal)
        }
        if origin.featureVersion >= .fourthRelease {
            order.booking = OrderBooking(
                revision: command.revision ?? 0,
                lines: wanted,
                uncovered: try uncovered(of: lines, &state, &pending)
            )
            if let refusal = order.recordMoney(of: command, total: stated.agreedTotal, at: now) {
                return .refused(refusal)
            }
        } else {
            order.payment = command.payment.map { OrderPayment(reference: $0, time: now) }
        }
        if let previous { try noteLevels(of: order, since: previous, &state) }
        // A recipient is kept until some time after its order closes, so an order that is closed gets none.
        if order.recipient == nil, order.isOpen { order.recipient = command.recipient }
        return store(order, previous: previous, origin, &state, &changes)
    }

    /// Changes an order's units and prices, and raises its version.
    private static func revise<State: LedgerRows>(
        _ order: inout Reservation,
        as stated: Reservation,
        wanting wanted: [StockLine],
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        let (previous, worth) = (order, order.keptWorth)
        let (added, removed) = order.changes(toFollow: wanted)
        order.recordPresumedPayment()
        // Adding comes first, so that an order whose items are all replaced never counts as cancelled.
        order.add(added)
        if !removed.isEmpty {
            // A cancellation of everything replaces any wait, and so must name the units that wait already.
            let all = order.lines.map { $0.units($0.outstanding) }.filter { $0.quantity > 0 }
            let release = Release(reservation: order.id, lines: wanted.isEmpty ? [] : removed)
            let units = wanted.isEmpty ? all : removed
            if let refusal = try cancel(units, of: &order, for: release, origin, &state) {
                return refusal
            }
        }
        guard order.lines.count <= LedgerLimits.linesMax else {
            return .malformed(
                "lines",
                "would give the order more than \(LedgerLimits.linesMax) lines, with the cancelled ones"
            )
        }
        if let line = order.lines.first(where: { $0.requested > LedgerLimits.bucketMax }) {
            return .quantityOverflow(line.sku, line.location)
        }
        if !stated.lines.isEmpty { order.reprice(as: stated, decimals: decimals(of: order, state)) }
        order.version += 1
        var difference = order.keptWorth
        for currency in worth.currencies { difference.add(-worth[currency], in: currency) }
        for currency in difference.currencies {
            order.adjust(by: difference[currency], in: currency, as: .repriced)
        }
        order.closeIfDone()
        order.settle(since: previous, at: state.header.logTime)
        return nil
    }

    /// Returns the units that the pending levels have newly reserved beyond their available stock.
    private static func uncovered<State: LedgerRows>(
        of lines: [MergedLine],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> [StockLine] {
        var short: [StockLine] = []
        for line in lines {
            let before = try state.level(line.key)
            let slot = try pending.slot(of: line.key, &state)
            let level = pending.level(slot)
            let quantity = min(level.reserved - before.reserved, level.shortfall)
            guard quantity > 0 else { continue }
            short.append(StockLine(sku: line.sku, location: line.location, quantity: quantity))
        }
        return short
    }

    /// Returns a provisional answer if the order lacks units at levels that connected stores hold allotments of.
    ///
    /// Unlike a hold, the order recalls allotments even if they cover only a part of what it lacks.
    static func recallFirst<State: LedgerRows>(
        for command: BookPaidOrder,
        _ state: inout State
    ) throws(State.Failure) -> Answer? {
        guard !command.isCancelled,
            case .merged(var lines) = try resolve(command.stockLines, to: .record, &state)
        else { return nil }
        if let order = try state.reservation(command.reservation) {
            guard command.revises(order) else { return nil }
            let stated = command.order(of: lines, at: state.header.logTime).reservedUnits
            guard
                case .merged(let added) = try resolve(
                    order.changes(toFollow: stated).added,
                    to: .record,
                    &state
                )
            else { return nil }
            lines = added
        }
        var shortages: [Shortage] = []
        var levels: [LevelView] = []
        for line in lines {
            let level = try state.level(line.key)
            guard !level.canPromise(line.quantity),
                let (agent, allotment) = try state.agentAllotment(line.key),
                agent.link.isConnected, allotment.open > 0
            else { continue }
            shortages.append(line.shortage(line.quantity, of: level.available))
            levels.append(line.view(level))
        }
        guard !levels.isEmpty else { return nil }
        var answer = Answer(
            position: state.header.position,
            logTime: state.header.logTime,
            outcome: .refused(.insufficientStock(shortages))
        )
        answer.levelsToRecall = levels
        return answer
    }
}

extension BookPaidOrder {
    /// Whether the command is a newer revision of this order.
    fileprivate func revises(_ order: Reservation) -> Bool {
        order.isFromAnotherSource && order.terms != nil
            && revision ?? 0 > order.booking?.revision ?? 0
    }

    /// Returns a new confirmed order for these lines, without prices.
    fileprivate func order(of lines: [MergedLine], at now: LogTime) -> Reservation {
        Reservation(
            id: reservation,
            owner: Owner(kind: .order, reference: Reference(to: reservation)),
            state: .confirmed,
            lines: lines.map {
                ReservationLine(sku: $0.sku, location: $0.location, requested: $0.quantity)
            },
            expireTime: now,
            maxExpireTime: now.advanced(by: LedgerLimits.lifetimeMax),
            orderReference: number,
            version: 1
        )
    }
}
