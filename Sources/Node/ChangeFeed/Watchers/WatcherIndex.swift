import Ledger

/// Indexes watchers by SKU and location, so that a change visits only the watchers that it may concern.
struct WatcherIndex {
    private var everything: [Watcher] = []
    private var bySKU: [SKU: [Watcher]] = [:]
    /// The watchers whose filters have locations but no SKUs.
    private var byLocationOnly: [LocationID: [Watcher]] = [:]
    /// The watchers whose filters have both SKUs and locations; used only for changes to a location itself.
    private var byLocation: [LocationID: [Watcher]] = [:]

    mutating func insert(_ watcher: Watcher) {
        edit(watcher) { $0.append(watcher) }
    }

    mutating func remove(_ watcher: Watcher) {
        edit(watcher) { list in
            guard let index = list.firstIndex(where: { $0 === watcher }) else { return }
            list.swapAt(index, list.count - 1)
            list.removeLast()
        }
    }

    private mutating func edit(_ watcher: Watcher, _ change: (inout [Watcher]) -> Void) {
        let filter = watcher.request.filter
        if filter.isEverything { change(&everything) }
        for sku in filter.skus { Self.edit(&bySKU, sku, change) }
        for locationID in filter.locations {
            if filter.skus.isEmpty {
                Self.edit(&byLocationOnly, locationID, change)
            } else {
                Self.edit(&byLocation, locationID, change)
            }
        }
    }

    private static func edit<Key: Hashable>(
        _ table: inout [Key: [Watcher]],
        _ key: Key,
        _ change: (inout [Watcher]) -> Void
    ) {
        change(&table[key, default: []])
        if table[key]?.isEmpty == true { table[key] = nil }
    }

    /// Returns up to `max` of the SKUs in the watchers' filters.
    func skus(max: Int) -> Set<SKU> { Set(bySKU.keys.prefix(max)) }

    /// Calls `body` for each watcher that the record may concern.
    func forEach(concernedBy record: FeedRecord, _ body: (Watcher) -> Void) {
        everything.forEach(body)
        if let sku = record.sku { bySKU[sku]?.forEach(body) }
        guard let location = record.location else { return }
        byLocationOnly[location]?.forEach(body)
        if case .location = record.content { byLocation[location]?.forEach(body) }
    }
}
