/// Edits an order's lines. These functions change no stock level: ``LedgerRules/rebook`` books the difference.
extension Reservation {
    func index(of sku: SKU, at location: LocationID) -> Int? {
        lines.firstIndex { $0.sku == sku && $0.location == location }
    }

    /// The locations at which the order has outstanding units, in the order of its lines.
    var locations: [LocationID] {
        lines.filter { $0.outstanding > 0 }.map { $0.location }.withoutRepeats
    }

    mutating func note(_ step: OrderRouting.Step) {
        var noted = routing ?? OrderRouting(lastStep: step)
        noted.lastStep = step
        routing = noted
    }

    /// Cancels units, the waiting ones of each line first.
    mutating func cancel(_ units: [StockLine]) {
        let quantities = LineSums(units, known: lineNames).quantities
        for (index, quantity) in zip(lines.indices, quantities) {
            lines[index].waiting -= min(quantity, lines[index].waiting)
            lines[index].released += quantity
        }
    }

    /// Whether units can share one line at the destination, which they can't if their prices or totals differ.
    func canMerge(_ units: [StockLine], at destination: LocationID) -> Bool {
        guard let terms else { return true }
        var models: [SKU: Int] = [:]
        for part in units {
            for location in [part.location, destination] {
                guard let index = index(of: part.sku, at: location) else { continue }
                guard let other = models.updateValue(index, forKey: part.sku) else { continue }
                guard terms.prices[other] == terms.prices[index],
                    terms.rate(ofLine: other) == terms.rate(ofLine: index)
                else { return false }
            }
        }
        return true
    }

    /// Moves units with their agreed price to another line, where they are reserved except for `waiting` of them.
    ///
    /// The waiting units of the old line go first, unless the goods themselves move. A line that is left without any
    /// units is removed.
    mutating func move(
        _ units: StockLine,
        to destination: LocationID,
        waiting: Quantity = 0,
        withGoods: Bool = false
    ) {
        guard let source = index(of: units.sku, at: units.location) else { return }
        let target = index(of: units.sku, at: destination) ?? addLine(like: source, at: destination)
        if !withGoods { lines[source].waiting -= min(units.quantity, lines[source].waiting) }
        lines[source].requested -= units.quantity
        lines[target].requested += units.quantity
        lines[target].waiting += waiting
        if lines[source].requested == 0 { removeLine(source) }
    }

    /// Moves units back to a location that has handed them over after they had moved away, as far as they are open.
    mutating func moveBack(_ handed: StockLine) {
        guard routing != nil, concerns(handed.location) else { return }
        let own = index(of: handed.sku, at: handed.location).map { lines[$0] }
        var others = lines.filter { $0.location != handed.location && $0.outstanding > 0 }
            .map { $0.units($0.outstanding) }
        let lacking = handed.quantity - (own.map { $0.outstanding + $0.released } ?? 0)
        for part in others.take(lacking, of: handed.sku) where canMerge([part], at: handed.location)
        {
            move(part, to: handed.location)
        }
    }

    private mutating func addLine(like model: Int, at location: LocationID) -> Int {
        lines.append(ReservationLine(sku: lines[model].sku, location: location, requested: 0))
        if var terms {
            terms.prices.append(terms.prices[model])
            if !terms.decimals.isEmpty { terms.decimals.append(terms.decimals[model]) }
            if !terms.lineTotals.isEmpty {
                terms.lineTotals.append(terms.lineTotals[model])
                terms.lineQuantities.append(terms.lineQuantities[model])
            }
            self.terms = terms
        }
        if !costs.isEmpty { costs.append(CostedUnits()) }
        routing?.formerLocations.removeAll { $0 == location }
        return lines.count - 1
    }

    private mutating func removeLine(_ index: Int) {
        let location = lines.remove(at: index).location
        terms?.prices.remove(at: index)
        if terms?.decimals.isEmpty == false { terms?.decimals.remove(at: index) }
        if terms?.lineTotals.isEmpty == false {
            terms?.lineTotals.remove(at: index)
            terms?.lineQuantities.remove(at: index)
        }
        if !costs.isEmpty { costs.remove(at: index) }
        if !concerns(location) { routing?.formerLocations.append(location) }
    }

    /// Limits the wait to the units that are still outstanding, and ends it if none of them is left.
    ///
    /// A request that waits for nothing any more is confirmed, and its time for payment starts.
    mutating func trimWait(at now: LogTime) {
        guard var wait else { return }
        switch wait.kind {
        case .request:
            let wanted = requestedUnits
            wait.stores.removeAll { store in !wanted.contains { $0.location == store } }
            wait.backing = wait.backing.limited(toItemsOf: wanted)
        case .move, .cancellation:
            wait.lines = wait.lines.compactMap { part in
                guard let index = index(of: part.sku, at: part.location) else { return nil }
                let left = wait.bringsGoods ? lines[index].open : lines[index].outstanding
                return left > 0 ? lines[index].units(min(part.quantity, left)) : nil
            }
            wait.backing = wait.backing.limited(toItemsOf: wait.lines)
        }
        let isOver = wait.kind == .request ? wait.stores.isEmpty : wait.lines.isEmpty
        routing?.wait = isOver ? nil : wait
        guard isOver else { return }
        if routing?.lastStep == .waiting { note(.unchanged) }
        guard state == .requested, !locations.isEmpty else { return }
        if routing?.lastStep == .requested {
            note(.accepted)
            routing?.promisedBy = nil
        }
        state = .confirmed
        // A customer who pays at the till can't do so before the goods have reached the store.
        let start = routing?.pickUp == nil ? now : max(now, routing?.promisedBy ?? now)
        let policy = OrderPolicy(unpaidMinutes: UInt32(wait.unpaidMinutes))
        terms?.payBy = policy.payBy(confirmedAt: start)
    }
}

extension [StockLine] {
    /// Returns the leading units of each item, up to as many as `wanted` has of that item at any location.
    fileprivate func limited(toItemsOf wanted: [StockLine]) -> [StockLine] {
        var rest = self
        return wanted.items.flatMap { rest.take($0.quantity, of: $0.sku) }
    }

    /// Removes and returns up to `quantity` units of an item, from the first lines that have it.
    mutating func take(_ quantity: Quantity, of sku: SKU) -> [StockLine] {
        var taken: [StockLine] = []
        var rest = quantity
        for index in indices where self[index].sku == sku && rest > 0 {
            var part = self[index]
            part.quantity = Swift.min(rest, part.quantity)
            self[index].quantity -= part.quantity
            rest -= part.quantity
            taken.append(part)
        }
        removeAll { $0.quantity == 0 }
        return taken
    }

    /// The total of each item, in the order of first appearance.
    var items: [ItemLine] {
        var totals: [SKU: Quantity] = [:]
        for line in self { totals[line.sku, default: 0] += line.quantity }
        return map { $0.sku }.withoutRepeats.map { ItemLine(sku: $0, quantity: totals[$0] ?? 0) }
    }
}

extension Array where Element: Hashable {
    /// The elements in the order of their first appearance.
    var withoutRepeats: [Element] {
        var seen: Set<Element> = []
        return filter { seen.insert($0).inserted }
    }
}
