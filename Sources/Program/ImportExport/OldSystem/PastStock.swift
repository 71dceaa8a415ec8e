import Ledger
import LedgerAPI
import LedgerClient

/// The units of a level that another system's number is compared with.
package enum StockBasis: Sendable {
    /// The units that were available online.
    case available
    /// The units that were neither reserved nor damaged.
    case sellable
    case onHand
}

/// Reads the ledger's numbers at some locations as they were at a past moment.
struct PastStock {
    private let basis: StockBasis
    private let locations: Set<LocationID>
    private let time: LogTime
    private let client: EstoqueClient
    private let position: Position
    /// Whether each location sold online at that moment.
    private var wasOnline: [LocationID: Bool] = [:]
    /// Whether an item was active at that moment, if it has been archived or restored since.
    private var wasActive: [SKU: Bool] = [:]

    init(
        _ basis: StockBasis,
        at locations: Set<LocationID>,
        asOf time: LogTime,
        _ client: EstoqueClient,
        _ position: Position
    ) async throws {
        (self.basis, self.locations, self.time) = (basis, locations, time)
        (self.client, self.position) = (client, position)
        guard basis == .available else { return }
        for location in try await client.locations(from: position) {
            wasOnline[location.id] = location.isOnline
        }
        try await undoLaterEdits()
    }

    /// Goes back through the catalogue's edits since the moment, newest first.
    private mutating func undoLaterEdits() async throws {
        let next = LogTime(microseconds: time.microseconds + 1)
        var query = HistoryQuestion(.all, from: next, pageSize: 1_000, minPosition: position)
        query.kinds = [JournalRow.Kind.upsertItem.word, JournalRow.Kind.upsertLocation.word]
        repeat {
            let page = try await client.history(query).value
            for entry in page.rows {
                switch entry.offeringChange {
                case .item(let sku): wasActive[sku] = entry.reason == .withdrawn
                case .location(let id): wasOnline[id] = entry.reason == .withdrawn
                case .agent, .link, nil: break
                }
            }
            query.pageToken = page.nextPageToken
        } while query.pageToken != nil
    }

    /// Returns the units of each item at each of the locations that had a level of it.
    func units(of items: [Item]) async throws -> [SKU: [LocationID: Quantity]] {
        let past = try await client.read(Set(items.map(\.sku))) { [time, locations] client, sku in
            try await client.stock(of: sku, asOf: .time(time)).value.levels
                .filter { locations.contains($0.location) }
        }
        let present = try await presentStock(ofAllotted: past)
        var units: [SKU: [LocationID: Quantity]] = [:]
        for item in items {
            let isActive = wasActive[item.sku] ?? (item.state == .active)
            for view in past[item.sku] ?? [] {
                let level = LevelIdentifiers(item.sku, at: view.location)
                var stock = present[level]?.with(view.level) ?? OnlineStock(view.level)
                stock.isOffered = isActive && wasOnline[view.location] == true
                units[item.sku, default: [:]][view.location] = quantity(of: stock)
            }
        }
        return units
    }

    /// Reads the levels that had allotted units, because only their present state says whose those are.
    private func presentStock(
        ofAllotted past: [SKU: [LevelView]]
    ) async throws -> [LevelIdentifiers: OnlineStock] {
        guard basis == .available else { return [:] }
        let levels = past.flatMap { sku, views in
            views.filter { $0.level.allotted > 0 }.map { LevelIdentifiers(sku, at: $0.location) }
        }
        var stock: [LevelIdentifiers: OnlineStock] = [:]
        try await client.onlineStock(ofLevels: levels, minPosition: position) { found, _ in
            for one in found { stock[LevelIdentifiers(one.sku, at: one.location)] = one.stock }
        }
        return stock
    }

    private func quantity(of stock: OnlineStock) -> Quantity {
        let level = stock.level
        return switch basis {
        case .available: stock.available
        case .sellable: max(0, level.onHand - level.reserved - level.unavailable)
        case .onHand: max(0, level.onHand)
        }
    }
}
