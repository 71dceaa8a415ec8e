/// The rules for requests: orders for units that only an offline store can promise.
///
/// 1. A hold that may request has *waiting* units where the store's last known shelf, less earlier requests, has them.
/// 2. Confirming it makes a request. If other locations have those units, the same entry reserves them as a backing.
/// 3. The store's agent sees the request, gives back its allotment of the items, and names the order in a submission
///    that completes its facts. Until then the store gets no new allotment of the requested units.
/// 4. The order takes what the store has, and the rest from its backing. Without a backing it is declined.
///
/// Waiting units are reserved nowhere, so a request never makes a promise that an allotment could break.
extension LedgerRules {
    /// Reserves what can be promised of each line, and returns how many units of each must be requested.
    static func takeOrRequest<State: LedgerRows>(
        _ lines: [MergedLine],
        for owner: Owner,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> (waiting: [Quantity], refusal: Refusal?) {
        var (promised, waiting) = (lines, lines.map { _ in Quantity(0) })
        var short = try shortages(lines, online: true, &state, &pending)
        for (index, line) in lines.enumerated() {
            guard
                let slot = short.firstIndex(where: {
                    $0.sku == line.sku && $0.location == line.location
                }), try state.location(line.key.location)?.sellsOnline == true
            else { continue }
            let found = try supply(at: line.key, recalls: origin.recalls, &state, &pending)
            guard found.requests > 0 else { continue }
            waiting[index] = line.quantity - found.stock - found.backorders
            promised[index].quantity -= waiting[index]
            if waiting[index] <= found.requests {
                short.remove(at: slot)
            } else {
                short[slot].available = found.stock + found.requests
            }
        }
        guard short.isEmpty else { return ([], .insufficientStock(short)) }
        return (waiting, try add(promised, for: owner, &state, &pending))
    }

    /// Reserves the waiting units of an order that is being confirmed, or else turns the order into a request.
    static func request<State: LedgerRows>(
        _ order: inout Reservation,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Refusal? {
        let indices = order.lines.indices.filter { order.lines[$0].waiting > 0 }
        let wanted = indices.map { order.lines[$0].units(order.lines[$0].waiting) }
        let lines: [MergedLine]
        switch try resolve(wanted, to: .promise, &state) {
        case .refused(let refusal): return refusal
        case .merged(let merged): lines = merged
        }
        let taken = try takeOrRequest(lines, for: order.owner, origin, &state, &pending)
        if let refusal = taken.refusal { return refusal }
        for (index, waiting) in zip(indices, taken.waiting) { order.lines[index].waiting = waiting }
        let stores = order.lines.filter { $0.waiting > 0 }.map { $0.location }.withoutRepeats
        guard !stores.isEmpty else { return nil }

        var wait = try newRequest(to: stores, &state)
        wait.unpaidMinutes = Int32(try orderPolicy(for: order, origin, &state).unpaidMinutes)
        order.state = .requested
        order.terms?.payBy = nil
        order.note(.requested)
        order.routing?.wait = wait
        let options = RouteOptions(recalls: origin.recalls)
        guard let backing = try route(order.requestedUnits, of: order, options, &state, &pending)
        else { return nil }
        let unbacked = order
        order.routing?.wait?.backing = backing
        order.routing?.promisedBy = wait.decideBy?.advanced(by: try state.settings().backingTime)
        return try rebook(order, since: unbacked, check: .online, &state, &pending)
    }

    static func newRequest<State: LedgerRows>(
        to stores: [LocationID],
        _ state: inout State
    ) throws(State.Failure) -> OrderWait {
        var wait = OrderWait(kind: .request, stores: stores, since: state.header.position)
        wait.decideBy = state.header.logTime.advanced(by: try state.settings().requestTime)
        return wait
    }

    /// Decides what a request wants from these stores, with the units that are available there now.
    static func decideRequest<State: LedgerRows>(
        _ order: inout Reservation,
        at stores: [LocationID],
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) {
        var lacking: [StockLine] = []
        for var part in order.requestedUnits where stores.contains(part.location) {
            guard let index = order.index(of: part.sku, at: part.location) else { continue }
            let level = try state.level(levelKey(part.sku, part.location, &state))
            part.quantity -= min(part.quantity, level.capacity(backorders: true))
            order.lines[index].waiting = part.quantity
            if part.quantity > 0 { lacking.append(part) }
        }
        guard !lacking.isEmpty else { return }
        if order.state == .confirmed {
            // The order was already promised, and had asked this store only in place of another. It can't move
            // to any of these stores, because what it has just taken there is not booked yet.
            try moveOn(&order, from: stores, &state, &pending)
        } else if var backing = order.wait?.backing, !backing.isEmpty {
            order.note(.servedFromBacking)
            if order.isPickUp { order.routing?.pickUp = lacking[0].location }
            for part in lacking {
                for var units in backing.take(part.quantity, of: part.sku) {
                    let source = units.location
                    units.location = part.location
                    order.move(units, to: source)
                }
            }
            order.routing?.wait?.backing = backing
        } else {
            order.note(.declined)
            order.cancel(order.lines.map { $0.units($0.outstanding) })
        }
    }
}
