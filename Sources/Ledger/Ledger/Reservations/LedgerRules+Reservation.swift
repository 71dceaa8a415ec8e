/// The rules that extend, confirm and fulfil an existing reservation.
extension LedgerRules {
    static func extend<State: LedgerRows>(
        _ command: Extend,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let id = command.reservation
        guard let held = try current(id, &state, &changes) else {
            return .refused(.reservationNotFound(id))
        }
        switch held.state {
        case .held: break
        case .expired: return .refused(.reservationExpired(id))
        case .requested, .confirmed, .fulfilled, .released:
            return .refused(.reservationClosed(id, held.state))
        }
        let expireTime = state.header.logTime.advanced(by: command.ttl)
        guard expireTime <= held.maxExpireTime else {
            return .refused(.maxTTLReached(id, latest: held.maxExpireTime))
        }
        var extended = held
        extended.expireTime = expireTime
        extended.version += 1
        state.setReservation(extended, previous: held)
        return .reservation(extended)
    }

    static func confirm<State: LedgerRows>(
        _ command: Confirm,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let id = command.reservation
        guard let previous = try current(id, &state, &changes) else {
            return .refused(.reservationNotFound(id))
        }
        switch previous.state {
        case .held: break
        case .expired:
            if let refusal = try retake(previous, &state, &pending) { return .refused(refusal) }
        case .requested, .confirmed, .fulfilled, .released:
            return .refused(.reservationClosed(id, previous.state))
        }
        var confirmed = previous
        confirmed.state = .confirmed
        confirmed.orderReference = command.order
        confirmed.recipient = command.recipient
        if let number = command.order {
            if try isTaken(number, origin, &state) { return .refused(.orderNumberTaken(number)) }
        } else if command.recipient != nil {
            confirmed.orderReference = try freeOrderNumber(origin, &state)
        }
        if origin.featureVersion >= .thirdRelease,
            let refusal = try agreeOnPrices(of: &confirmed, for: command, origin, &state)
        {
            return .refused(refusal)
        }
        if let refusal = refusal(ofTotalOf: confirmed, origin) { return .refused(refusal) }
        if let refusal = try refusal(ofPickUp: confirmed, origin, &state) {
            return .refused(refusal)
        }
        if confirmed.isRouted, let refusal = try request(&confirmed, origin, &state, &pending) {
            return .refused(refusal)
        }
        return try finish(confirmed, previous: previous, origin, &state, &changes)
    }

    /// Refuses a visitor's pick-up unless all of it is at one store.
    private static func refusal<State: LedgerRows>(
        ofPickUp order: Reservation,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        guard origin.featureVersion >= .fourthRelease, order.isPickUp,
            origin.actor.isVisitor || order.isRouted
        else { return nil }
        if order.locations.count == 1, let key = try state.locationKey(order.locations[0]),
            try state.location(key)?.kind == .store
        {
            return nil
        }
        return .malformed(
            "recipient.address",
            "is required unless the whole cart is held at one store, where the customer can pick it up"
        )
    }

    /// Reserves all lines of an expired hold again when it is confirmed late.
    ///
    /// If any line is unavailable, the result is always `reservationExpired`.
    private static func retake<State: LedgerRows>(
        _ expired: Reservation,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Refusal? {
        let holds = try state.openHolds(of: expired.owner)
        guard holds < LedgerLimits.openHoldsPerOwnerMax else {
            return .holdQuotaExceeded(expired.owner, limit: LedgerLimits.openHoldsPerOwnerMax)
        }
        var lines: [MergedLine] = []
        for line in expired.lines where line.open > 0 {
            let open = MergedLine(
                sku: line.sku,
                location: line.location,
                key: try levelKey(line, &state),
                quantity: line.open
            )
            guard try unusable(open, to: .promise, &state) == nil
            else { return .reservationExpired(expired.id) }
            lines.append(open)
        }
        let refusal = try take(lines, for: expired.owner, &state, &pending)
        return refusal == nil ? nil : .reservationExpired(expired.id)
    }

    /// Hands over units; `receipt` is the payment that a till took for them, with its price for each line.
    static func fulfill<State: LedgerRows>(
        _ command: Fulfill,
        receipt: SaleReceipt? = nil,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        var allowances: [Quantity?] = []
        if state.hasMeasuredItems, let order = try current(command.reservation, &state, &changes) {
            allowances = try Self.allowances(of: order, origin, &state)
        }
        // The goods of a fact have left the store, however much they weighed.
        let extras = allowances.map {
            $0.map { pending.isFact ? LedgerLimits.quantityMax : $0 } ?? 0
        }
        let handOver: (previous: Reservation, order: Reservation, quantities: [Quantity])
        switch try openLines(command.lines, of: command.reservation, plus: extras, &state, &changes)
        {
        case .refused(let refusal):
            guard pending.isFact, origin.featureVersion >= .fourthRelease,
                let order = try state.reservation(command.reservation),
                let restored = try restoring(command.lines, to: order, origin, &state)
            else { return .refused(refusal) }
            // The order must show the goods that its customer has, and the money; the conflict tells staff.
            pending.mismatch = refusal.reason
            if let refusal = try rebook(restored, since: order, &state, &pending) {
                return .refused(refusal)
            }
            let quantities = LineSums(command.lines, known: restored.lineNames).quantities
            allowances = try Self.allowances(of: restored, origin, &state)
            handOver = (order, restored, quantities)
        case .taken(let previous, let quantities):
            // Staff hand over only what the customer was promised, and a request has no promise of these lines.
            guard previous.state != .requested, previous.state != .held || !previous.isRouted
            else { return .refused(.reservationNotConfirmed(previous.id)) }
            guard command.releasesRest || quantities.contains(where: { $0 > 0 }) else {
                let waiting = previous.lines.filter { $0.waiting > 0 }.map {
                    Shortage(
                        sku: $0.sku,
                        location: $0.location,
                        requested: $0.waiting,
                        available: 0
                    )
                }
                return .refused(.exceedsOpenQuantity(waiting))
            }
            handOver = (previous, previous, quantities)
        }
        let (previous, quantities) = (handOver.previous, handOver.quantities)
        var order = handOver.order
        if !allowances.isEmpty,
            let refusal = try grow(
                &order,
                toCover: quantities,
                within: allowances,
                &state,
                &pending
            )
        {
            return .refused(refusal)
        }
        if let refusal = try settle(&order, quantities, as: .handedOver, &state, &pending) {
            return .refused(refusal)
        }
        try recordCosts(in: &order, since: handOver.order, &state)
        if let receipt, let payment = receipt.payment {
            let decimals = decimals(of: order, state)
            order.adopt(
                receipt.prices,
                for: command.lines,
                decimals: decimals,
                origin.featureVersion
            )
            if origin.featureVersion >= .fourthRelease {
                if order.record(payment, for: command.lines) { pending.mismatch = .alreadyPaid }
            } else {
                if order.isPaid { pending.mismatch = .alreadyPaid }
                order.recordByThirdRelease(payment, for: command.lines)
            }
        }
        // A line that is short by no more than its allowance is complete.
        let remainders = allowances.indices.map { index in
            let open = order.lines[index].open
            return quantities[index] > 0 && open <= allowances[index] ?? 0 ? open : 0
        }
        if let refusal = try settle(&order, remainders, as: .givenBack, &state, &pending) {
            return .refused(refusal)
        }
        if command.releasesRest || order.wait != nil {
            let before = order
            let store = pending.cause?.location
            let rest = order.lines.filter { store ?? $0.location == $0.location }
            if command.releasesRest { order.cancel(rest.map { $0.units($0.outstanding) }) }
            order.trimWait(at: state.header.logTime)
            if let refusal = try rebook(order, since: before, &state, &pending) {
                return .refused(refusal)
            }
        }
        return try finish(order, previous: previous, origin, &state, &changes)
    }

    /// Returns an order with the units open again that were cancelled or moved, and that a till has handed over anyway.
    ///
    /// It returns nil unless the order then has all of these units, or weights within their tolerance.
    private static func restoring<State: LedgerRows>(
        _ handed: [StockLine],
        to order: Reservation,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Reservation? {
        guard order.terms != nil, order.state != .held, order.state != .expired,
            order.state != .requested
        else { return nil }
        var restored = order
        for line in handed { restored.moveBack(line) }
        let sums = LineSums(handed, known: restored.lineNames)
        for (index, line) in restored.lines.enumerated() {
            let lacking = max(0, sums.quantities[index] - line.open)
            restored.lines[index].released -= min(lacking, line.released)
        }
        let allowances = try allowances(of: restored, origin, &state)
        let limits = zip(restored.lines, allowances).map { $0.open + ($1 ?? 0) }
        guard restored != order, sums.excesses(over: limits).isEmpty else { return nil }
        restored.terms?.isExpired = false
        if [.cancelled, .moved].contains(restored.routing?.lastStep) { restored.note(.unchanged) }
        return restored
    }

    /// The two ways in which a reservation's open units are closed: fulfilled or released.
    private enum Settlement {
        case handedOver
        case givenBack
    }

    private static func settle<State: LedgerRows>(
        _ order: inout Reservation,
        _ quantities: [Quantity],
        as settlement: Settlement,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Refusal? {
        for (index, quantity) in quantities.enumerated() where quantity > 0 {
            let line = order.lines[index]
            let slot = try pending.slot(of: levelKey(line, &state), &state)
            var done = pending.add(-quantity, to: order.owner.bucket, slot)
            switch settlement {
            case .handedOver:
                done = done && pending.add(-quantity, to: .onHand, slot)
                order.lines[index].fulfilled += quantity
            case .givenBack:
                order.lines[index].released += quantity
            }
            guard done else { return .quantityOverflow(line.sku, line.location) }
        }
        return nil
    }
}
