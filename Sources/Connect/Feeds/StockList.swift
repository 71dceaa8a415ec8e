import ConnectSupport
import Ledger
import LedgerAPI
import LedgerClient

/// One item at one location, as a sales channel may show it.
struct StockListRow: Equatable, Sendable {
    var sku: SKU
    var location: Location
    var stock: OnlineStock
    /// The location's price, or else the item's, or nil if neither has one.
    var price: Money?
    var measure: Measure
    /// The item's present SKU, if the row repeats another for the channels that still know an alias.
    var aliasOf: SKU?
}

/// Reads the stock of all active items, a few at a time, so that memory grows with neither the catalogue nor the chain.
struct StockList {
    private let client: EstoqueClient
    /// The position that every row includes; a row may also include later writes.
    let position: Position
    private let locations: [LocationID: Location]

    /// About as many levels as one request reads, so that it doesn't keep a node from its writes for long.
    private static let levelsPerRequest = 2_000

    init(client: EstoqueClient) async throws {
        self.client = client
        position = try await client.currentPosition()
        let all = try await PageRequest.large(from: position).allRows {
            try await client.locations($0)
        }
        locations = Dictionary(all.filter { $0.state != .closed }.map { ($0.id, $0) }) { $1 }
    }

    /// Passes the rows of the open locations to `body` in chunks, by item and then by location.
    func read(body: ([StockListRow]) async throws -> Void) async throws {
        let fitting = Self.levelsPerRequest / max(1, locations.count)
        let size = min(max(1, fitting), APILimits.skusPerReadMax)
        try await PageRequest.large(from: position).forEachPage {
            try await client.searchItems(includeArchived: false, page: $0)
        } body: { items, _ in
            for start in stride(from: 0, to: items.count, by: size) {
                try await body(rows(of: items[start...].prefix(size)))
            }
        }
    }

    private func rows(of items: ArraySlice<Item>) async throws -> [StockListRow] {
        let aliases = Dictionary(items.map { ($0.sku, $0.aliases) }) { $1 }
        let found = try await client.onlineStock(
            of: items.map(\.sku),
            .session(minPosition: position)
        )
        return found.value.flatMap { level -> [StockListRow] in
            guard let location = locations[level.location] else { return [] }
            return ([level.sku] + aliases[level.sku, default: []]).map { sku in
                StockListRow(
                    sku: sku,
                    location: location,
                    stock: level.stock,
                    price: level.price,
                    measure: found.measures[level.sku],
                    aliasOf: sku == level.sku ? nil : level.sku
                )
            }
        }
    }
}
