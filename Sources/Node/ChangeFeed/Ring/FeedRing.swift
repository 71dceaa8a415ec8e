import HTTPCommon
import JournalFeed
import Ledger
import NIOCore
import Synchronization

/// A ring buffer of the newest changes, which the source appends to and the hubs of all event loops read.
///
/// Records are numbered from 1. Each links to the previous record with the same key, and records are also indexed by
/// location, so a watcher with a narrow filter finds what it missed without a full scan.
/// Invariants: every change after `floor` and up to `position` is in the ring or covered by a `FeedGap`, and positions
/// never decrease.
final class FeedRing: Sendable {
    /// The range of the log that the ring covers, and how stale its end may be.
    struct Progress: Sendable {
        /// The ring has every change up to this position.
        var position: Position
        /// The oldest usable cursor; the ring has every change after it.
        var floor: Position
        /// The number that the next record gets.
        var next: UInt64
        /// The staleness bound of the ring's content, or nil if it is unknown.
        var freshness: Freshness?
    }

    /// A record as a hub reads it, with whether it is the latest one for its key in each scope.
    struct Update: Sendable {
        var record: FeedRecord
        var number: UInt64
        var overallIsLast: Bool
        var atLocationIsLast: Bool
    }

    struct Slot {
        var record: FeedRecord
        /// The numbers of the previous records with the same keys, or 0 if there is none.
        var previousOverall: UInt64
        var previousAtLocation: UInt64
        /// Whether this is the newest record with its key in that scope.
        var overallIsLast = true
        var atLocationIsLast = true
    }

    struct Content {
        var slots = CircularBuffer<Slot>()
        var first: UInt64 = 1
        var last: [FeedKey: UInt64] = [:]
        var locationRows = LocationRows()
        /// The gaps after the floor, in order.
        var gaps: [FeedGap] = []
        /// The numbers of the records with later stock, in order.
        var withLaterStock = CircularBuffer<UInt64>()
        var progress = Progress(position: Position(0), floor: Position(0), next: 1)

        subscript(number: UInt64) -> Slot {
            get { slots[offset: Int(number - first)] }
            set { slots[offset: Int(number - first)] = newValue }
        }
    }

    let content = Mutex(Content())
    private let recordsMax: Int
    private let gapsMax: Int

    init(recordsMax: Int, gapsMax: Int = 16) {
        self.recordsMax = recordsMax
        self.gapsMax = gapsMax
    }

    var progress: Progress { content.withLock { $0.progress } }
    var count: Int { content.withLock { $0.slots.count } }

    /// Returns the progress for one watcher, whose floor is raised past anything that it would miss.
    func progress(for filter: FeedFilter, _ mode: FeedMode) -> Progress {
        content.withLock { Self.progress(for: filter, mode, after: Position(0), $0) }
    }

    /// Like `progress(for:_:)`, but the floor is exact only if it is above `cursor`.
    static func progress(
        for filter: FeedFilter,
        _ mode: FeedMode,
        after cursor: Position,
        _ content: Content
    ) -> Progress {
        var progress = content.progress
        if let gap = content.gaps.last(where: { $0.concerns(filter) }) {
            progress.floor = max(progress.floor, gap.position)
        }
        guard mode == .log, !content.withLaterStock.isEmpty else { return progress }
        let keys = filter.keys.map(Set.init)
        for number in content.withLaterStock.reversed() {
            let record = content[number].record
            guard record.position > cursor else { break }
            guard let key = filter.scope(of: record).flatMap(record.key),
                keys?.contains(key) ?? true
            else { continue }
            progress.floor = max(progress.floor, record.position)
            break
        }
        return progress
    }

    // MARK: - The source's side

    /// Appends a batch that ends at `position`; each gap must come with at least one record.
    func append(_ records: [FeedRecord], gaps: [FeedGap] = [], through position: Position) {
        content.withLock { content in
            for var gap in gaps {
                gap.number = content.progress.next
                content.gaps.append(gap)
            }
            for record in records { append(record, &content) }
            // Forgetting a gap raises the floor past it, so that a cursor from before the gap is still rejected.
            while content.gaps.count > gapsMax { dropFirst(through: content.gaps[0], &content) }
            content.progress.position = max(content.progress.position, position)
        }
    }

    /// Records the staleness bound of the ring's current content.
    func confirmFreshness(_ freshness: Freshness?) {
        content.withLock { $0.progress.freshness = freshness }
    }

    /// Empties the ring and restarts it at a position, which makes all earlier cursors too old.
    func clear(at position: Position) {
        content.withLock { content in
            content.slots.removeAll()
            content.last.removeAll()
            content.locationRows = LocationRows()
            content.gaps.removeAll()
            content.withLaterStock.removeAll()
            // Skipping a number tells the hubs that they have missed records.
            content.progress.next += 1
            content.first = content.progress.next
            content.progress.floor = position
            content.progress.position = position
            content.progress.freshness = nil
        }
    }

    private func append(_ record: FeedRecord, _ content: inout Content) {
        let number = content.progress.next
        content.progress.next += 1
        var slot = Slot(record: record, previousOverall: 0, previousAtLocation: 0)
        if let key = record.key(.overall) {
            slot.previousOverall = content.last.updateValue(number, forKey: key) ?? 0
            if slot.previousOverall > 0 { content[slot.previousOverall].overallIsLast = false }
        }
        if let key = record.key(.atLocation) {
            slot.previousAtLocation = content.last.updateValue(number, forKey: key) ?? 0
            if slot.previousAtLocation > 0 {
                content[slot.previousAtLocation].atLocationIsLast = false
            }
        }
        if let location = record.location { content.locationRows.add(number, at: location) }
        if record.hasLaterStock { content.withLaterStock.append(number) }
        content.slots.append(slot)
        if content.slots.count > recordsMax { dropFirst(&content) }
    }

    private func dropFirst(_ content: inout Content) {
        let record = content.slots.removeFirst().record
        for case let key? in [record.key(.overall), record.key(.atLocation)]
        where content.last[key] == content.first {
            content.last[key] = nil
        }
        if record.hasLaterStock { content.withLaterStock.removeFirst() }
        content.locationRows.drop(through: content.first)
        content.first += 1
        content.progress.floor = record.position
        while let gap = content.gaps.first, gap.position <= record.position {
            content.gaps.removeFirst()
        }
    }

    /// Drops a gap and all records up to its position.
    private func dropFirst(through gap: FeedGap, _ content: inout Content) {
        while let first = content.slots.first, first.record.position <= gap.position {
            dropFirst(&content)
        }
        content.progress.floor = max(content.progress.floor, gap.position)
        content.gaps.removeAll { $0.position <= gap.position }
    }

    // MARK: - The hubs' side

    /// The records and gaps that a hub has not read yet.
    struct Updates: Sendable {
        /// The number of the oldest record that the ring still has.
        var first: UInt64
        var items: [Update]
        var gaps: [FeedGap]
        var progress: Progress
    }

    /// Returns the records from a number on, or from the oldest one if some of them are gone.
    func updates(from wanted: UInt64) -> Updates {
        content.withLock { content in
            let number = max(wanted, content.first)
            var items: [Update] = []
            items.reserveCapacity(Int(content.progress.next - number))
            for number in number..<content.progress.next {
                items.append(item(number, content))
            }
            let gaps = content.gaps.filter { $0.number >= number }
            return Updates(
                first: content.first,
                items: items,
                gaps: gaps,
                progress: content.progress
            )
        }
    }

    private func item(_ number: UInt64, _ content: Content) -> Update {
        let slot = content[number]
        return Update(
            record: slot.record,
            number: number,
            overallIsLast: slot.overallIsLast,
            atLocationIsLast: slot.atLocationIsLast
        )
    }
}
