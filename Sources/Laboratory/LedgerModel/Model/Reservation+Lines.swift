import Ledger

/// The model's own ways to read and edit the lines of a reservation.
extension Reservation {
    /// The line of a level that the reservation has.
    subscript(pair: NaiveLedger.Pair) -> ReservationLine {
        get { lines[index(of: pair)] }
        set { lines[index(of: pair)] = newValue }
    }

    func index(of pair: NaiveLedger.Pair) -> Int { lines.prefix { $0.pair != pair }.count }

    func has(_ pair: NaiveLedger.Pair) -> Bool { index(of: pair) < lines.count }

    var openLines: [StockLine] { stockLines { $0.open } }
    var waitingLines: [StockLine] { stockLines { $0.waiting } }
    var outstandingLines: [StockLine] { stockLines { $0.open + $0.waiting } }

    /// The units that nobody else can get: the open ones, and those that a wait reserves elsewhere.
    var linesWithBacking: [StockLine] { openLines + (wait?.backing ?? []) }

    /// The waiting units that a store is asked for.
    var askedLines: [StockLine] {
        guard let wait, wait.kind == .request else { return [] }
        return waitingLines.filter { wait.stores.contains($0.location) }
    }

    /// The waiting units of a confirmed order that no store is asked for.
    var lostLines: [StockLine] {
        state == .confirmed ? waitingLines.filter { !askedLines.contains($0) } : []
    }

    /// The locations from which the customer is still to get something.
    var senders: [LocationID] { outstandingLines.map(\.location).distinct }

    var isCollected: Bool { recipient?.isDelivery == false }

    var hasBacking: Bool { wait?.backing.isEmpty == false }

    /// The reservation in its final state, if it has no outstanding units.
    var closedIfDone: Reservation {
        guard outstandingLines.isEmpty else { return self }
        var closed = self
        closed.state = lines.contains { $0.fulfilled > 0 } ? .fulfilled : .released
        return closed
    }

    /// The order as it will be after any waiting cancellation that a payment can't avert.
    var onceCancelled: Reservation {
        var order = self
        if let wait, wait.kind == .cancellation, !wait.ifOverdue { order.strike(wait.lines) }
        return order
    }

    private func stockLines(_ units: (ReservationLine) -> Quantity) -> [StockLine] {
        lines.filter { units($0) > 0 }.map { $0.pair.line(units($0)) }
    }

    mutating func take(step: OrderRouting.Step) {
        if routing == nil { routing = OrderRouting(lastStep: step) }
        routing?.lastStep = step
    }

    /// Adds units to a hold, of which those in `waiting` are not reserved.
    mutating func add(_ units: [StockLine], waiting: [StockLine]) {
        for line in units {
            if !has(line.pair) {
                lines.append(ReservationLine(sku: line.sku, location: line.location, requested: 0))
            }
            self[line.pair].requested += line.quantity
        }
        for line in waiting { self[line.pair].waiting += line.quantity }
    }

    /// Cancels units, the waiting ones first.
    mutating func strike(_ units: [StockLine]) {
        for line in units {
            self[line.pair].waiting = max(0, self[line.pair].waiting - line.quantity)
            self[line.pair].released += line.quantity
        }
    }

    /// Whether a location's line of an item would have one agreed price and total, if these units joined it.
    func hasOnePrice(for units: [StockLine], at location: LocationID) -> Bool {
        let pairs = units.flatMap { [$0.pair, NaiveLedger.Pair($0.sku, location)] }.filter(has)
        return pairs.allSatisfy { one in
            pairs.allSatisfy {
                let (left, right) = (index(of: $0), index(of: one))
                return $0.sku != one.sku
                    || terms?.prices[left] == terms?.prices[right]
                        && offered(left) == offered(right)
            }
        }
    }

    /// Moves units with their price to a location, where they are reserved; waiting ones go first, but not with goods.
    mutating func shift(_ units: StockLine, to location: LocationID, withGoods: Bool = false) {
        let (old, new) = (index(of: units.pair), NaiveLedger.Pair(units.sku, location))
        if !has(new), let agreed = terms {
            terms?.prices.append(agreed.prices[old])
            if !agreed.decimals.isEmpty { terms?.decimals.append(agreed.decimals[old]) }
            terms?.lineTotals += agreed.lineTotals.elements(at: [old])
            terms?.lineQuantities += agreed.lineQuantities.elements(at: [old])
        }
        add([new.line(units.quantity)], waiting: [])
        lines[old].requested -= units.quantity
        if !withGoods { lines[old].waiting = max(0, lines[old].waiting - units.quantity) }
        if lines[old].requested == 0 {
            lines.remove(at: old)
            terms?.prices.remove(at: old)
            if terms?.decimals.isEmpty == false { terms?.decimals.remove(at: old) }
            if terms?.lineTotals.isEmpty == false {
                terms?.lineTotals.remove(at: old)
                terms?.lineQuantities.remove(at: old)
            }
        }
        let former = ((routing?.formerLocations ?? []) + [units.location]).distinct
            .filter { location in !lines.contains { $0.location == location } }
        routing?.formerLocations = former
    }
}

extension NaiveLedger.Pair {
    func line(_ units: Quantity) -> StockLine {
        StockLine(sku: sku, location: location, quantity: units)
    }
}

extension [StockLine] {
    /// The total of each item, in the order of first appearance.
    var totals: [ItemLine] {
        map(\.sku).distinct.map { sku in
            ItemLine(sku: sku, quantity: filter { $0.sku == sku }.reduce(0) { $0 + $1.quantity })
        }
    }

    /// Removes up to `units` of an item from the first lines that have any, and returns them.
    mutating func draw(_ units: Quantity, of sku: SKU) -> [StockLine] {
        guard units > 0, let index = firstIndex(where: { $0.sku == sku }) else { return [] }
        let first = self[index].pair.line(Swift.min(units, self[index].quantity))
        self[index].quantity -= first.quantity
        if self[index].quantity == 0 { remove(at: index) }
        return [first] + draw(units - first.quantity, of: sku)
    }
}

extension Array where Element: Equatable {
    /// The elements in the order of their first appearance.
    var distinct: [Element] { reduce([]) { $0.contains($1) ? $0 : $0 + [$1] } }
}
