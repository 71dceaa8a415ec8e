import Ledger

/// The model's rules for taking, extending, releasing and expiring holds.
extension NaiveLedger {
    mutating func reserve(_ command: Reserve) throws(Refused) -> Outcome {
        let id = command.reservation
        try require(reservations[id] == nil, else: .reservationExists(id))
        var kept: [Pair] = []
        if let replaced = command.replaces {
            let own = reservations[replaced].flatMap { $0.owner == command.owner ? $0 : nil }
            let old = try require(own, else: .reservationNotFound(replaced))
            try require(old.state != .confirmed, else: .reservationClosed(replaced, .confirmed))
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
        if command.online {
            try require(
                sums(command.lines),
                atMost: { sellsOnline($0) ? level($0).free - level($0).safetyStock : 0 },
                plus: { sellsOnline($0) ? level($0).backorderLimit : 0 },
                else: Refusal.insufficientStock
            )
        } else {
            try requireStock(sums(command.lines), allowingBackorders: true)
        }
        let lines = command.lines + (try place(command))
        soldCosts[.reservation(id)] = nil
        let outcome = change(
            newReservation(id, of: command.owner, lines, until: time.advanced(by: command.ttl))
        )
        finishChange(touching: kept)
        return outcome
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

    private func sellsOnline(_ pair: Pair) -> Bool { locations[pair.location]?.sellsOnline == true }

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

    mutating func release(_ command: Release) throws(Refused) -> Outcome {
        var reservation = try openReservation(command.reservation)
        if command.ifOverdue {
            let isLate = reservation.terms?.payBy.map { $0 <= time } ?? false
            let isUntouched =
                reservation.payment == nil && reservation.lines.allSatisfy { $0.fulfilled == 0 }
            let isKnown = reservation.openLines.allSatisfy {
                stores[$0.location]?.agent.link.isConnected ?? true
            }
            try require(isLate && isUntouched && isKnown, else: .notOverdue(reservation.id))
            reservation.terms?.isExpired = true
        }
        let open = reservation.openLines
        let sums = sums(
            command.lines.isEmpty ? open : command.lines,
            inOrderOf: reservation.lines.map(\.pair)
        )
        try require(sums, atMost: open.quantity, else: Refusal.exceedsOpenQuantity)
        for (pair, units) in sums { reservation[pair].released += units }
        return change(settled(reservation))
    }

    mutating func releaseWhole(_ reservation: Reservation) {
        var reservation = reservation
        for line in reservation.openLines { reservation[line.pair].released += line.quantity }
        change(reservation)
    }

    func openReservation(_ id: ReservationID) throws(Refused) -> Reservation {
        let reservation = try require(reservations[id], else: .reservationNotFound(id))
        try require(reservation.state != .expired, else: .reservationExpired(id))
        try require(openReservations.contains(id), else: .reservationClosed(id, reservation.state))
        return reservation
    }

    /// Stores the next version of a reservation, which closes once it has no open units.
    @discardableResult
    mutating func change(_ reservation: Reservation) -> Outcome {
        var reservation = reservation
        reservation.version += 1
        if reservation.openLines.isEmpty {
            reservation.state =
                reservation.lines.contains { $0.fulfilled > 0 } ? .fulfilled : .released
        }
        store(reservation)
        return .reservation(reservation)
    }

    mutating func store(_ reservation: Reservation) {
        let id = reservation.id
        reservations[id] = reservation
        lastChanges[.reservation(id)] = time
        if reservation.state != .held, reservation.state != .confirmed {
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

    // MARK: - Placement

    /// The locations among which the ledger chooses, in the order in which it tries them.
    var onlineLocations: [LocationID] {
        locations.values.filter { $0.state == .active && $0.sellsOnline }
            .sorted { ($0.priority, $0.id) < ($1.priority, $1.id) }.map(\.id)
    }

    /// Chooses the locations of the lines that name none.
    private func place(_ command: Reserve) throws(Refused) -> [StockLine] {
        guard !command.unplaced.isEmpty else { return [] }
        let wanted = sums(command.unplaced.at(LocationID(unchecked: "anywhere"))).map {
            ItemLine(sku: $0.pair.sku, quantity: $0.units)
        }
        func offered(_ pair: Pair, backordering: Bool) -> Quantity {
            let level = level(pair)
            return level.free - level.safetyStock - command.lines.quantity(at: pair)
                + (backordering ? level.backorderLimit : 0)
        }
        func shortage(_ line: ItemLine) -> Shortage {
            let all = onlineLocations.map { offered(Pair(line.sku, $0), backordering: false) }
            return Shortage(
                sku: line.sku,
                location: nil,
                requested: line.quantity,
                available: all.reduce(0) { $0 + max(0, $1) }
            )
        }
        // Stock at any location comes before a backorder at the first one.
        let choices = [false, true].flatMap { backordering in
            onlineLocations.map { (location: $0, backordering: backordering) }
        }
        guard command.placement == .split else {
            let choice = choices.first { choice in
                wanted.at(choice.location).allSatisfy {
                    offered($0.pair, backordering: choice.backordering) >= $0.quantity
                }
            }
            return wanted.at(
                try require(choice?.location, else: .insufficientStock(wanted.map(shortage)))
            )
        }
        var placed: [StockLine] = []
        var shortages: [Shortage] = []
        for line in wanted {
            var parts: [StockLine] = []
            var missing = line.quantity
            for (location, backordering) in choices {
                let pair = Pair(line.sku, location)
                let left = offered(pair, backordering: backordering) - parts.quantity(at: pair)
                let units = max(0, min(missing, left))
                parts.append(StockLine(sku: line.sku, location: location, quantity: units))
                missing -= units
            }
            if missing > 0 { shortages.append(shortage(line)) }
            placed += sums(parts).filter { $0.units > 0 }.map {
                StockLine(sku: line.sku, location: $0.pair.location, quantity: $0.units)
            }
        }
        try require(shortages.isEmpty, else: .insufficientStock(shortages))
        return placed
    }
}

extension Reservation {
    /// The line of a level that the reservation has.
    subscript(pair: NaiveLedger.Pair) -> ReservationLine {
        get { lines[index(of: pair)] }
        set { lines[index(of: pair)] = newValue }
    }

    func index(of pair: NaiveLedger.Pair) -> Int { lines.prefix { $0.pair != pair }.count }

    var openLines: [StockLine] {
        lines.filter { $0.open > 0 }.map {
            StockLine(sku: $0.sku, location: $0.location, quantity: $0.open)
        }
    }
}
