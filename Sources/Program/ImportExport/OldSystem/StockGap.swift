package import Ledger
package import LedgerClient

/// A level at which another system and the ledger disagree.
package struct StockDifference: Equatable, Sendable {
    package var sku: SKU
    package var location: LocationID
    package var shown: Quantity
    /// The ledger's number.
    package var actual: Quantity
    /// Today's price at the location, if there is one.
    package var price: Money?
    package var measure: Measure
}

/// The total of another system's mistakes at one location, or at all.
package struct StockGap: Equatable, Sendable {
    /// The mistakes in one direction.
    package struct Side: Equatable, Sendable {
        package var levels = 0
        /// The number of pieces.
        package var units: Quantity = 0
        /// The quantities of measured items, in steps of their measure.
        package var measured: [Measure: Quantity] = [:]
        /// The units' value in minor units, by currency.
        package var value: [String: Int64] = [:]
        /// The levels at which one system had stock and the other none.
        package var wrongAvailability = 0
    }

    /// The number of levels that either system has.
    package var levels = 0
    /// What the other system showed that wasn't there.
    package var overstated = Side()
    /// What was there that the other system didn't show.
    package var hidden = Side()

    package init() {}

    /// Whether any total is too large to be shown.
    package var isTooLarge: Bool {
        [overstated, hidden].contains {
            ([$0.units] + Array($0.measured.values) + Array($0.value.values))
                .contains(where: \.isTooLarge)
        }
    }

    mutating func add(_ level: StockDifference) {
        levels += 1
        if level.shown > level.actual { overstated.add(level) }
        if level.shown < level.actual { hidden.add(level) }
    }
}

extension StockGap.Side {
    fileprivate mutating func add(_ level: StockDifference) {
        let difference = abs(level.shown - level.actual)
        levels += 1
        if level.measure.isMeasured {
            measured[level.measure, default: 0].add(difference)
        } else {
            units.add(difference)
        }
        if min(level.shown, level.actual) == 0 { wrongAvailability += 1 }
        guard let price = level.price else { return }
        value[price.currency, default: 0].add(
            level.measure.total(of: difference, at: price.amount)
        )
    }
}

/// Compares another system's stock with the ledger's at a past moment, at the locations that the other system lists.
package struct StockComparison: Sendable {
    package private(set) var gaps: [LocationID: StockGap] = [:]
    package private(set) var total = StockGap()
    /// The file's SKUs that the ledger doesn't have, which are left out of all totals.
    package private(set) var unknownSKUs: [SKU] = []

    private let shown: ShownStock

    /// Runs the comparison, and passes each level that differs to `onDifference`.
    package init(
        _ shown: ShownStock,
        with client: EstoqueClient,
        from position: Position,
        asOf time: LogTime,
        basis: StockBasis,
        onDifference: (StockDifference) throws -> Void
    ) async throws {
        self.shown = shown
        let ledger = try await PastStock(basis, at: shown.locations, asOf: time, client, position)
        let ownPrices = try await Self.ownPrices(at: shown.locations, client, position)
        var unknown = Set(shown.units.keys)
        try await PageRequest.large(from: position).forEachPage {
            try await client.searchItems(includeArchived: true, page: $0)
        } body: { items, _ in
            let past = try await ledger.units(of: items)
            for item in items {
                unknown.remove(item.sku)
                for level in levels(of: item, past[item.sku] ?? [:], ownPrices[item.sku] ?? [:]) {
                    gaps[level.location, default: StockGap()].add(level)
                    total.add(level)
                    if level.shown != level.actual { try onDifference(level) }
                }
            }
        }
        unknownSKUs = unknown.sorted()
    }

    private func levels(
        of item: Item,
        _ actual: [LocationID: Quantity],
        _ ownPrices: [LocationID: Money]
    ) -> [StockDifference] {
        let listed = shown.units[item.sku] ?? [:]
        let price = item.currency.isEmpty ? nil : Money(amount: item.price, currency: item.currency)
        return Set(actual.keys).union(listed.keys).sorted().map {
            StockDifference(
                sku: item.sku,
                location: $0,
                shown: listed[$0] ?? 0,
                actual: actual[$0] ?? 0,
                price: ownPrices[$0] ?? price,
                measure: item.measure
            )
        }
    }

    private static func ownPrices(
        at locations: Set<LocationID>,
        _ client: EstoqueClient,
        _ position: Position
    ) async throws -> [SKU: [LocationID: Money]] {
        var prices: [SKU: [LocationID: Money]] = [:]
        try await PageRequest.large(from: position).forEachPage {
            try await client.offers($0)
        } body: { offers, _ in
            for offer in offers where locations.contains(offer.location) {
                prices[offer.sku, default: [:]][offer.location] = offer.price
            }
        }
        return prices
    }
}
