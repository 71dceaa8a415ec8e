import Ledger

/// The model's rules for where an online order's goods come from.
extension NaiveLedger {
    /// The units that an online order can get from a level, in the order in which it resorts to them.
    struct Supply {
        var stock: Quantity = 0
        var backorders: Quantity = 0
        /// The units of the last known shelf that only the store can promise, less earlier requests.
        var requests: Quantity = 0
    }

    /// The locations among which the ledger chooses, in the order in which it tries them.
    var onlineLocations: [LocationID] {
        locations.values.filter { $0.state == .active && $0.sellsOnline }
            .sorted { ($0.priority, $0.id) < ($1.priority, $1.id) }.map(\.id)
    }

    /// Whether the ledger knows a location's shelf, which it always does if no agent runs there.
    func isConnected(_ location: LocationID) -> Bool {
        stores[location]?.agent.link.isConnected ?? true
    }

    func supply(at pair: Pair, recalling: Bool) -> Supply {
        guard locations[pair.location]?.sellsOnline == true else { return Supply() }
        let level = level(pair)
        let shelf = level.free - level.safetyStock + allotment(pair).open
        let sure = recalling && isConnected(pair.location) ? shelf : shelf - allotment(pair).open
        let promisable = max(0, sure + level.backorderLimit)
        return Supply(
            stock: max(0, sure),
            backorders: promisable - max(0, sure),
            requests: max(0, shelf + level.backorderLimit - promisable - asked(at: pair))
        )
    }

    /// Refuses lines that an online order can neither reserve now, nor request if it may.
    func requireOnline(_ lines: [StockLine], mayRequest: Bool = false) throws(Refused) {
        func limits(_ pair: Pair) -> (shown: Quantity, backorders: Quantity) {
            guard locations[pair.location]?.sellsOnline == true else { return (0, 0) }
            let supply = supply(at: pair, recalling: canRecall)
            if mayRequest, supply.requests > 0 {
                return (supply.stock + supply.requests, supply.backorders)
            }
            let level = level(pair)
            return (level.free - level.safetyStock, level.backorderLimit)
        }
        try require(
            sums(lines),
            atMost: { limits($0).shown },
            plus: { limits($0).backorders },
            else: Refusal.insufficientStock
        )
    }

    /// Returns the units of these lines that can't be reserved now.
    func unpromisable(_ lines: [StockLine]) -> [StockLine] {
        sums(lines).map { pair, units in
            let supply = supply(at: pair, recalling: false)
            return pair.line(units - supply.stock - supply.backorders)
        }.filter { $0.quantity > 0 }
    }

    /// Chooses the locations of the lines that name none.
    func place(_ command: Reserve) throws(Refused) -> [StockLine] {
        guard !command.unplaced.isEmpty else { return [] }
        let wanted = command.unplaced.at(LocationID(unchecked: "anywhere")).totals
        let isSplit = command.placement == .split
        let supplies = supplies(of: wanted) { pair in
            var supply = supply(at: pair, recalling: isSplit && canRecall)
            if !isSplit || !command.mayRequest { supply.requests = 0 }
            return supply
        }
        func total(of line: ItemLine, _ units: (Supply) -> Quantity) -> Quantity {
            supplies.reduce(0) { $1.key.sku == line.sku ? $0 + units($1.value) : $0 }
        }
        let placed =
            isSplit
            ? fewestParcels(for: wanted, from: supplies, besides: command.lines.map(\.location))
            : oneParcel(for: wanted, from: supplies)
        let lacking = wanted.filter { line in
            !isSplit || total(of: line) { $0.stock + $0.backorders + $0.requests } < line.quantity
        }
        let shortages = lacking.map { line in
            let units = total(of: line) { $0.stock + $0.requests }
            return Shortage(
                sku: line.sku,
                location: nil,
                requested: line.quantity,
                available: units
            )
        }
        return try require(placed, else: .insufficientStock(shortages))
    }

    /// Finds all of these units of an order at other locations, each of which has `offered` units, or returns nil.
    func find(
        _ units: [StockLine],
        of order: Reservation,
        offered: (Pair) -> Quantity
    ) -> [StockLine]? {
        guard units.allSatisfy({ items[$0.sku]?.state == .active }) else { return nil }
        let avoided = units.map(\.location) + (order.routing?.notFoundAt ?? [])
        let supplies = supplies(of: units.totals) { pair in
            let fits = order.hasOnePrice(
                for: units.filter { $0.sku == pair.sku },
                at: pair.location
            )
            return Supply(stock: fits && !avoided.contains(pair.location) ? offered(pair) : 0)
        }
        return fewestParcels(for: units.totals, from: supplies, besides: order.senders)
    }

    private func supplies(of wanted: [ItemLine], _ supply: (Pair) -> Supply) -> [Pair: Supply] {
        let pairs = onlineLocations.flatMap { wanted.at($0).map(\.pair) }
        return Dictionary(uniqueKeysWithValues: pairs.map { ($0, supply($0)) })
    }

    private func oneParcel(for wanted: [ItemLine], from supplies: [Pair: Supply]) -> [StockLine]? {
        func first(_ units: (Supply) -> Quantity) -> [StockLine]? {
            onlineLocations.map(wanted.at).first { lines in
                lines.allSatisfy { units(supplies[$0.pair] ?? Supply()) >= $0.quantity }
            }
        }
        // Stock at any location comes before a backorder at the first one.
        return first { $0.stock } ?? first { $0.stock + $0.backorders }
    }

    /// Takes each kind of supply in turn from as few locations as possible, besides those that send a parcel anyway.
    private func fewestParcels(
        for wanted: [ItemLine],
        from supplies: [Pair: Supply],
        besides used: [LocationID]
    ) -> [StockLine]? {
        let all =
            onlineLocations.filter(used.contains) + onlineLocations.filter { !used.contains($0) }
        var (senders, rest) = (all.filter(used.contains), wanted)
        var taken: [StockLine] = []
        for kind in [\Supply.stock, \.backorders, \.requests] {
            func units(of line: ItemLine, at location: LocationID) -> Quantity {
                supplies[Pair(line.sku, location)]?[keyPath: kind] ?? 0
            }
            func supplied(by locations: [LocationID]) -> [Quantity] {
                rest.map { line in
                    min(line.quantity, locations.reduce(0) { $0 + units(of: line, at: $1) })
                }
            }
            let (most, others) = (supplied(by: all), all.filter { !senders.contains($0) })
            for size in 0...others.count {
                let enough = others.subsets(of: size).filter { supplied(by: senders + $0) == most }
                guard let best = enough.first(where: { $0.allSatisfy(isConnected) }) ?? enough.first
                else { continue }
                senders = all.filter((senders + best).contains)
                break
            }
            for (index, line) in rest.enumerated() {
                let whole = senders.first { units(of: line, at: $0) >= line.quantity }
                for location in whole.map({ [$0] }) ?? senders {
                    let part = min(rest[index].quantity, units(of: line, at: location))
                    taken.append(Pair(line.sku, location).line(part))
                    rest[index].quantity -= part
                }
            }
        }
        guard rest.allSatisfy({ $0.quantity == 0 }) else { return nil }
        return wanted.flatMap { line in all.map { Pair(line.sku, $0) } }
            .map { $0.line(taken.quantity(at: $0)) }.filter { $0.quantity > 0 }
    }
}

extension Array {
    /// Returns every choice of `size` elements, those with earlier elements first.
    fileprivate func subsets(of size: Int) -> [[Element]] {
        guard size > 0 else { return [[]] }
        return indices.flatMap { first in
            Array(self[(first + 1)...]).subsets(of: size - 1).map { [self[first]] + $0 }
        }
    }
}
