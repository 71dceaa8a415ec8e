/// The rule that creates a hold.
extension LedgerRules {
    /// Reserves all lines or none; the units of a replaced hold are released first, so the new hold can use them.
    static func reserve<State: LedgerRows>(
        _ command: Reserve,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard try state.reservation(command.reservation) == nil else {
            return .refused(.reservationExists(command.reservation))
        }
        var replaced: Reservation?
        if let id = command.replaces {
            // Another owner's hold is reported as not found, exactly like one that doesn't exist.
            guard let found = try current(id, &state, &changes), found.owner == command.owner
            else { return .refused(.reservationNotFound(id)) }
            // Only a hold can be replaced, because a confirmed order is already promised to the customer.
            guard found.state != .confirmed else {
                return .refused(.reservationClosed(id, .confirmed))
            }
            if found.state == .held { replaced = found }
        }
        let resolved: ReserveLines
        switch try resolve(command, &state) {
        case .failure(let refusal): return .refused(refusal)
        case .success(let found): resolved = found
        }
        let open = try state.openHolds(of: command.owner) - (replaced == nil ? 0 : 1)
        guard open < LedgerLimits.openHoldsPerOwnerMax else {
            return .refused(
                .holdQuotaExceeded(command.owner, limit: LedgerLimits.openHoldsPerOwnerMax)
            )
        }
        if let replaced { try giveBack(replaced, &state, &pending) }
        var lines = resolved.named
        if let refusal = try take(
            lines,
            for: command.owner,
            online: command.online,
            &state,
            &pending
        ) {
            return .refused(refusal)
        }
        if !resolved.unplaced.isEmpty {
            let places = try place(resolved.unplaced, command.placement, &state, &pending)
            switch places {
            case .refused(let refusal): return .refused(refusal)
            case .merged(let placed):
                if let refusal = try add(placed, for: command.owner, &state, &pending) {
                    return .refused(refusal)
                }
                lines.merge(placed)
            }
        }
        if let replaced {
            state.setReservation(replaced.releasedWhole(), previous: replaced)
            if origin.movesUnchangedLines { pending.countAllAsChanged() }
        }
        let reservation = held(command, lines, now: state.header.logTime)
        state.setReservation(reservation, previous: nil)
        return .reservation(reservation)
    }

    /// Reserves all lines for the owner, or returns the refusal if any line lacks stock.
    static func take<State: LedgerRows>(
        _ lines: [MergedLine],
        for owner: Owner,
        online: Bool = false,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Refusal? {
        let shortages = try shortages(lines, online: online, &state, &pending)
        guard shortages.isEmpty else { return .insufficientStock(shortages) }
        return try add(lines, for: owner, &state, &pending)
    }

    /// Reserves lines whose availability has already been checked.
    static func add<State: LedgerRows>(
        _ lines: [MergedLine],
        for owner: Owner,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Refusal? {
        for line in lines {
            let slot = try pending.slot(of: line.key, &state)
            guard pending.add(line.quantity, to: owner.bucket, slot) else {
                return .quantityOverflow(line.sku, line.location)
            }
        }
        return nil
    }

    private static func held(
        _ command: Reserve,
        _ lines: [MergedLine],
        now: LogTime
    ) -> Reservation {
        Reservation(
            id: command.reservation,
            owner: command.owner,
            state: .held,
            lines: lines.map {
                ReservationLine(sku: $0.sku, location: $0.location, requested: $0.quantity)
            },
            expireTime: now.advanced(by: command.ttl),
            maxExpireTime: now.advanced(by: LedgerLimits.lifetimeMax),
            orderReference: nil,
            version: 1
        )
    }
}

extension Reservation {
    /// Returns the reservation with all open units released; it is FULFILLED if any unit was, and otherwise RELEASED.
    func releasedWhole() -> Reservation {
        var released = self
        for index in released.lines.indices {
            released.lines[index].released += released.lines[index].open
        }
        released.version += 1
        released.closeIfDone()
        return released
    }

    /// Closes the reservation if no units are open: as FULFILLED if any unit was fulfilled, and otherwise as RELEASED.
    mutating func closeIfDone() {
        guard lines.allSatisfy({ $0.open == 0 }) else { return }
        state = lines.contains { $0.fulfilled > 0 } ? .fulfilled : .released
    }
}
