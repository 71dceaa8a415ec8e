import Ledger

/// The model's rules for the changes of an order that wait for stores, and for how a wait ends.
extension NaiveLedger {
    /// Returns the units that a command names, in the order of the reservation's lines, or all if it names none.
    func outstanding(_ lines: [StockLine], of order: Reservation) throws(Refused) -> [StockLine] {
        let all = order.outstandingLines
        let sums = sums(lines.isEmpty ? all : lines, inOrderOf: order.lines.map(\.pair))
        try require(sums, atMost: all.quantity, else: Refusal.exceedsOpenQuantity)
        return sums.map { $0.pair.line($0.units) }
    }

    /// Returns the stores whose tills may be handing over some of these units.
    func holders(
        of units: [StockLine],
        in order: Reservation,
        withGoods: Bool = false
    ) -> [LocationID] {
        guard order.state == .confirmed else { return [] }
        return order.lines.filter { units.quantity(at: $0.pair) > (withGoods ? 0 : $0.waiting) }
            .map(\.location).distinct.filter { stores[$0] != nil }
    }

    mutating func release(_ command: Release) throws(Refused) -> Outcome {
        var order = try openReservation(command.reservation)
        let units = try outstanding(command.lines, of: order)
        if command.ifOverdue {
            try require(isUnpaidTooLong(order) && order.wait == nil, else: .notOverdue(order.id))
        }
        try cancel(units, of: &order, by: command)
        return finish(order)
    }

    /// Cancels units of an order, or lets that wait for their stores.
    func cancel(
        _ units: [StockLine],
        of order: inout Reservation,
        by command: Release
    ) throws(Refused) {
        try require(order.wait?.bringsGoods != true, else: .orderWaiting(order.id))
        let holders = command.force ? [] : holders(of: units, in: order)
        let alwaysWaits = command.waitsForStore || command.ifOverdue || command.reason == .cart
        guard holders.contains(where: { alwaysWaits || !isConnected($0) }) else {
            order.strike(units)
            if command.ifOverdue { order.terms?.isExpired = true }
            if order.routing != nil, order.senders.isEmpty { order.take(step: .cancelled) }
            return
        }
        try require(order.wait == nil || command.lines.isEmpty, else: .orderWaiting(order.id))
        var wait = OrderWait(kind: .cancellation, stores: holders, since: position)
        (wait.lines, wait.ifOverdue) = (units, command.ifOverdue)
        wait.reason = command.reason ?? (command.ifOverdue ? .unpaid : nil)
        order.take(step: .waiting)
        order.routing?.wait = wait
    }

    private func isUnpaidTooLong(_ order: Reservation) -> Bool {
        order.terms?.payBy.map { $0 <= time } == true && order.payment == nil
            && order.lines.allSatisfy { $0.fulfilled == 0 }
    }

    mutating func decide(_ command: DecideOrder) throws(Refused) -> Outcome {
        let id = command.reservation
        let order = try require(reservations[id], else: .reservationNotFound(id))
        let isDue = order.wait?.decideBy.map { $0 <= time } == true
        try require(isDue || !command.ifOverdue, else: .notOverdue(id))
        return stopWaiting(for: try require(order.wait, else: .anyMalformed).stores, of: order)
    }

    /// Decides, oldest first, the orders that a store has seen wait before it reported all its facts.
    mutating func decide(reviewedIn submission: SubmitFacts) {
        let waits = submission.reviewedOrders.distinct
            .compactMap { id in reservations[id]?.wait.map { (id: id, wait: $0) } }
            .filter { $0.wait.since <= submission.reviewedThrough }
            .filter { $0.wait.stores.contains(submission.location) }
        for (id, _) in waits.sorted(by: { ($0.wait.since, $0.id) < ($1.wait.since, $1.id) }) {
            guard let order = reservations[id] else { continue }
            _ = stopWaiting(for: [submission.location], of: order)
            finishChange()
        }
    }

    private mutating func stopWaiting(for stores: [LocationID], of order: Reservation) -> Outcome {
        var order = order
        guard let wait = order.wait, wait.kind != .request else {
            decide(request: &order, at: stores)
            return finish(order)
        }
        order.routing?.wait?.stores.removeAll(where: stores.contains)
        guard order.wait?.stores == [] else { return finish(order) }
        order.routing?.wait = nil
        if let destination = wait.destination {
            carry(wait.lines, of: &order, to: destination, withGoods: wait.bringsGoods)
        } else if wait.ifOverdue, !isUnpaidTooLong(order) {
            order.take(step: .unchanged)
        } else {
            order.take(step: .cancelled)
            order.strike(wait.lines)
            if wait.ifOverdue { order.terms?.isExpired = true }
        }
        return finish(order)
    }

    /// Stores an order after a change of its units.
    mutating func finish(_ order: Reservation) -> Outcome { change(settled(withNeededWait(order))) }

    /// Returns an order with no more of its wait than is still needed.
    func withNeededWait(_ order: Reservation) -> Reservation {
        var order = order
        guard var wait = order.wait else { return order }
        let left = wait.bringsGoods ? order.openLines : order.outstandingLines
        wait.lines = wait.lines.map { $0.pair.line(min($0.quantity, left.quantity(at: $0.pair))) }
            .filter { $0.quantity > 0 }
        let needed = wait.kind == .request ? order.askedLines : wait.lines
        if wait.kind == .request {
            wait.stores = wait.stores.filter(needed.map(\.location).contains)
        }
        var backing = wait.backing
        wait.backing = needed.totals.flatMap { backing.draw($0.quantity, of: $0.sku) }
        order.routing?.wait = needed.isEmpty ? nil : wait
        if needed.isEmpty, order.routing?.lastStep == .waiting { order.take(step: .unchanged) }
        if needed.isEmpty, order.state == .requested, !order.senders.isEmpty {
            order.state = .confirmed
            let arrival = order.routing?.pickUp == nil ? nil : order.routing?.promisedBy
            order.terms?.payBy = deadline(after: UInt32(wait.unpaidMinutes), notBefore: arrival)
            if order.routing?.lastStep == .requested {
                order.take(step: .accepted)
                order.routing?.promisedBy = nil
            }
        }
        return order
    }

    /// Remembers the step that an order has taken, and the levels of which it has got its first units.
    mutating func noteRouting(of order: Reservation, since previous: Reservation) {
        if let step = order.routing?.lastStep, step != previous.routing?.lastStep {
            steps.append(step)
        }
        let known = previous.linesWithBacking.map(\.pair)
        for pair in order.linesWithBacking.map(\.pair) where !known.contains(pair) {
            movedIn[pair] = Array(([order.id] + movedIn[pair, default: []]).distinct.prefix(64))
        }
    }
}
