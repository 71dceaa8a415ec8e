import Ledger

/// Marks changes that are missing from the ring, because a location with too many items changed.
///
/// Watchers of that whole location, or of everything, are reset. Records are still produced for the SKUs in watchers'
/// filters, so a watcher of only those SKUs has no gap.
struct FeedGap: Sendable {
    /// The location that changed.
    let location: LocationID
    /// The items for which records were produced despite the gap.
    let reportedSKUs: Set<SKU>
    let position: Position
    /// The number of the ring's next record at the time of the gap.
    var number: UInt64 = 0

    /// Returns whether the gap hides changes that match the filter.
    func concerns(_ filter: FeedFilter) -> Bool {
        guard filter.locations.isEmpty || filter.names(location) else { return false }
        return filter.skus.isEmpty || !filter.skus.allSatisfy(reportedSKUs.contains)
    }
}
