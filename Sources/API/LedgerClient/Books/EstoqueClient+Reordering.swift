public import Ledger
public import LedgerAPI

/// Suggestions for reordering.
extension EstoqueClient {
    /// Returns a page of suggestions, by item and then by location; a short or empty page need not be the last.
    ///
    /// `serviceLevel` is a percentage, and `coverDays` the days of demand between a suggested minimum and maximum.
    /// Without them, the node uses 95 and 14.
    public func reorderSuggestions(
        _ filter: ReorderSuggestion.Filter = .needed,
        at location: LocationID? = nil,
        of sku: SKU? = nil,
        serviceLevel: UInt32? = nil,
        coverDays: UInt32? = nil,
        _ page: PageRequest = PageRequest()
    ) async throws(EstoqueError) -> ReadResult<Page<ReorderSuggestion>> {
        var query = ProtoListSuggestionsRequest()
        query.filter = .init(filter)
        query.locationID = location?.text ?? ""
        query.sku = sku?.text ?? ""
        query.serviceLevel = serviceLevel ?? 0
        query.coverDays = coverDays ?? 0
        return try await list(query, page, \.suggestions, ReorderSuggestion.init)
    }

    /// Returns the minimums of those levels that have one, as of `minPosition` or later.
    package func minimums(
        of levels: [LevelIdentifiers],
        minPosition: Position
    ) async throws(EstoqueError) -> [LevelIdentifiers: Quantity] {
        var minimums: [LevelIdentifiers: Quantity] = [:]
        for start in stride(from: 0, to: levels.count, by: LevelIdentifiers.perRequestMax) {
            let chunk = Array(levels[start...].prefix(LevelIdentifiers.perRequestMax))
            var query = ProtoGetMinimumsRequest()
            query.minPosition = minPosition.rawValue
            query.levels = chunk.map { level in
                var proto = ProtoGetMinimumsRequest.Level()
                (proto.sku, proto.locationID) = (level.sku.text, level.location.text)
                return proto
            }
            let answer = try await ask(query)
            for (index, level) in chunk.enumerated() {
                minimums[level] = answer.minimums[UInt32(index)]
            }
        }
        return minimums
    }
}
