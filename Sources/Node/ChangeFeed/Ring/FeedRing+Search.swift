import JournalFeed
import Ledger
import NIOCore
import Synchronization

/// Finds the events that a watcher has missed.
extension FeedRing {
    /// The result of searching for the events after a cursor that match a filter.
    enum Search: Sendable {
        case found([FeedEvent], Progress)
        /// The first of the matching events, ending with a complete position; more remain.
        case part([FeedEvent])
        /// Some changes after the cursor are no longer in the ring.
        case compacted(Progress)
        /// The ring hasn't reached the cursor yet.
        case ahead(Progress)
    }

    /// Finds the matching events after `cursor`, up to `countMax` plus the rest of the last position.
    func search(
        _ filter: FeedFilter,
        after cursor: Position,
        _ mode: FeedMode,
        countMax: Int
    ) -> Search {
        content.withLock { content in
            let progress = Self.progress(for: filter, mode, after: cursor, content)
            guard cursor >= progress.floor else { return .compacted(progress) }
            guard cursor <= progress.position else { return .ahead(progress) }
            let cached = (0..<content.slots.count).partitionPoint { offset in
                content.slots[offset: offset].record.position > cursor
            }
            let all = content.first + UInt64(cached)..<progress.next
            // With more matches than this, a linear scan finds the first of them faster than the index does.
            let most = max(countMax, all.count / 16)
            let keys = filter.keys
            let indexed =
                keys.map { numbers(of: $0, from: all.lowerBound, mode, most, content) }
                ?? numbers(at: filter.locations, from: all.lowerBound, most, content)
            let wanted = indexed == nil ? keys.map(Set.init) : nil

            func search(_ candidates: some Sequence<UInt64>) -> Search {
                var found: [FeedEvent] = []
                for number in candidates {
                    let slot = content[number]
                    guard let scope = filter.scope(of: slot.record),
                        mode == .log
                            || (scope == .overall ? slot.overallIsLast : slot.atLocationIsLast)
                    else { continue }
                    if let wanted, slot.record.key(scope).map(wanted.contains) != true { continue }
                    if found.count >= countMax, found.last?.record.position != slot.record.position
                    {
                        return .part(found)
                    }
                    found.append(FeedEvent(record: slot.record, scope: scope))
                }
                return .found(found, progress)
            }
            return indexed.map { search($0.sorted()) } ?? search(all)
        }
    }

    /// Returns the numbers of the keys' records by following their back links, or nil if there are over `countMax`.
    private func numbers(
        of keys: [FeedKey],
        from first: UInt64,
        _ mode: FeedMode,
        _ countMax: Int,
        _ content: Content
    ) -> [UInt64]? {
        var numbers: [UInt64] = []
        for key in keys {
            var number = content.last[key] ?? 0
            while number >= first {
                guard numbers.count < countMax else { return nil }
                numbers.append(number)
                if mode == .latest { break }
                let slot = content[number]
                number =
                    slot.record.key(.overall) == key
                    ? slot.previousOverall : slot.previousAtLocation
            }
        }
        return numbers
    }

    /// Returns the numbers of the locations' records, or nil if there are over `countMax` or no location is given.
    private func numbers(
        at locations: [LocationID],
        from first: UInt64,
        _ countMax: Int,
        _ content: Content
    ) -> [UInt64]? {
        guard !locations.isEmpty else { return nil }
        var numbers: [UInt64] = []
        for location in locations {
            var number = first - 1
            while let next = content.locationRows.next(after: number, of: location) {
                guard numbers.count < countMax else { return nil }
                numbers.append(next)
                number = next
            }
        }
        return numbers
    }
}

/// A record with the scope in which one watcher receives it.
struct FeedEvent: Sendable {
    var record: FeedRecord
    var scope: FeedRecord.Scope
}
