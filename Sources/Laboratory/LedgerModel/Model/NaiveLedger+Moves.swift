import Ledger

/// The model's rules for moving an order, and for goods that staff can't find.
extension NaiveLedger {
    mutating func move(_ command: MoveOrder) throws(Refused) -> Outcome {
        let before = try openReservation(command.reservation)
        let (destination, withGoods) = (command.destination, command.bringsGoods)
        // Units that are at the destination need a move only if they aren't reserved, and only reserved ones travel.
        let units = try outstanding(command.lines, of: before).map { line in
            let (open, waiting) = (before[line.pair].open, before[line.pair].waiting)
            let isThere = line.location == destination
            let limit = withGoods ? (isThere ? 0 : open) : (isThere ? waiting : line.quantity)
            return line.pair.line(min(line.quantity, limit))
        }.filter { $0.quantity > 0 }
        try requireAllowed(command, moving: units, of: before)
        let holders = command.force ? [] : holders(of: units, in: before, withGoods: withGoods)
        let isWhole = command.lines.isEmpty && !withGoods
        try require(
            before.wait == nil
                || before.wait?.kind != .cancellation && (holders.isEmpty || isWhole),
            else: .orderWaiting(before.id)
        )
        let forgetsArrival = before.wait?.bringsGoods == true && !withGoods && !units.isEmpty
        try require(!forgetsArrival, else: .orderWaiting(before.id))
        var order = before
        if holders.isEmpty {
            if command.lines.isEmpty, order.wait?.kind == .move { order.routing?.wait = nil }
            carry(units, of: &order, to: destination, withGoods: withGoods)
        } else {
            var wait = OrderWait(kind: .move, stores: holders, since: position)
            (wait.lines, wait.destination, wait.bringsGoods) = (units, destination, withGoods)
            if !withGoods { wait.backing = units.totals.at(destination) }
            order.take(step: .waiting)
            order.routing?.wait = wait
        }
        let unmoved = self
        let outcome = finish(order)
        guard !withGoods, let after = reservations[order.id]?.linesWithBacking else {
            return outcome
        }
        let had = before.linesWithBacking
        let gained = (had + after).map(\.pair).distinct
            .map { $0.line(after.quantity(at: $0) - had.quantity(at: $0)) }.filter {
                $0.quantity > 0
            }
        try require(gained.map(\.pair), to: .add)
        if command.byCustomer { try unmoved.requireOnline(gained) }
        try unmoved.requireStock(sums(gained), allowingBackorders: true)
        return outcome
    }

    /// Checks everything about a move but the order's wait and the destination's stock.
    private func requireAllowed(
        _ command: MoveOrder,
        moving units: [StockLine],
        of order: Reservation
    ) throws(Refused) {
        let id = command.destination
        let isOrder = order.state == .confirmed || order.state == .requested && !command.bringsGoods
        try require(isOrder, else: .reservationNotConfirmed(order.id))
        let destination = try require(locations[id], else: .locationNotFound(id))
        try require(destination.state == .active, else: .locationClosed(id))
        let mayAsk = !command.byCustomer || order.state == .requested || isAtRisk(order)
        let takesBack = command.lines.isEmpty && order.wait?.kind == .move
        try require(mayAsk && (takesBack || !units.isEmpty), else: .anyMalformed)
        try require(order.hasOnePrice(for: units, at: id), else: .anyMalformed)
        // Staff bring the goods of a pick-up that is served from its backing together in any steps they like.
        if order.isCollected, order.routing?.pickUp == nil || command.byCustomer {
            let isWhole = order.outstandingLines.allSatisfy {
                $0.location == id || units.contains($0)
            }
            try require(isWhole && destination.kind == .store, else: .anyMalformed)
        }
        guard command.bringsGoods else { return }
        try require(
            sums(units),
            atMost: { max(0, onHand($0) - unavailable($0)) },
            else: Refusal.insufficientStock
        )
    }

    /// Moves units of an order, and their stock and value too if the goods have travelled.
    mutating func carry(
        _ units: [StockLine],
        of order: inout Reservation,
        to destination: LocationID,
        withGoods: Bool
    ) {
        order.take(step: units.isEmpty ? .unchanged : .moved)
        for line in units { order.shift(line, to: destination, withGoods: withGoods) }
        let hasMoved = units.contains { $0.location != destination }
        if hasMoved, order.senders == [destination], locations[destination]?.kind == .store {
            order.routing?.pickUp = nil
            order.routing?.promisedBy = nil
        }
        for arrival in units.totals.at(destination) where withGoods {
            var lot = CostedUnits()
            for line in units where line.sku == arrival.sku {
                lot.put(remove(line.quantity, at: line.pair, as: .transfer))
            }
            add(arrival.quantity, at: arrival.pair, costed: lot, as: .transfer)
        }
    }

    // MARK: - Goods that are not found

    mutating func report(_ command: ReportMissing) throws(Refused) -> Outcome {
        // A till's report takes its shelf off sale, whatever has become of the order.
        if booking == nil {
            let order = try openReservation(command.reservation)
            let sums = sums(command.lines, inOrderOf: order.lines.map(\.pair))
            try require(sums, atMost: order.openLines.quantity, else: Refusal.exceedsOpenQuantity)
            try require(order.state == .confirmed, else: .reservationNotConfirmed(order.id))
        }
        var outcome = Outcome.done
        if var order = reservations[command.reservation], order.state == .confirmed {
            let lost = order.openLines.filter { command.lines.quantity(at: $0.pair) > 0 }
            for line in lost {
                order[line.pair].waiting += min(
                    line.quantity,
                    command.lines.quantity(at: line.pair)
                )
            }
            if !lost.isEmpty {
                moveOn(&order, from: command.lines.map(\.location))
                outcome = finish(order)
            }
        }
        for (pair, _) in sums(command.lines) {
            let unpromised = max(0, level(pair).free + allotment(pair).open)
            addUnavailable(unpromised, at: pair)
            missing[pair, default: 0] += unpromised
        }
        return outcome
    }

    /// Notes that locations lack an order's waiting units, and moves those of a delivery if others have them all.
    func moveOn(_ order: inout Reservation, from locations: [LocationID]) {
        let tried = ((order.routing?.notFoundAt ?? []) + locations).distinct
        order.take(step: .notFound)
        order.routing?.notFoundAt = tried
        guard order.wait == nil || order.wait?.kind == .request else { return }
        order.routing?.wait?.stores.removeAll(where: locations.contains)
        guard order.recipient?.isDelivery == true, order.routing?.automaticMoves ?? 0 < 3 else {
            return
        }
        let lost = order.lostLines
        let shelves = find(lost, of: order) { pair in
            let supply = supply(at: pair, recalling: false)
            return supply.stock + supply.requests
        }
        guard var found = shelves else { return }
        var free = found.map { $0.pair.line(supply(at: $0.pair, recalling: false).stock) }
        var asked = order.wait?.stores ?? []
        for line in lost {
            for part in found.draw(line.quantity, of: line.sku) {
                order.shift(line.pair.line(part.quantity), to: part.location)
                let allotted = part.quantity - max(0, free.quantity(at: part.pair))
                free.append(part.pair.line(-part.quantity))
                guard allotted > 0 else { continue }
                order[part.pair].waiting += allotted
                asked.append(part.location)
            }
        }
        order.take(step: .moved)
        order.routing?.automaticMoves += 1
        order.routing?.wait = asked.isEmpty ? nil : newRequest(to: asked)
    }

    /// Whether a confirmed order has units that were not found, or a shortage that newer promises don't cover.
    func isAtRisk(_ order: Reservation) -> Bool {
        !order.lostLines.isEmpty
            || order.linesWithBacking.map(\.pair).contains { pair in
                let named = conflicts[.oversold(key(pair))]?.promises ?? []
                let newer = named.prefix { $0 != order.id }.reduce(0) {
                    $0 + reserved(by: $1, at: pair)
                }
                return level(pair).overpromised - allotment(pair).open > newer
            }
    }

    func reserved(by id: ReservationID, at pair: Pair) -> Quantity {
        guard openReservations.contains(id) else { return 0 }
        return reservations[id]?.linesWithBacking.quantity(at: pair) ?? 0
    }
}
