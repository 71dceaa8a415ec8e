package import Ledger
package import SQLiteSupport

/// Reads and writes stock levels, singly and for a whole item or location.
extension SQLiteLedgerState {
    package mutating func level(_ key: LevelKey) throws(DatabaseError) -> StockLevel {
        if let level = levels.find(key) { return level }
        let level = try reader.level(key) ?? StockLevel()
        levels.insert(level, for: key)
        return level
    }

    package mutating func setLevel(_ level: StockLevel, key: LevelKey) {
        forgetStockOut(key)
        let written = levels.write(
            level,
            for: key,
            batch: open.number,
            pinning: PendingLevels.pin
        )
        guard case .first(let previous) = written else { return }
        if previous?.value.version ?? 0 == 0 {
            open.newLevels.append(key)
            newLevels[key.item, default: []].append(key)
            // A level that was read with version 0 was never stored, so only its row in `level` must be written. A
            // level that wasn't read first may have pending changes, so it also gets a row in `level_pending`.
            guard previous == nil else {
                levels.pin(key, until: open.number)
                return
            }
        }
        open.levels.append(key)
        if previous?.pinned != PendingLevels.pin {
            let number = lastLevelNumber + UInt64(open.levels.count)
            pendingLevels.insert(key, number: number)
        }
    }

    /// Returns all of an item's levels as of the last applied entry, sorted by key.
    package func levels(
        ofItem item: ItemKey
    ) throws(DatabaseError) -> [(key: LevelKey, level: StockLevel)] {
        var found = try reader.levels(ofItem: item)
        for index in found.indices {
            if let newest = levels.peek(found[index].key) { found[index].level = newest }
        }
        let stored = found.count
        for key in newLevels[item] ?? [] {
            // Skip duplicates: the level may have just been committed, or may be listed twice.
            guard !found.contains(where: { $0.key == key }), let level = levels.peek(key)
            else { continue }
            found.append((key, level))
        }
        if found.count > stored { found.sort { $0.key < $1.key } }
        return found
    }

    package func hasLevels(item: ItemKey) throws(DatabaseError) -> Bool {
        try !levels(ofItem: item).isEmpty
    }

    package mutating func holdsStock(
        item: ItemKey,
        besides ignored: Set<LevelKey>
    ) throws(DatabaseError) -> Bool {
        try levels(ofItem: item).contains { $0.level.holdsStock && !ignored.contains($0.key) }
    }

    package mutating func holdsStock(
        location: LocationKey,
        besides ignored: Set<LevelKey>
    ) throws(DatabaseError) -> Bool {
        // First check the levels whose rows in SQLite are out of date, and then query SQLite for the rest.
        if holdsStock(location, among: pendingLevels.keys, besides: ignored)
            || holdsStock(location, among: open.newLevels, besides: ignored)
        {
            return true
        }
        for sealed in sealed
        where holdsStock(location, among: sealed.batch.levelKeys, besides: ignored) {
            return true
        }
        let levels = levels
        return try reader.firstStocked(at: location) { key in
            !ignored.contains(key) && levels.peek(key)?.holdsStock ?? true
        } != nil
    }

    private func holdsStock(
        _ location: LocationKey,
        among keys: some Sequence<LevelKey>,
        besides ignored: Set<LevelKey>
    ) -> Bool {
        keys.contains { key in
            key.location == location && !ignored.contains(key)
                && levels.peek(key)?.holdsStock == true
        }
    }
}

extension WriteBatch {
    /// The keys of the levels that the batch writes to the `level` table.
    var levelKeys: some Sequence<LevelKey> { (newLevels + settledLevels).lazy.map(\.key) }
}
