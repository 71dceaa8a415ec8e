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
            guard found.state == .held || !found.isOpen else {
                return .refused(.reservationClosed(id, found.state))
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
        var reservation = held(command, now: state.header.logTime)
        if let refusal = try take(
            resolved.named,
            into: &reservation,
            command,
            origin,
            &state,
            &pending
        ) {
            return .refused(refusal)
        }
        if !resolved.unplaced.isEmpty {
            let places =
                command.placement == .split && origin.featureVersion >= .fourthRelease
                ? try route(resolved.unplaced, routeOptions(command, origin), &state, &pending)
                : try place(resolved.unplaced, command.placement, &state, &pending)
            switch places {
            case .refused(let refusal): return .refused(refusal)
            case .merged(let placed):
                // Routing counts on recalls, and a refusal here is what starts them.
                var online = command
                online.online = true
                if let refusal = try take(
                    placed,
                    into: &reservation,
                    online,
                    origin,
                    &state,
                    &pending
                ) {
                    return .refused(refusal)
                }
            }
        }
        if let replaced {
            state.setReservation(replaced.releasedWhole(), previous: replaced)
            if origin.movesUnchangedLines { pending.countAllAsChanged() }
        }
        for line in reservation.lines where line.waiting == line.requested {
            try state.changeLevelOrders(try levelKey(line, &state)) { $0.wasAwaited = true }
        }
        state.setReservation(reservation, previous: nil)
        return .reservation(reservation)
    }

    private static func routeOptions(_ command: Reserve, _ origin: CommandOrigin) -> RouteOptions {
        RouteOptions(
            sources: [.stock, .backorders] + (command.mayRequest ? [.requests] : []),
            used: command.lines.map { $0.location },
            recalls: origin.recalls
        )
    }

    /// Adds lines to a new hold, or returns the refusal if any of them can be neither reserved nor requested.
    private static func take<State: LedgerRows>(
        _ lines: [MergedLine],
        into hold: inout Reservation,
        _ command: Reserve,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Refusal? {
        let (waiting, refusal) =
            command.mayRequest
            ? try takeOrRequest(lines, for: hold.owner, origin, &state, &pending)
            : ([], try take(lines, for: hold.owner, online: command.online, &state, &pending))
        if let refusal { return refusal }
        let earlier = hold.lines.count
        hold.lines.reserveCapacity(earlier + lines.count)
        for (index, line) in lines.enumerated() {
            var added = ReservationLine(
                sku: line.sku,
                location: line.location,
                requested: line.quantity
            )
            if command.mayRequest { added.waiting = waiting[index] }
            if earlier > 0, let same = hold.index(of: line.sku, at: line.location) {
                hold.lines[same].requested += added.requested
                hold.lines[same].waiting += added.waiting
            } else {
                hold.lines.append(added)
            }
        }
        return nil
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

    private static func held(_ command: Reserve, now: LogTime) -> Reservation {
        Reservation(
            id: command.reservation,
            owner: command.owner,
            state: .held,
            lines: [],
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
            released.lines[index].released += released.lines[index].outstanding
            released.lines[index].waiting = 0
        }
        released.version += 1
        released.closeIfDone()
        return released
    }

    /// Closes the reservation if no units are outstanding: as FULFILLED if any unit was fulfilled, and otherwise as RELEASED.
    mutating func closeIfDone() {
        guard lines.allSatisfy({ $0.outstanding == 0 }) else { return }
        state = lines.contains { $0.fulfilled > 0 } ? .fulfilled : .released
    }
}
