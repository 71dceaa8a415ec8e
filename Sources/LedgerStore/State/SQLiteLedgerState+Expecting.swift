package import Ledger

/// Fetching what the next commands will read into the processor's cache.
///
/// A reservation reads some ten places of memory that lie far apart, each known only once the one before is there; waiting
/// for them is about a third of its time. Taken step by step for several commands, the waits overlap. Nothing here changes a row
/// or an answer: rows are guessed by their hashes, and a wrong guess fetches in vain.
extension SQLiteLedgerState {
    /// The hashes of what is expected; kept for its room.
    struct Expected {
        var owners: [UInt64] = []
        /// `level` is known one step later than the others.
        var lines: [(item: UInt64, location: UInt64, level: UInt64)] = []
    }

    /// More would be gone from the cache before their turn.
    private static let expectedLinesMax = 64

    package mutating func expect(_ request: Request) {
        filter.prefetch(hasher.hash(request.id))
        switch request.command {
        case .reserve(let command):
            filter.prefetch(hasher.hash(command.reservation))
            let owner = command.owner.slotHash
            holds.owners.index.prefetch(owner)
            expected.owners.append(owner)
            expect(command.lines)
        case .sell(let command):
            filter.prefetch(hasher.hash(command.sale ?? SaleID(request.id)))
            expect(command.lines)
        default: break
        }
    }

    private mutating func expect(_ lines: [StockLine]) {
        for index in 0..<min(lines.count, Self.expectedLinesMax - expected.lines.count) {
            let item = lines[index].sku.slotHash
            itemKeys.index.prefetch(item)
            expected.lines.append((item, lines[index].location.slotHash, 0))
        }
    }

    package mutating func fetchExpected() {
        let lines = expected.lines.indices
        for index in lines { itemKeys.prefetchRow(expected.lines[index].item) }
        for index in expected.owners.indices { holds.owners.prefetchEntry(expected.owners[index]) }
        for index in lines {
            guard let item = itemKeys.guess(expected.lines[index].item),
                let location = locationKeys.guess(expected.lines[index].location)
            else { continue }
            expected.lines[index].level = LevelKey(location: location, item: item).slotHash
            levels.index.prefetch(expected.lines[index].level)
        }
        for index in lines { levels.prefetchRow(expected.lines[index].level) }
        expected.owners.removeAll(keepingCapacity: true)
        expected.lines.removeAll(keepingCapacity: true)
    }
}
