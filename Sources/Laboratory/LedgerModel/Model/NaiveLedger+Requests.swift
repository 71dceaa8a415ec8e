import Ledger

/// The model's rules for requests, which are orders for units that only an offline store can promise.
extension NaiveLedger {
    /// Returns the units of a level that undecided requests want.
    func asked(at pair: Pair) -> Quantity {
        openReservations.reduce(0) { $0 + (reservations[$1]?.askedLines.quantity(at: pair) ?? 0) }
    }

    /// Reserves the waiting units of an order that is being confirmed, or else makes it a request with its backing.
    func request(waitingUnitsOf order: inout Reservation) throws(Refused) {
        let wanted = order.waitingLines
        guard !wanted.isEmpty else { return }
        try require(wanted.map(\.pair), to: .add)
        try assuming(order).requireOnline(wanted, mayRequest: true)
        let waiting = assuming(order).unpromisable(wanted)
        for line in wanted { order[line.pair].waiting = waiting.quantity(at: line.pair) }
        guard !waiting.isEmpty else { return }

        let rest = assuming(order)
        var wait = newRequest(to: waiting.map(\.location))
        wait.unpaidMinutes = Int32(unpaidMinutes)
        wait.backing =
            rest.find(waiting, of: order) { rest.supply(at: $0, recalling: canRecall).stock } ?? []
        try rest.requireOnline(wait.backing)
        order.state = .requested
        order.terms?.payBy = nil
        order.take(step: .requested)
        order.routing?.wait = wait
        guard order.hasBacking else { return }
        let days = UInt64(settings.backingDays == 0 ? 3 : settings.backingDays)
        order.routing?.promisedBy = wait.decideBy?.advanced(by: Milliseconds(days * 86_400_000))
    }

    func newRequest(to stores: [LocationID]) -> OrderWait {
        let minutes = UInt64(settings.requestMinutes == 0 ? 1_440 : settings.requestMinutes)
        var wait = OrderWait(kind: .request, stores: stores.distinct, since: position)
        wait.decideBy = time.advanced(by: Milliseconds(minutes * 60_000))
        return wait
    }

    /// Takes what these stores have for a request, and the rest from its backing; without one, it is declined.
    func decide(request order: inout Reservation, at stores: [LocationID]) {
        for line in order.askedLines where stores.contains(line.location) {
            let level = level(line.pair)
            let there = max(0, level.free - level.safetyStock + level.backorderLimit)
            order[line.pair].waiting = max(0, line.quantity - there)
        }
        let lacking = order.askedLines.filter { stores.contains($0.location) }
        guard let first = lacking.first else { return }
        // A confirmed order has asked these stores in place of one that couldn't find the goods.
        guard order.state == .requested else { return moveOn(&order, from: stores) }
        guard var backing = order.wait?.backing, !backing.isEmpty else {
            order.take(step: .declined)
            return order.strike(order.outstandingLines)
        }
        order.take(step: .servedFromBacking)
        if order.isCollected { order.routing?.pickUp = first.location }
        for line in lacking {
            for part in backing.draw(line.quantity, of: line.sku) {
                order.shift(line.pair.line(part.quantity), to: part.location)
            }
        }
        order.routing?.wait?.backing = backing
    }
}
