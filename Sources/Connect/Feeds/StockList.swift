import ConnectSupport
import Ledger
import LedgerClient

/// One item at one location, as a sales channel may show it.
struct StockListRow: Equatable, Sendable {
    var sku: SKU
    var location: LocationID
    /// The units that may be sold, as in `/v1/availability` but without its cap.
    var available: Quantity
    /// The location's price, or else the item's, or nil if neither has one.
    var price: Money?
    var measure = Measure.piece
    /// The item's present SKU, if the row repeats another for the channels that still know an alias.
    var aliasOf: SKU?
}

/// Reads the stock of all active items, one location at a time, so that memory follows the catalogue and not the chain.
struct StockList {
    let client: EstoqueClient
    /// The position that every page includes; later pages may also include later writes.
    private let position: Position
    let locations: [Location]
    /// The price of each active item.
    private let prices: [SKU: Money?]
    private let measures: Measures
    private let renames: Renames

    init(client: EstoqueClient) async throws {
        self.client = client
        position = try await client.currentPosition()
        let first = PageRequest.large(from: position)
        locations = try await first.allRows { try await client.locations($0) }
            .filter { $0.state != .closed }
        var prices: [SKU: Money?] = [:]
        var measures = Measures()
        var renames = Renames()
        try await first.forEachPage {
            try await client.searchItems(includeArchived: false, page: $0)
        } body: { items, _ in
            for item in items {
                let price = Money(amount: item.price, currency: item.currency)
                prices.updateValue(item.currency.isEmpty ? nil : price, forKey: item.sku)
                measures[item.sku] = item.measure
                renames.note(item)
            }
        }
        self.prices = prices
        self.measures = measures
        self.renames = renames
    }

    /// Passes the rows of one location to `body`, a page at a time.
    func read(_ location: LocationID, body: ([StockListRow]) async throws -> Void) async throws {
        let first = PageRequest.large(from: position)
        var ownPrices: [SKU: Money] = [:]
        for offer in try await first.allRows(of: { try await client.offers(at: location, $0) }) {
            ownPrices[offer.sku] = offer.price
        }
        // A lost agent's database may have sold the frozen units, so no channel may show them.
        var frozen: [SKU: Quantity] = [:]
        let allotments = try await first.allRows { try await client.allotments(at: location, $0) }
        for view in allotments where view.allotment.frozen > 0 {
            frozen[view.sku] = view.allotment.frozen
        }
        try await first.forEachPage {
            try await client.levels(at: location, $0)
        } body: { levels, _ in
            try await body(
                levels.compactMap { view -> StockListRow? in
                    guard let itemPrice = prices[view.sku] else { return nil }
                    let allotted = view.level.allotted - frozen[view.sku, default: 0]
                    return StockListRow(
                        sku: view.sku,
                        location: location,
                        available: max(0, view.level.availableOnline + allotted),
                        price: ownPrices[view.sku] ?? itemPrice,
                        measure: measures[view.sku]
                    )
                }.flatMap(underEverySKU)
            )
        }
    }

    private func underEverySKU(_ row: StockListRow) -> [StockListRow] {
        [row]
            + renames.aliases(of: row.sku).map { alias in
                var copy = row
                (copy.sku, copy.aliasOf) = (alias, row.sku)
                return copy
            }
    }
}
