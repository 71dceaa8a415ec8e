/// What reordering knows about one item at one location.
package struct Shelf: Equatable, Sendable {
    /// The units on hand that are neither promised nor damaged, including allotted ones.
    package var sellable: Int64
    /// The units that were shipped or ordered and have not arrived.
    package var incoming: Int64 = 0
    /// The units for this location in draft orders, and in transfers that have yet to ship them.
    package var draftedIn: Int64 = 0
    /// The units that open transfers have yet to ship from this location.
    package var draftedOut: Int64 = 0
    /// The part of `incoming` and `draftedIn` that can't be relied on, because it is overdue or distant.
    package var doubtful: Int64 = 0
    /// The stored minimum and maximum, or else the suggested ones.
    package var bounds: StockBounds?
    package var isWarehouse = false

    package init(sellable: Int64, bounds: StockBounds?) {
        self.sellable = sellable
        self.bounds = bounds
    }

    /// The units that will be sellable once everything that is planned for the near future has happened.
    package var expected: Int64 { sellable + incoming + draftedIn - draftedOut - doubtful }

    /// The units that fill the shelf to its maximum, or 0 while it is above its minimum.
    package var need: Int64 {
        guard let bounds, expected <= bounds.minimum else { return 0 }
        return min(max(0, bounds.maximum - expected), StockBounds.quantityMax)
    }

    /// The units that the location can ship now without needing a refill itself.
    ///
    /// A warehouse stays above its minimum and a store keeps its maximum. A store whose demand is unknown keeps all.
    var surplus: Int64 {
        let free = sellable - draftedOut
        guard let bounds else { return isWarehouse ? max(0, free) : 0 }
        let retained = isWarehouse ? min(bounds.minimum + 1, bounds.maximum) : bounds.maximum
        return max(0, free - retained)
    }
}

/// Units that a shelf should get from one source.
package struct Refill: Equatable, Sendable {
    package enum Source: Equatable, Sendable {
        /// A transfer from the shelf with this index.
        case transfer(from: Int)
        case purchase
    }

    package var source: Source
    package var quantity: Int64

    package init(_ quantity: Int64, _ source: Source) {
        self.source = source
        self.quantity = quantity
    }
}

extension [Shelf] {
    /// Plans the refills of one item's shelves, and returns them under the index of each shelf that needs any.
    ///
    /// The emptiest shelves are served first, from warehouses and then from stores, the largest surplus first. A shelf
    /// that is still at its minimum after that buys the rest, rounded up to whole packs. Once all refills are drafted,
    /// the same shelves need none.
    package func refills(packSize: Int64) -> [Int: [Refill]] {
        let needy = indices.filter { self[$0].need > 0 }
            .sorted { (self[$0].fullness, $0) < (self[$1].fullness, $1) }
        guard !needy.isEmpty else { return [:] }
        // The next donor is the last one.
        var donors = indices.map { (index: $0, surplus: self[$0].surplus) }
            .filter { $0.surplus > 0 }
            .sorted {
                (self[$0.index].isWarehouse ? 1 : 0, $0.surplus, $1.index)
                    < (self[$1.index].isWarehouse ? 1 : 0, $1.surplus, $0.index)
            }
        var plan: [Int: [Refill]] = [:]
        for index in needy {
            var shelf = self[index]
            var missing = shelf.need
            while missing > 0, var donor = donors.popLast() {
                let quantity = Swift.min(missing, donor.surplus)
                plan[index, default: []].append(Refill(quantity, .transfer(from: donor.index)))
                shelf.draftedIn += quantity
                missing -= quantity
                donor.surplus -= quantity
                if donor.surplus > 0 { donors.append(donor) }
            }
            guard missing > 0, shelf.need > 0 else { continue }
            let packs = Swift.min((missing - 1) / packSize + 1, StockBounds.quantityMax / packSize)
            plan[index, default: []].append(Refill(packs * packSize, .purchase))
        }
        return plan
    }
}

extension Shelf {
    /// The expected units as a share of the maximum.
    fileprivate var fullness: Double { Double(expected) / Double(max(1, bounds?.maximum ?? 1)) }
}
