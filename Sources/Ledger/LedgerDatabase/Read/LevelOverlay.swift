package import Ledger
import SQLiteSupport

/// One reader's cache of `level_pending`, the level changes that are not in the `level` table yet.
///
/// Each read transaction loads only the new changes. A cached change that has since been deleted from the table is
/// harmless, because the level's own row then has the same value, and any later change is loaded.
package final class LevelOverlay {
    private struct Slot {
        var key: LevelKey
        var number: UInt64
        var level: StockLevel
    }

    private let ends: Statement
    private let changes: Statement
    private var index = SlotIndex()
    private var slots: [Slot] = []
    /// The range of rows that `level_pending` had at the last refresh.
    private var seen: ClosedRange<UInt64>?

    init(_ connection: Connection) throws(DatabaseError) {
        ends = try connection.prepare(
            "SELECT (SELECT min(number) FROM level_pending), (SELECT max(number) FROM level_pending)"
        )
        changes = try connection.prepare(
            """
            SELECT \(LevelColumns.names), key, number FROM level_pending WHERE number > ?1
            ORDER BY number
            """
        )
    }

    /// Loads the changes that are new in the current read transaction; after an error, the next call tries again.
    func refresh() throws(DatabaseError) {
        let now = try range()
        guard now != seen else { return }
        let last = seen?.upperBound ?? 0
        let isContinued = now.map { $0.lowerBound <= last + 1 && $0.upperBound >= last } ?? false
        // Some changes were deleted before this reader saw them, so `level` may be newer than the cache.
        if !isContinued { removeAll() }
        if let now {
            try read(after: isContinued ? last : 0)
            // Compact the cache once more than half of it may be deleted changes.
            if slots.count > 2 * now.count { forget(before: now.lowerBound) }
        }
        seen = now
    }

    /// Returns the level's newest pending state, or nil if its row in `level` is current.
    package func newest(_ key: LevelKey) -> StockLevel? {
        index.slot(key.slotHash) { slots[$0].key == key }.map { slots[$0].level }
    }

    /// The keys of the levels in the overlay.
    package var keys: [LevelKey] { slots.map(\.key) }

    /// Returns the keys in a range whose newest pending state matches, in no particular order.
    package func keys(
        in range: ClosedRange<UInt64>,
        where matches: (StockLevel) -> Bool
    ) -> [LevelKey] {
        var found: [LevelKey] = []
        for slot in slots where range.contains(slot.key.rawValue) && matches(slot.level) {
            found.append(slot.key)
        }
        return found
    }

    private func range() throws(DatabaseError) -> ClosedRange<UInt64>? {
        defer { ends.reset() }
        guard try ends.step(), !ends.isNull(0) else { return nil }
        return ends.unsigned(0)...ends.unsigned(1)
    }

    private func read(after last: UInt64) throws(DatabaseError) {
        changes.bind(1, last)
        defer { changes.reset() }
        while try changes.step() {
            put(
                Slot(
                    key: LevelKey(rawValue: changes.unsigned(LevelColumns.count)),
                    number: changes.unsigned(LevelColumns.count + 1),
                    level: LevelColumns.level(changes)
                )
            )
        }
    }

    private func put(_ slot: Slot) {
        if let found = index.slot(slot.key.slotHash, where: { slots[$0].key == slot.key }) {
            slots[found] = slot
        } else {
            index.insert(slots.count, hash: slot.key.slotHash)
            slots.append(slot)
        }
    }

    /// Removes the cached changes with numbers below `first`, which have been deleted from the table.
    private func forget(before first: UInt64) {
        let retained = slots.filter { $0.number >= first }
        removeAll()
        for slot in retained { put(slot) }
    }

    private func removeAll() {
        seen = nil
        index = SlotIndex()
        slots = []
    }
}
