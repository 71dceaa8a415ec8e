package import Ledger

/// The mirrored orders as tills see them: with this store's pending facts, and without the units that it gives up.
extension AgentCore {
    /// Returns an order that has goods for a till to hand over, or had them until a pending fact.
    package mutating func pickUp(_ id: ReservationID) throws(Rows.Failure) -> Reservation? {
        guard let order = try tillView(of: id) else { return nil }
        return try markingRisks(of: [order]).first
    }

    /// Returns a page of such orders, by id.
    package mutating func pickUps(
        after name: String? = nil,
        limit: Int
    ) throws(Rows.Failure) -> [Reservation] {
        try markingRisks(of: tillViews(after: name, limit: limit))
    }

    mutating func mirroredOrders(
        after name: String?,
        limit: Int
    ) throws(Rows.Failure) -> [Reservation] {
        try staged.records(.reservation, after: name, limit: limit).compactMap {
            if case .reservation(let order) = $0.record { order } else { nil }
        }
    }

    mutating func tillView(of id: ReservationID) throws(Rows.Failure) -> Reservation? {
        guard let order = try reservation(id) else { return nil }
        return try tillView(of: order)
    }

    private mutating func tillViews(
        after name: String?,
        limit: Int
    ) throws(Rows.Failure) -> [Reservation] {
        try flush()
        var (orders, after) = ([Reservation](), name)
        while orders.count < limit {
            let page = try mirroredOrders(after: after, limit: limit - orders.count)
            guard let last = page.last else { break }
            for order in page {
                if let view = try tillView(of: order) { orders.append(view) }
            }
            after = last.id.text
        }
        return orders
    }

    /// Returns nil for a request, and for an order of which the store has given up all that was left.
    ///
    /// Units that the store gives up, or has not promised yet, count as released.
    mutating func tillView(of mirrored: Reservation) throws(Rows.Failure) -> Reservation? {
        guard mirrored.state == .confirmed || mirrored.lines.allSatisfy({ $0.waiting == 0 }),
            mirrored.state != .requested
        else { return nil }
        var order = mirrored
        var hasWithheld = false
        let releasesRest = pending.releasesRest(of: order.id)
        for (index, var line) in order.lines.enumerated() where line.location == head.location {
            let moved = pending.moved(.reservation(order.id), line.sku)
            let withheld = min(withheldUnits(line.sku, of: mirrored), line.outstanding - moved)
            if withheld > 0 {
                hasWithheld = true
                // As in the ledger, a change takes the waiting units first, unless the goods themselves move.
                let reserved = mirrored.wait?.bringsGoods == true ? max(0, line.open - moved) : 0
                line.waiting -= min(line.waiting, max(0, withheld - reserved))
                line.released += withheld
            }
            line.waiting += min(
                pending.moved(.missing(order.id), line.sku),
                max(0, line.open - moved)
            )
            let rest = line.open - moved
            let allowance = moved > 0 ? try allowance(for: line) : 0
            line.fulfilled += moved
            // As in the ledger, a measured line grows to a larger weight, and a slightly smaller one closes it.
            if measures[line.sku].isMeasured { line.requested += max(0, -rest) }
            if releasesRest || rest <= allowance { line.released += max(0, rest) }
            if releasesRest { (line.released, line.waiting) = (line.released + line.waiting, 0) }
            order.lines[index] = line
        }
        for fact in pending.payments(for: order.id) {
            guard case .fulfill(let handOver) = fact.command, let payment = fact.payment else {
                continue
            }
            let decimals = order.lines.map { measures[$0.sku].decimals }
            order.adopt(fact.prices, for: handOver.lines, decimals: decimals, .fourthRelease)
            _ = order.record(payment, for: handOver.lines)
        }
        // The mirror also keeps an order that has nothing left here, if the store still owes it an answer.
        guard mirrored.hasUnits(at: head.location) else { return nil }
        return hasWithheld && !order.hasUnits(at: head.location) ? nil : order
    }

    /// Returns the units of an item that an order's wait requests from this store, or takes away from it.
    func withheldUnits(_ sku: SKU, of order: Reservation) -> Quantity {
        guard let wait = order.wait else { return 0 }
        let givenUp = settings.has(.handsOverGivenUpOrder) ? [] : wait.lines
        return (givenUp + order.requestedUnits).reduce(0) {
            $1.sku == sku && $1.location == head.location ? $0 + $1.quantity : $0
        }
    }

    /// Marks the orders that have units which were not found, or that the store's stock doesn't cover.
    mutating func markingRisks(
        of orders: [Reservation]
    ) throws(Rows.Failure) -> [Reservation] {
        var shortages: [SKU: Quantity] = [:]
        for line in orders.flatMap(\.lines) where line.location == head.location && line.open > 0 {
            let free = try ownFree(line.sku)
            if free < 0 { shortages[line.sku] = -free }
        }
        let uncovered = shortages.isEmpty ? [] : try ordersBearing(shortages)
        return orders.map { order in
            var order = order
            let isMissing = order.lines.contains { $0.location == head.location && $0.waiting > 0 }
            order.isAtRisk =
                order.state == .confirmed && (isMissing || uncovered.contains(order.id))
            return order
        }
    }

    /// Returns the reservations on which shortages fall: as in the ledger, holds first, and then the newest orders.
    private mutating func ordersBearing(
        _ shortages: [SKU: Quantity]
    ) throws(Rows.Failure) -> Set<ReservationID> {
        // A reservation's latest possible expiry is a fixed time after its creation.
        let rank = { (order: Reservation) in
            (order.state == .held ? 1 : 0, order.maxExpireTime, order.id)
        }
        var left = shortages
        var bearers: Set<ReservationID> = []
        for order in try tillViews(after: nil, limit: .max).sorted(by: { rank($0) > rank($1) }) {
            for line in order.lines where line.location == head.location && line.open > 0 {
                guard let units = left[line.sku], units > 0 else { continue }
                left[line.sku] = units - line.open
                bearers.insert(order.id)
            }
        }
        return bearers
    }
}

extension Reservation {
    /// Whether the customer is still to get units from this location.
    func hasUnits(at location: LocationID) -> Bool {
        lines.contains { $0.location == location && $0.outstanding > 0 }
    }
}
