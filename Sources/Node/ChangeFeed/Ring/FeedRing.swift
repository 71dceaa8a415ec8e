import HTTPCommon
import JournalFeed
import Ledger
import NIOCore
import Synchronization

/// The newest changes, in order, shared by the feed's source and by the hubs of all loops.
///
/// Records are numbered 1, 2, 3, …; each knows the number of the one before it with the same key, so
/// that a watcher of few keys finds what it missed without looking through everything; nor does one of locations.
///
/// Invariants: whatever changed behind `floor` up to `position` is here, or a gap says that it isn't;
/// positions never fall.
final class FeedRing: Sendable {
    /// The range of the log that the ring covers, and how stale its end may be.
    struct Progress: Sendable {
        /// Everything up to here has been told.
        var position: Position
        /// Behind this there is everything; a cursor before it has missed something.
        var floor: Position
        /// The number that the next record gets.
        var next: UInt64
        /// How old that may be; nil when unknown.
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
        /// The numbers of the records before with the same keys; 0 without any.
        var previousOverall: UInt64
        var previousAtLocation: UInt64
        /// No later record has that key.
        var overallIsLast = true
        var atLocationIsLast = true
    }

    struct Content {
        var slots = CircularBuffer<Slot>()
        var first: UInt64 = 1
        var last: [FeedKey: UInt64] = [:]
        var locationRows = LocationRows()
        /// In order, all behind the floor.
        var gaps: [FeedGap] = []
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

    /// The same for one filter: its floor is behind the gaps that concern it.
    func progress(for filter: FeedFilter) -> Progress {
        content.withLock { Self.progress(for: filter, $0) }
    }

    static func progress(for filter: FeedFilter, _ content: Content) -> Progress {
        var progress = content.progress
        if let gap = content.gaps.last(where: { $0.concerns(filter) }) {
            progress.floor = max(progress.floor, gap.position)
        }
        return progress
    }

    // MARK: - The source's side

    /// Appends what a batch has brought, which ends at `position`; with each gap comes a record at least.
    func append(_ records: [FeedRecord], gaps: [FeedGap] = [], through position: Position) {
        content.withLock { content in
            for var gap in gaps {
                gap.number = content.progress.next
                content.gaps.append(gap)
            }
            for record in records { append(record, &content) }
            // Who would have to begin anew at one that is forgotten begins anew now.
            while content.gaps.count > gapsMax { dropFirst(through: content.gaps[0], &content) }
            content.progress.position = max(content.progress.position, position)
        }
    }

    /// What is here is as fresh as this.
    func confirmFreshness(_ freshness: Freshness?) {
        content.withLock { $0.progress.freshness = freshness }
    }

    /// Begins anew behind a position: nothing is known of what was before.
    func clear(at position: Position) {
        content.withLock { content in
            content.slots.removeAll()
            content.last.removeAll()
            content.locationRows = LocationRows()
            content.gaps.removeAll()
            // A gap in the numbers tells the hubs that they missed something.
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
        content.slots.append(slot)
        if content.slots.count > recordsMax { dropFirst(&content) }
    }

    private func dropFirst(_ content: inout Content) {
        let record = content.slots.removeFirst().record
        for case let key? in [record.key(.overall), record.key(.atLocation)]
        where content.last[key] == content.first {
            content.last[key] = nil
        }
        content.locationRows.drop(through: content.first)
        content.first += 1
        content.progress.floor = record.position
        while let gap = content.gaps.first, gap.position <= record.position {
            content.gaps.removeFirst()
        }
    }

    /// Forgets a gap with all records up to its position.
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
