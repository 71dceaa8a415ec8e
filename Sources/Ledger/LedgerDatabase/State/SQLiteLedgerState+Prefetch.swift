package import Ledger

/// Prefetches the rows that upcoming commands will read into the CPU cache.
///
/// A reservation makes about ten dependent reads of scattered memory, and those cache misses take a third of its time.
/// Prefetching each step for several commands at once overlaps the misses. It never affects a result: rows are guessed
/// by their hashes, and a wrong guess only wastes a fetch.
/// The loops use indices because, in debug builds, iterating over a sequence allocates for each element, and a test
/// counts allocations.
extension SQLiteLedgerState {
    /// The hashes of the rows that remain to be prefetched; the value is reused to keep its capacity.
    struct Prefetches {
        var owners: [UInt64] = []
        /// The hashes for each line; `level` is filled in once the item's and location's keys have been fetched.
        var lines: [(item: UInt64, location: UInt64, level: UInt64)] = []
    }

    /// The maximum number of lines to prefetch; more would be evicted from the CPU cache before their use.
    private static let prefetchedLinesMax = 64

    package mutating func beginPrefetch(for request: Request) {
        filter.prefetch(hasher.hash(request.id))
        switch request.command {
        case .reserve(let command):
            filter.prefetch(hasher.hash(command.reservation))
            let owner = command.owner.slotHash
            holds.owners.index.prefetch(owner)
            prefetches.owners.append(owner)
            beginPrefetch(for: command.lines)
        case .sell(let command):
            filter.prefetch(hasher.hash(command.sale ?? SaleID(request.id)))
            beginPrefetch(for: command.lines)
        default: break
        }
    }

    private mutating func beginPrefetch(for lines: [StockLine]) {
        for index in 0..<min(lines.count, Self.prefetchedLinesMax - prefetches.lines.count) {
            let item = lines[index].sku.slotHash
            itemKeys.index.prefetch(item)
            prefetches.lines.append((item, lines[index].location.slotHash, 0))
        }
    }

    package mutating func finishPrefetches() {
        let lines = prefetches.lines.indices
        for index in lines { itemKeys.prefetchRow(prefetches.lines[index].item) }
        for index in prefetches.owners.indices {
            holds.owners.prefetchEntry(prefetches.owners[index])
        }
        for index in lines {
            guard let item = itemKeys.guess(prefetches.lines[index].item),
                let location = locationKeys.guess(prefetches.lines[index].location)
            else { continue }
            prefetches.lines[index].level = LevelKey(location: location, item: item).slotHash
            levels.index.prefetch(prefetches.lines[index].level)
        }
        for index in lines { levels.prefetchRow(prefetches.lines[index].level) }
        prefetches.owners.removeAll(keepingCapacity: true)
        prefetches.lines.removeAll(keepingCapacity: true)
    }
}
