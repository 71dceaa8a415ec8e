/// The units that an online order can get from one level, in the order in which routing resorts to them.
struct Supply {
    enum Source {
        /// Units on the shelf that are free, or that a recall frees at once.
        case stock
        case backorders
        /// Units that were on a store's shelf when it last reported, and that only the store can promise.
        case requests
    }

    var stock: Quantity = 0
    var backorders: Quantity = 0
    var requests: Quantity = 0

    subscript(source: Source) -> Quantity {
        switch source {
        case .stock: stock
        case .backorders: backorders
        case .requests: requests
        }
    }
}

/// The rules that route an order into the fewest parcels, among the ACTIVE locations that sell online.
extension LedgerRules {
    /// What routing may use.
    struct RouteOptions {
        /// The kinds of supply; a kind is used only for what the earlier ones lack at all locations together.
        var sources: [Supply.Source] = [.stock]
        /// The locations that send a parcel anyway.
        var used: [LocationID] = []
        /// Whether the request can wait for connected stores to return their allotments.
        var recalls: Bool
        /// Whether units that a store must first give up count as stock, because the order can wait for them.
        var waitsForStores = false
        /// Whether an item may come from a location.
        var allows: (SKU, LocationID) -> Bool = { _, _ in true }
    }

    /// Returns what an online order can get from a level, including the command's own changes so far.
    static func supply<State: LedgerRows>(
        at key: LevelKey,
        recalls: Bool,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Supply {
        guard var level = try pending.levelToPlace(key, &state) else { return Supply() }
        var requests: Quantity = 0
        if level.allotted > 0, let (agent, allotment) = try state.agentAllotment(key) {
            let units = allotment.open(in: level)
            if recalls, agent.link.isConnected {
                level = level.returning(units)
            } else {
                let promised = min(0, level.availableOnline + level.backorderLimit)
                requests = max(0, units + promised - (try state.levelOrders(key).requested))
            }
        }
        let stock = level.capacity(backorders: false)
        return Supply(
            stock: stock,
            backorders: level.capacity(backorders: true) - stock,
            requests: requests
        )
    }

    /// Chooses locations for the lines, without reserving anything; a refusal lists the lines that can't be supplied.
    static func route<State: LedgerRows>(
        _ lines: [UnplacedLine],
        _ options: RouteOptions,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> LineResolution {
        let online = try state.onlineLocations(limit: placementLimit(lines: lines.count))
        let used = Set(options.used)
        var table = RouteTable(lines)
        for location in online.filter({ used.contains($0.id) })
            + online.filter({ !used.contains($0.id) })
        {
            var supplies: [Supply] = []
            for line in lines {
                var found = Supply()
                if options.allows(line.sku, location.id) {
                    let key = line.key(location)
                    found = try supply(at: key, recalls: options.recalls, &state, &pending)
                }
                if options.waitsForStores { found.stock += found.requests }
                supplies.append(found)
            }
            guard supplies.contains(where: { $0.stock | $0.backorders | $0.requests > 0 }) else {
                continue
            }
            let isConnected = try agent(location.key, &state)?.link.isConnected ?? true
            table.add(location, supplies, isUsed: used.contains(location.id), isConnected)
            // A chain has hundreds of levels for each item, so stop at a location that no later one can beat.
            if isConnected, used.isEmpty,
                zip(lines, supplies).allSatisfy({ $0.quantity <= $1.stock })
            {
                return .merged(lines.map { $0.taken($0.quantity, at: location) })
            }
        }
        for source in options.sources { table.take(source) }
        return table.result
    }
}

/// The supply of each location for each line of an order, and what has been taken from it so far.
private struct RouteTable {
    private struct Row {
        let location: OnlineLocation
        let supplies: [Supply]
        var isUsed: Bool
        let isConnected: Bool
        var taken: [Quantity]
    }

    private let lines: [UnplacedLine]
    private var rows: [Row] = []
    /// The units of each line that no location has been found for yet.
    private var rest: [Quantity]
    /// The units of each line that were taken as backorders, which a refusal doesn't call available.
    private var backordered: [Quantity]

    init(_ lines: [UnplacedLine]) {
        self.lines = lines
        rest = lines.map { $0.quantity }
        backordered = lines.map { _ in 0 }
    }

    mutating func add(
        _ location: OnlineLocation,
        _ supplies: [Supply],
        isUsed: Bool,
        _ isConnected: Bool
    ) {
        rows.append(
            Row(
                location: location,
                supplies: supplies,
                isUsed: isUsed,
                isConnected: isConnected,
                taken: lines.map { _ in 0 }
            )
        )
    }

    /// Takes as much as possible from one kind of supply, with as few further locations as possible.
    mutating func take(_ source: Supply.Source) {
        let units = rows.map { row in zip(row.supplies, rest).map { min($0[source], $1) } }
        let fresh = rows.indices.filter { !rows[$0].isUsed }
        let wanted = rest.indices.map { line in
            let (all, new) = (
                units.reduce(0) { $0 + $1[line] }, fresh.reduce(0) { $0 + units[$1][line] }
            )
            return max(0, min(rest[line], all) - (all - new))
        }
        let candidates = fresh.map {
            ParcelPlan.Candidate(units: units[$0], isConnected: rows[$0].isConnected)
        }
        for chosen in ParcelPlan.choose(wanted, from: candidates) {
            rows[fresh[chosen]].isUsed = true
        }
        let senders = rows.indices.filter { rows[$0].isUsed }
        for line in rest.indices where rest[line] > 0 {
            // A line stays whole if one of the senders has all of it.
            let whole = senders.first { units[$0][line] == rest[line] }
            for row in whole.map({ [$0] }) ?? senders {
                let part = min(rest[line], units[row][line])
                rows[row].taken[line] += part
                rest[line] -= part
                if source == .backorders { backordered[line] += part }
            }
        }
    }

    var result: LineResolution {
        let shortages = lines.indices.filter { rest[$0] > 0 }.map { line in
            Shortage(
                sku: lines[line].sku,
                location: nil,
                requested: lines[line].quantity,
                available: lines[line].quantity - rest[line] - backordered[line]
            )
        }
        guard shortages.isEmpty else { return .refused(.insufficientStock(shortages)) }
        return .merged(
            lines.indices.flatMap { line in
                rows.filter { $0.taken[line] > 0 }
                    .map { lines[line].taken($0.taken[line], at: $0.location) }
            }
        )
    }
}
