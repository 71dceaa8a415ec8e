package import Ledger

/// Fetching what the next commands will read into the processor's cache.
///
/// A reservation reads some ten places of memory that lie far apart, each known only once the one before is there; waiting
/// for them is about a third of its time. Taken step by step for several commands, the waits overlap. Nothing here changes a row
/// or an answer: rows are guessed by their hashes, and a wrong guess fetches in vain.
///
/// Arrays are walked by index: a debug build, whose allocations a test counts, allocates for each element of a sequence.
extension SQLiteLedgerState {
    /// The hashes of rows that are still to be fetched; kept for its room.
    struct Prefetches {
        var owners: [UInt64] = []
        /// `level` is known one step later than the others.
        var lines: [(item: UInt64, location: UInt64, level: UInt64)] = []
    }

    /// More would be gone from the cache before their turn.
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
