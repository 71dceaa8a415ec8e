/// The rules that expire holds, which run while entries are applied rather than in a background task.
extension LedgerRules {
    /// Expires overdue holds, oldest first, up to the entry's batch size; `previous` is the previous entry's time.
    static func expireDue<State: LedgerState>(
        with entry: LedgerEntry,
        after previous: LogTime,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) {
        let now = state.header.logTime
        guard let earliest = state.earliestExpiry, earliest <= now else { return }
        var left = ExpiryBatchSize(
            isPaced: entry.featureVersion >= .pacedExpiry,
            isTick: entry.content == .tick,
            isBehind: earliest <= previous
        )
        while left.holds > 0, left.lines > 0, let due = try state.nextExpired(at: now),
            left.takesLongHolds || !due.isLongHold
        {
            _ = try expire(due, &state, &changes)
            left.holds -= 1
            left.lines -= due.lines.count
        }
    }

    /// Reads a reservation for a command, and first expires it if it is an overdue hold.
    ///
    /// An overdue hold can still be open because each entry expires only a limited number of holds.
    static func current<State: LedgerRows>(
        _ id: ReservationID,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Reservation? {
        guard let reservation = try state.reservation(id) else { return nil }
        guard reservation.state == .held, reservation.expireTime <= state.header.logTime
        else { return reservation }
        return try expire(reservation, &state, &changes)
    }

    package static func expire<State: LedgerRows>(
        _ held: Reservation,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Reservation {
        var pending = PendingLevels()
        try giveBack(held, &state, &pending)
        try pending.write(to: &state, &changes)
        changes.tally.countExpiry()
        var expired = held
        expired.state = .expired
        expired.version += 1
        state.setReservation(expired, previous: held)
        try append(
            kind: .expire,
            cause: .expiry(expired),
            movements: pending.changedMovements,
            &state
        )
        return expired
    }

    /// Subtracts the reservation's open units from the `reserved` or `allotted` bucket of their levels.
    static func giveBack<State: LedgerRows>(
        _ reservation: Reservation,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) {
        for line in reservation.lines where line.open > 0 {
            let slot = try pending.slot(of: levelKey(line, &state), &state)
            let done = pending.add(-line.open, to: reservation.owner.bucket, slot)
            precondition(done, "a reservation's open units must be counted in its owner's bucket")
        }
    }
}

extension Owner {
    /// The bucket that counts this owner's reservations: `allotted` for a store, and `reserved` for anybody else.
    var bucket: PendingLevels.Bucket { kind == .store ? .allotted : .reserved }
}
