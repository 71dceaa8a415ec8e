import Ledger

/// Chooses the locations for a batch of orders, and remembers which units the earlier orders have taken.
struct StockLeft {
    private let locations: [LocationID]
    private var taken: [SKU: [LocationID: Quantity]] = [:]

    init(at locations: [LocationID]) { self.locations = locations }

    /// Returns the parts of each of the goods.
    ///
    /// Units that were placed `before` stay, and the others add the fewest parcels.
    mutating func place(_ goods: [Statement.Goods], after before: [StockLine]) -> [[StockLine]] {
        let earlier = Dictionary(grouping: before, by: \.sku)
        var wanted = goods.map(\.quantity)
        var parts: [[StockLine]] = goods.indices.map { line in
            (earlier[goods[line].item.sku] ?? []).compactMap { part in
                let quantity = min(part.quantity, wanted[line])
                wanted[line] -= quantity
                guard quantity > 0 else { return nil }
                return StockLine(sku: part.sku, location: part.location, quantity: quantity)
            }
        }
        func take(_ quantity: Quantity, ofLine line: Int, at location: LocationID) {
            guard quantity > 0 else { return }
            let sku = goods[line].item.sku
            wanted[line] -= quantity
            taken[sku, default: [:]][location, default: 0] += quantity
            if let index = parts[line].firstIndex(where: { $0.location == location }) {
                parts[line][index].quantity += quantity
            } else {
                parts[line].append(StockLine(sku: sku, location: location, quantity: quantity))
            }
        }
        func takeAll(at location: LocationID) {
            for line in goods.indices {
                let units = left(of: goods[line].item, at: location)
                take(min(wanted[line], units), ofLine: line, at: location)
            }
        }

        let used = Set(parts.joined().map(\.location))
        locations.filter(used.contains).forEach(takeAll)
        fewestLocations(for: wanted, of: goods.map(\.item)).forEach(takeAll)
        let parcels = Set(parts.joined().map(\.location))
        for line in goods.indices where wanted[line] > 0 {
            take(wanted[line], ofLine: line, at: fallback(for: goods[line].item, parcels))
        }
        return parts
    }

    private func left(of item: LedgerItem, at location: LocationID) -> Quantity {
        max(0, (item.stock[location]?.promisable ?? 0) - (taken[item.sku]?[location] ?? 0))
    }

    private func fewestLocations(for wanted: [Quantity], of items: [LedgerItem]) -> [LocationID] {
        let candidates = locations.map { location in
            ParcelPlan.Candidate(
                units: zip(items, wanted).map { min($1, left(of: $0, at: location)) },
                isConnected: items.allSatisfy { $0.stock[location]?.isConnected != false }
            )
        }
        let covered = wanted.indices.map { line in
            min(wanted[line], candidates.reduce(0) { $0 + $1.units[line] })
        }
        return ParcelPlan.choose(covered, from: candidates).map { locations[$0] }
    }

    /// Returns the location for units that none can promise: where they may be after all, or else will arrive.
    private func fallback(for item: LedgerItem, _ parcels: Set<LocationID>) -> LocationID {
        func rank(_ location: LocationID) -> (Quantity, Int, Int) {
            let stock = item.stock[location]
            return (
                stock.map { $0.available - $0.promisable } ?? 0, stock?.isOffered == true ? 1 : 0,
                parcels.contains(location) ? 1 : 0
            )
        }
        return locations.reduce(locations[0]) { rank($1) > rank($0) ? $1 : $0 }
    }
}
