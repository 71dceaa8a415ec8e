import HTTPCommon
import Ledger
import NIOCore
import Node
import Synchronization

/// The newest changes, in order, shared by the feed's source and by the hubs of all loops.
///
/// Records are numbered 1, 2, 3, …; each knows the number of the one before it with the same key, so
/// that a watcher of few keys finds what it missed without looking through everything; nor does one of locations.
///
/// Invariants: whatever changed behind `floor` up to `position` is here, or a gap says that it isn't;
/// positions never fall.
final class FeedRing: Sendable {
    /// How far the feed is.
    struct Standing: Sendable {
        /// Everything up to here has been told.
        var position: Position
        /// Behind this there is everything; a cursor before it has missed something.
        var floor: Position
        /// The number that the next record gets.
        var next: UInt64
        /// How old that may be; nil when unknown.
        var freshness: Freshness?
    }

    /// A record, and whether a later one makes a face of it needless.
    struct Item: Sendable {
        var record: FeedRecord
        var number: UInt64
        var wholeIsLast: Bool
        var placedIsLast: Bool
    }

    struct Slot {
        var record: FeedRecord
        /// The numbers of the records before with the same keys; 0 without any.
        var beforeWhole: UInt64
        var beforePlaced: UInt64
        /// No later record has that key.
        var wholeIsLast = true
        var placedIsLast = true
    }

    struct Content {
        var slots = CircularBuffer<Slot>()
        var first: UInt64 = 1
        var last: [FeedKey: UInt64] = [:]
        var places = LocationRows()
        /// In order, all behind the floor.
        var gaps: [FeedGap] = []
        var standing = Standing(position: Position(0), floor: Position(0), next: 1)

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

    var standing: Standing { content.withLock { $0.standing } }
    var count: Int { content.withLock { $0.slots.count } }

    /// The same for one filter: its floor is behind the gaps that concern it.
    func standing(for filter: FeedFilter) -> Standing {
        content.withLock { Self.standing(for: filter, $0) }
    }

    static func standing(for filter: FeedFilter, _ content: Content) -> Standing {
        var standing = content.standing
        if let gap = content.gaps.last(where: { $0.concerns(filter) }) {
            standing.floor = max(standing.floor, gap.position)
        }
        return standing
    }

    // MARK: - The source's side

    /// Appends what a batch has brought, which ends at `position`; with each gap comes a record at least.
    func append(_ records: [FeedRecord], gaps: [FeedGap] = [], through position: Position) {
        content.withLock { content in
            for var gap in gaps {
                gap.number = content.standing.next
                content.gaps.append(gap)
            }
            for record in records { append(record, &content) }
            // Who would have to begin anew at one that is forgotten begins anew now.
            while content.gaps.count > gapsMax { dropFirst(through: content.gaps[0], &content) }
            content.standing.position = max(content.standing.position, position)
        }
    }

    /// What is here is as fresh as this.
    func certify(_ freshness: Freshness?) {
        content.withLock { $0.standing.freshness = freshness }
    }

    /// Begins anew behind a position: nothing is known of what was before.
    func clear(at position: Position) {
        content.withLock { content in
            content.slots.removeAll()
            content.last.removeAll()
            content.places = LocationRows()
            content.gaps.removeAll()
            // A gap in the numbers tells the hubs that they missed something.
            content.standing.next += 1
            content.first = content.standing.next
            content.standing.floor = position
            content.standing.position = position
            content.standing.freshness = nil
        }
    }

    private func append(_ record: FeedRecord, _ content: inout Content) {
        let number = content.standing.next
        content.standing.next += 1
        var slot = Slot(record: record, beforeWhole: 0, beforePlaced: 0)
        if let key = record.key(.whole) {
            slot.beforeWhole = content.last.updateValue(number, forKey: key) ?? 0
            if slot.beforeWhole > 0 { content[slot.beforeWhole].wholeIsLast = false }
        }
        if let key = record.key(.placed) {
            slot.beforePlaced = content.last.updateValue(number, forKey: key) ?? 0
            if slot.beforePlaced > 0 { content[slot.beforePlaced].placedIsLast = false }
        }
        if let location = record.location { content.places.add(number, at: location) }
        content.slots.append(slot)
        if content.slots.count > recordsMax { dropFirst(&content) }
    }

    private func dropFirst(_ content: inout Content) {
        let record = content.slots.removeFirst().record
        for case let key? in [record.key(.whole), record.key(.placed)]
        where content.last[key] == content.first {
            content.last[key] = nil
        }
        content.places.drop(through: content.first)
        content.first += 1
        content.standing.floor = record.position
        while let gap = content.gaps.first, gap.position <= record.position {
            content.gaps.removeFirst()
        }
    }

    /// Forgets a gap with all records up to its position.
    private func dropFirst(through gap: FeedGap, _ content: inout Content) {
        while let first = content.slots.first, first.record.position <= gap.position {
            dropFirst(&content)
        }
        content.standing.floor = max(content.standing.floor, gap.position)
        content.gaps.removeAll { $0.position <= gap.position }
    }

    // MARK: - The hubs' side

    /// What came from a number on.
    struct News: Sendable {
        /// The number of the oldest record that the ring still has.
        var first: UInt64
        var items: [Item]
        var gaps: [FeedGap]
        var standing: Standing
    }

    /// Returns the records from a number on, or from the oldest one if some of them are gone.
    func news(from wanted: UInt64) -> News {
        content.withLock { content in
            let number = max(wanted, content.first)
            var items: [Item] = []
            items.reserveCapacity(Int(content.standing.next - number))
            for number in number..<content.standing.next {
                items.append(item(number, content))
            }
            let gaps = content.gaps.filter { $0.number >= number }
            return News(first: content.first, items: items, gaps: gaps, standing: content.standing)
        }
    }

    private func item(_ number: UInt64, _ content: Content) -> Item {
        let slot = content[number]
        return Item(
            record: slot.record,
            number: number,
            wholeIsLast: slot.wholeIsLast,
            placedIsLast: slot.placedIsLast
        )
    }
}
