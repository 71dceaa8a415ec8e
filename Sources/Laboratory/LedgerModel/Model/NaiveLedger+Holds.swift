import Ledger

/// The model's rules for taking, extending and expiring holds.
extension NaiveLedger {
    mutating func reserve(_ command: Reserve) throws(Refused) -> Outcome {
        let id = command.reservation
        try require(reservations[id] == nil, else: .reservationExists(id))
        var kept: [Pair]?
        if let replaced = command.replaces {
            let own = reservations[replaced].flatMap { $0.owner == command.owner ? $0 : nil }
            let old = try require(own, else: .reservationNotFound(replaced))
            let isOrder = old.state == .confirmed || old.state == .requested
            try require(!isOrder, else: .reservationClosed(replaced, old.state))
            if old.state == .held {
                kept = old.openLines.map(\.pair)
                releaseWhole(old)
                // Its release has no journal row, so it retires by the time at which it was taken.
                lastChanges[.reservation(replaced)] = old.maxExpireTime.earlier(by: Self.week)
            }
        }
        try require(command.lines.map(\.pair), to: .add)
        for line in command.unplaced {
            let item = try require(items[line.sku], else: .itemNotFound(line.sku))
            try require(item.state == .active, else: .itemArchived(line.sku))
        }
        var hold = newReservation(id, of: command.owner, [], until: time.advanced(by: command.ttl))
        if !command.online, !command.mayRequest {
            try requireStock(sums(command.lines), allowingBackorders: true)
        } else {
            try requireOnline(command.lines, mayRequest: command.mayRequest)
        }
        hold.add(command.lines, waiting: command.mayRequest ? unpromisable(command.lines) : [])
        let rest = assuming(hold)
        let placed = try rest.place(command)
        try rest.requireOnline(placed, mayRequest: command.mayRequest)
        hold.add(placed, waiting: rest.unpromisable(placed))
        awaited.formUnion(hold.lines.filter { $0.waiting == $0.requested }.map(\.pair))
        soldCosts[.reservation(id)] = nil
        let outcome = change(hold)
        finishChange(touching: kept.map { ($0 + hold.lines.map(\.pair)).distinct } ?? [])
        return outcome
    }

    /// Returns the model as it would be with this version of a reservation.
    func assuming(_ reservation: Reservation) -> NaiveLedger {
        var copy = self
        copy.store(reservation)
        return copy
    }

    func newReservation(
        _ id: ReservationID,
        of owner: Owner,
        _ lines: [StockLine],
        until end: LogTime
    ) -> Reservation {
        Reservation(
            id: id,
            owner: owner,
            state: .held,
            lines: sums(lines).map {
                ReservationLine(sku: $0.pair.sku, location: $0.pair.location, requested: $0.units)
            },
            expireTime: end,
            maxExpireTime: time.advanced(by: Self.week),
            orderReference: nil,
            version: 0
        )
    }

    /// The longest life of a hold.
    static let week = Milliseconds(7 * 86_400_000)

    mutating func extend(_ command: Extend) throws(Refused) -> Outcome {
        var hold = try openReservation(command.reservation)
        try require(hold.state == .held, else: .reservationClosed(hold.id, hold.state))
        hold.expireTime = time.advanced(by: command.ttl)
        try require(
            hold.expireTime <= hold.maxExpireTime,
            else: .maxTTLReached(hold.id, latest: hold.maxExpireTime)
        )
        return change(hold)
    }

    mutating func releaseWhole(_ reservation: Reservation) {
        var reservation = reservation
        reservation.strike(reservation.outstandingLines)
        change(reservation)
    }

    func openReservation(_ id: ReservationID) throws(Refused) -> Reservation {
        let reservation = try require(reservations[id], else: .reservationNotFound(id))
        try require(reservation.state != .expired, else: .reservationExpired(id))
        try require(openReservations.contains(id), else: .reservationClosed(id, reservation.state))
        return reservation
    }

    /// Stores the next version of a reservation, which closes once it has no outstanding units.
    @discardableResult
    mutating func change(_ reservation: Reservation) -> Outcome {
        var reservation = reservation.closedIfDone
        reservation.version += 1
        reservation.unsettled = reservation.expectedUnsettled
        if let previous = reservations[reservation.id] {
            noteRouting(of: reservation, since: previous)
            adjustments += reservation.adjustments.dropFirst(previous.adjustments.count).map(\.kind)
        }
        store(reservation)
        return .reservation(reservation)
    }

    mutating func store(_ reservation: Reservation) {
        let id = reservation.id
        reservations[id] = reservation
        lastChanges[.reservation(id)] = time
        if ![.held, .requested, .confirmed].contains(reservation.state) {
            openReservations.removeAll { $0 == id }
        } else if !openReservations.contains(id) {
            let open = Set(openReservations + [id])
            openReservations = reservations.keys.filter(open.contains)
        }
    }

    // MARK: - Expiry

    /// Ends as many due holds as one entry may, oldest first.
    mutating func expireDueHolds(isTick: Bool, after previous: LogTime) {
        let due = openReservations.compactMap { reservations[$0] }
            .filter { $0.state == .held && $0.expireTime <= time }
            .sorted { $0.expireTime < $1.expireTime }
        let isBehind = !isTick && due.contains { $0.expireTime <= previous }
        var lines = isTick ? 256 : 64
        for hold in due.prefix(isTick ? 64 : isBehind ? 1 : 16) {
            guard lines > 0, !isBehind || hold.lines.count <= 64 else { return }
            lines -= hold.lines.count
            expireIfDue(hold.id)
        }
    }

    mutating func expireIfDue(_ id: ReservationID) {
        guard var hold = reservations[id], hold.state == .held, hold.expireTime <= time
        else { return }
        hold.state = .expired
        change(hold)
        finishChange()
    }
}
