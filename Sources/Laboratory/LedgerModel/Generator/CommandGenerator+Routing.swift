import Ledger

/// Generates requests, moves, reports of missing goods, and the stores' answers to the orders that wait for them.
extension CommandGenerator {
    /// Returns the reservations that have not ended and that match, oldest first.
    func unfinished(where isWanted: (Reservation) -> Bool) -> [ReservationID] {
        ledger.openReservations.filter { ledger.reservations[$0].map(isWanted) == true }
    }

    /// Picks a reservation, which is usually a matching order, and often one that has been routed before.
    mutating func order(where isWanted: (Reservation) -> Bool = { _ in true }) -> ReservationID {
        let orders = unfinished { $0.state != .held && isWanted($0) }
        let routed = orders.filter { ledger.reservations[$0]?.routing != nil }
        return recent(
            routed.isEmpty || rarely(2) ? orders : routed,
            or: [reservation(in: .confirmed)]
        )
    }

    /// Returns a hold that may request, and that needs allotted units, usually of offline stores; nil if there are none.
    mutating func holdOfAllottedUnits() -> Reserve? {
        var allotted = ledger.allotments.filter { $0.value.open > 0 }.keys.sorted()
        if !rarely(4) { allotted = allotted.filter { !ledger.isConnected($0.location) } }
        let lines = chance.shuffled(allotted).prefix(chance.pick([1, 1, 2, 3])).map { pair in
            pair.line(max(0, ledger.booked[pair]?.free ?? 0) + chance.pick([1, 1, 2]))
        }
        guard !lines.isEmpty else { return nil }
        let isPlaced = rarely(4)
        return Reserve(
            reservation: name("hold"),
            owner: chance.pick(Self.owners),
            lines: isPlaced ? [] : lines,
            ttl: rarely(4) ? lifetime() : LedgerLimits.ttlMax,
            unplaced: isPlaced ? lines.totals : [],
            placement: .split,
            mayRequest: true
        )
    }

    /// Asks for much of a shelf, as agents do by default, or for a few units.
    mutating func allotmentLines() -> [ItemLine] {
        rarely(3)
            ? items() : chance.shuffled(skus).prefix(3).map { ItemLine(sku: $0, quantity: 30) }
    }

    mutating func move() -> MoveOrder {
        let id = order()
        let byCustomer = rarely(5)
        var move = MoveOrder(reservation: id, destination: place(), byCustomer: byCustomer)
        guard !byCustomer || rarely(10) else { return move }
        if rarely(3) { move.lines = parts(of: id) }
        (move.bringsGoods, move.force) = (rarely(3), rarely(6))
        return move
    }

    mutating func missingGoods(at store: LocationID? = nil) -> ReportMissing {
        let id = order { order in order.openLines.contains { store ?? $0.location == $0.location } }
        return ReportMissing(
            reservation: id,
            lines: parts(of: id).filter { store ?? $0.location == $0.location }
        )
    }

    /// Usually names the orders that wait for the store, and first gives back the allotments that they request.
    mutating func addReview(to submission: inout SubmitFacts) {
        let store = submission.location
        let waiting = unfinished { $0.wait?.stores.contains(store) == true }
        guard !waiting.isEmpty, !rarely(3) else { return }
        submission.reviewedOrders = chance.shuffled(waiting.prefix(8) + [order()])
        let lag = min(ledger.position.rawValue, chance.pick([0, 0, 30]))
        submission.reviewedThrough = Position(ledger.position.rawValue - lag)
        let asked = waiting.flatMap { ledger.reservations[$0]?.askedLines ?? [] }
        var fact = Fact(
            command: .returnAllotment(ReturnAllotment(lines: asked.totals.at(store)))
        )
        fact.rightsEpoch = submission.epoch
        guard !rarely(3), fact.violations(at: store).isEmpty else { return }
        submission.facts.append(
            SubmittedFact(hash: hash(), claimedTime: ledger.time, content: .known(fact))
        )
    }
}
