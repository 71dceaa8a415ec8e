import Ledger
import LedgerQueries
import NodeInterface

/// The journal rows between the one being converted and the node's state, with which an item is taken back in time.
///
/// The feed can read an item only as the node has it now. Undoing the item's later movements gives its stock at the
/// position of an earlier row. The journal has no previous values of edits, so some of those can't be undone.
struct LaterChanges {
    /// One movement of a stock level.
    private struct Change {
        var position: Position
        var location: LocationID
        var movement: Movement
        var setsPolicy: Bool
        /// The change of the agent's allotment, or nil if the row doesn't say which part of `allotted` it changed.
        var allotment: Quantity?
    }

    /// The result of taking an item back to a position.
    enum Rewound {
        case exact(ItemView)
        /// The item's stock can't be known before this position.
        case unknown(until: Position)
    }

    /// The position of the first row.
    let start: Position
    /// Every row up to this position has been added, and `next` is the sequence number from which to continue.
    private(set) var through = Position(0)
    private(set) var next: UInt64 = 0
    private var changes: [SKU: [Change]] = [:]
    private var itemEdits: [SKU: [Position]] = [:]
    private var locationEdits: [LocationID: [Position]] = [:]
    /// The rows that may have begun a store's new epoch, which freezes its allotments without a movement.
    private var epochs: [LocationID: [Position]] = [:]

    init(start: Position) { self.start = start }

    mutating func add(_ rows: some Sequence<SharedChange>, through: Position, next: UInt64) {
        for change in rows { add(change.entry) }
        (self.through, self.next) = (through, next)
    }

    private mutating func add(_ entry: HistoryEntry) {
        let row = entry.row
        if let store = row.relinkedStore, row.kind == .registerStore || row.kind == .revokeAllotment
        {
            epochs[store, default: []].append(row.position)
        }
        guard !entry.isRefusal else { return }
        if let sku = entry.editedItem { itemEdits[sku, default: []].append(row.position) }
        if let id = entry.editedLocation { locationEdits[id, default: []].append(row.position) }
        for named in entry.movements {
            changes[named.sku, default: []].append(
                Change(
                    position: row.position,
                    location: named.location,
                    movement: named.movement,
                    setsPolicy: row.kind.setsPolicy,
                    allotment: row.allotmentChange(in: named.movement)
                )
            )
        }
    }

    /// Returns the item that was read at `readAt` with the stock that it had after `position`.
    ///
    /// `earlier` is the feed's exact view of the item at an earlier position, if it has one.
    /// - Precondition: All rows from `position` through `readAt` have been added.
    func rewind(
        _ view: ItemView,
        readAt: Position,
        to position: Position,
        earlier: ItemView?
    ) -> Rewound {
        func isLater(_ other: Position) -> Bool { other > position && other <= readAt }
        let byLocation = Dictionary(grouping: changes[view.item.firstSKU] ?? [], by: \.location)
        var levels: [LocatedLevel] = []
        var unknownUntil = position
        for var located in view.levels {
            let location = located.place.location
            let all = byLocation[location] ?? []
            let later = all.filter { isLater($0.position) }
            if let first = later.first {
                let before = first.movement.levelBefore
                guard before.version > 0 else { continue }
                let known = [
                    all.last { $0.position <= position }?.movement.after,
                    earlier?.level(at: location)?.level,
                ].compactMap { $0 }.first { $0.version == before.version }
                if first.setsPolicy, known == nil {
                    unknownUntil = max(unknownUntil, first.position)
                }
                located.level = known ?? before
            }
            var blockers = locationEdits[location] ?? []
            if located.level.allotted == 0 {
                located.allotment = 0
            } else if located.place.agent != nil {
                located.allotment -= later.reduce(0) { $0 + ($1.allotment ?? 0) }
                blockers += epochs[location] ?? []
                blockers += later.filter { $0.allotment == nil }.map(\.position)
            }
            unknownUntil = blockers.filter(isLater).reduce(unknownUntil, max)
            levels.append(located)
        }
        guard unknownUntil == position else { return .unknown(until: unknownUntil) }
        var item = view.item
        if case let edits = itemEdits[item.firstSKU]?.count(where: isLater) ?? 0, edits > 0 {
            // A later edit may have archived the item, which would hide the stock that it had.
            item.state = .active
            item.version -= min(item.version, UInt64(edits))
        }
        return .exact(ItemView(item: item, levels: levels, offers: view.offers))
    }
}

extension Movement {
    /// The level before this movement, but with the stock policy that it has afterwards.
    fileprivate var levelBefore: StockLevel {
        var level = after
        level.onHand -= onHand
        level.reserved -= reserved
        level.allotted -= allotted
        level.unavailable -= unavailable
        level.incoming -= incoming
        level.version -= min(level.version, 1)
        return level
    }
}

extension JournalRow {
    /// Returns the change of the agent's allotment, or nil if the movement may also concern frozen or held units.
    fileprivate func allotmentChange(in movement: Movement) -> Quantity? {
        guard movement.allotted != 0 else { return 0 }
        let isFact = if case .fact = cause { true } else { false }
        if reservation?.owner.kind == .store { return isFact ? nil : 0 }
        return kind == .count || kind == .revokeAllotment ? nil : movement.allotted
    }
}
