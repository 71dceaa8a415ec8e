/// The steps that all rules share that change where an order's units are.
///
/// Such a rule edits a copy of the order, books the difference with ``rebook``, and stores the order with ``finish``.
extension LedgerRules {
    /// Changes the pending levels from what `before` reserves to what `order` reserves.
    ///
    /// If `check` is set, the order is refused unless the units that it gains are available.
    static func rebook<State: LedgerRows>(
        _ order: Reservation,
        since before: Reservation,
        check: StockCheck? = nil,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Refusal? {
        let changes = try difference(order.reservedUnits, before.reservedUnits, &state)
        let gains = changes.filter { $0.quantity > 0 }
        if let check {
            for line in gains {
                if let refusal = try unusable(line, to: .promise, &state) { return refusal }
            }
            let short = try shortages(gains, online: check == .online, &state, &pending)
            guard short.isEmpty else { return .insufficientStock(short) }
        }
        return try add(changes, for: order.owner, &state, &pending)
    }

    /// The rules by which units count as available.
    enum StockCheck {
        case staff
        /// Safety stock is excluded, and so is a location that doesn't sell online.
        case online
    }

    /// Stores an order after a change of its units, and closes it if none is outstanding.
    static func finish<State: LedgerRows>(
        _ changed: consuming Reservation,
        previous: Reservation,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        changed.version += 1
        changed.closeIfDone()
        if origin.featureVersion >= .fourthRelease {
            changed.settle(since: previous, at: state.header.logTime)
        } else {
            changed.settleByThirdRelease(at: state.header.logTime)
        }
        let order = changed
        if order.isRouted || previous.isRouted {
            try noteLevels(of: order, since: previous, &state)
        }
        return store(order, previous: previous, origin, &state, &changes)
    }

    /// Updates the ``LevelOrders`` of the levels at which an order has changed.
    static func noteLevels<State: LedgerRows>(
        of order: Reservation,
        since previous: Reservation,
        _ state: inout State
    ) throws(State.Failure) {
        for line in try difference(order.requestedUnits, previous.requestedUnits, &state) {
            try state.changeLevelOrders(line.key) { $0.requested += line.quantity }
        }
        let known = Set(previous.reservedUnits.map { LineName(sku: $0.sku, location: $0.location) })
        for line in order.reservedUnits
        where !known.contains(LineName(sku: line.sku, location: line.location)) {
            try state.changeLevelOrders(levelKey(line.sku, line.location, &state)) {
                $0.movedIn = Array(
                    ([order.id] + $0.movedIn).withoutRepeats.prefix(LevelOrders.movedInMax)
                )
            }
        }
    }

    /// Returns by how much `new` exceeds `old` at each level at which they differ.
    private static func difference<State: LedgerRows>(
        _ new: [StockLine],
        _ old: [StockLine],
        _ state: inout State
    ) throws(State.Failure) -> [MergedLine] {
        let negated = old.map {
            StockLine(sku: $0.sku, location: $0.location, quantity: -$0.quantity)
        }
        guard case .merged(let lines) = try resolve(negated + new, to: .record, &state) else {
            preconditionFailure("the items and locations of an order must exist")
        }
        return lines.filter { $0.quantity != 0 }
    }

    /// Returns the stores that must give up these units first, because their tills may be handing them over.
    ///
    /// No till hands over a request, or units that are not reserved.
    static func storesToAsk<State: LedgerRows>(
        for units: [StockLine],
        of order: Reservation,
        withGoods: Bool = false,
        _ state: inout State
    ) throws(State.Failure) -> [StoreAgent] {
        guard order.state == .confirmed else { return [] }
        let reserved = zip(order.lines, LineSums(units, known: order.lineNames).quantities)
            .filter { line, quantity in quantity > (withGoods ? 0 : line.waiting) }
        var agents: [StoreAgent] = []
        for location in reserved.map({ $0.0.location }).withoutRepeats {
            guard let key = try state.locationKey(location), let agent = try agent(key, &state)
            else { continue }
            agents.append(agent)
        }
        return agents
    }

    /// Chooses other locations for some of an order's units, or returns nil unless they have all of them.
    static func route<State: LedgerRows>(
        _ units: [StockLine],
        of order: Reservation,
        _ options: RouteOptions,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> [StockLine]? {
        var lines: [UnplacedLine] = []
        for item in units.items {
            guard let key = try state.itemKey(item.sku), try state.itemState(key) != .archived
            else { return nil }
            lines.append(UnplacedLine(sku: item.sku, item: key, quantity: item.quantity))
        }
        let avoided = Set(units.map { $0.location } + (order.routing?.notFoundAt ?? []))
        let unitsOfItem = Dictionary(grouping: units) { $0.sku }
        var options = options
        options.used = order.locations.filter { !avoided.contains($0) }
        options.allows = { !avoided.contains($1) && order.canMerge(unitsOfItem[$0] ?? [], at: $1) }
        guard case .merged(let placed) = try route(lines, options, &state, &pending) else {
            return nil
        }
        return placed.map { StockLine(sku: $0.sku, location: $0.location, quantity: $0.quantity) }
    }
}
