import Ledger
import LedgerAPI
import LedgerClient

/// Reads what stock events need beside the journal, which doesn't record whether a level is on sale.
///
/// It reads the present state, which may be newer than the row. The last event of each level is still right, because
/// each later change of that state has a row of its own, with further events.
struct OnlineStockReader {
    let client: EstoqueClient
    let filter: EventFilter

    /// Returns the present stock of the levels that the entries' events name.
    func stock(
        movedBy entries: [JournalEntry]
    ) async throws(EstoqueError) -> [LevelIdentifiers: OnlineStock] {
        guard filter.types.contains(.stockChanged), let last = entries.last else { return [:] }
        let levels = Set(entries.flatMap(\.reportedLevels)).filter { filter.includes($0.location) }
        var stock: [LevelIdentifiers: OnlineStock] = [:]
        try await client.onlineStock(ofLevels: Array(levels), minPosition: last.position) {
            found,
            _ in
            for one in found { stock[LevelIdentifiers(one.sku, at: one.location)] = one.stock }
        }
        // An item that has been renamed since its row was read was returned under its new SKU.
        for level in levels where stock[level] == nil {
            let consistency = ReadConsistency.session(minPosition: last.position)
            stock[level] = try await client.onlineStock(
                of: [level.sku],
                at: [level.location],
                consistency
            )
            .value.first?.stock
        }
        return stock
    }

    /// Returns the levels whose available units a row has changed without moving them.
    func levels(
        affectedBy entry: JournalEntry
    ) async throws(EstoqueError) -> [(level: OnlineLevel, measure: Measure)] {
        guard filter.types.contains(.stockChanged) else { return [] }
        switch entry.offeringChange {
        case .item(let sku):
            let found = try await client.onlineStock(
                of: [sku],
                .session(minPosition: entry.position)
            )
            return found.value.filter(\.stock.hasUnits).map { ($0, found.measures[$0.sku]) }
        case .location(let id):
            return try await levels(at: id, from: entry.position) { $0.hasUnits }
        case .agent(let id):
            return try await levels(at: id, from: entry.position) { $0.withheld > 0 }
        case .link, nil: return []
        }
    }

    private func levels(
        at location: LocationID,
        from position: Position,
        where isAffected: (OnlineStock) -> Bool
    ) async throws(EstoqueError) -> [(level: OnlineLevel, measure: Measure)] {
        guard filter.includes(location) else { return [] }
        var affected: [(level: OnlineLevel, measure: Measure)] = []
        var request = PageRequest.large(from: position)
        repeat {
            let page = try await client.levels(at: location, request).value
            let stocked = page.rows.filter { $0.level.onHand > 0 }
                .map { LevelIdentifiers($0.sku, at: location) }
            try await client.onlineStock(ofLevels: stocked, minPosition: position) { found, units in
                affected += found.filter { isAffected($0.stock) }.map { ($0, units[$0.sku]) }
            }
            request.token = page.nextPageToken
        } while request.token != nil
        return affected
    }
}

extension OnlineStock {
    /// Whether any units would be available if the level were offered.
    fileprivate var hasUnits: Bool { OnlineStock(level, allotment: allotment).available > 0 }
}
