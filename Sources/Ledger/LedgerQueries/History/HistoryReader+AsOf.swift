package import Ledger
import LedgerDatabase
import SQLiteSupport

/// A moment in the ledger's past.
package enum AsOf: Equatable, Sendable {
    /// After the entry at a position.
    case position(Position)
    /// After the last entry at or before a time.
    case time(LogTime)
}

/// Levels as they were.
package struct LevelsAsOf: Equatable, Sendable {
    /// Sorted by location; those that were never written by then are absent.
    package var levels: [LevelView]
    /// The position of the last journal row that they include.
    package var position: Position
}

/// Levels of the past, from what the journal says they were after each movement.
extension HistoryReader {
    /// An item's level at a location, or all levels of the item, and the position of the database.
    package func levels(
        _ sku: SKU,
        at location: LocationID?,
        asOf moment: AsOf
    ) throws(LedgerQueryError) -> (levels: LevelsAsOf, position: Position) {
        try reader.runQuery {
            let header = try reader.header().ledger
            if case .position(let position) = moment, position > header.position {
                throw LedgerQueryError.ahead(stored: header.position)
            }
            let item = try reader.knownItem(sku)
            var locations: [(id: LocationID, key: LocationKey)] = []
            if let location { locations = [(location, try reader.knownLocation(location))] }
            if location == nil { locations = try self.locations(of: item) }
            let end = try end(moment, through: header.journalSequence)
            var found = LevelsAsOf(levels: [], position: try reader.point(of: end - 1).position)
            for known in locations {
                let key = LevelKey(location: known.key, item: item)
                guard let level = try level(key, before: end) else { continue }
                found.levels.append(LevelView(sku: sku, location: known.id, level: level))
            }
            return (found, header.position)
        }
    }

    /// The locations where an item has levels now, by id; it never had others.
    private func locations(
        of item: ItemKey
    ) throws(DatabaseError) -> [(id: LocationID, key: LocationKey)] {
        var locations: [(id: LocationID, key: LocationKey)] = []
        for (key, _) in try reader.levels(ofItem: item) {
            guard let id = try reader.locationID(key.location) else { continue }
            locations.append((id, key.location))
        }
        return locations.sorted { $0.id < $1.id }
    }

    /// The first row that is after a moment.
    private func end(_ moment: AsOf, through last: UInt64) throws(DatabaseError) -> UInt64 {
        switch moment {
        case .position(let position): return try reader.firstRow(after: position, through: last)
        case .time(let time):
            let next = LogTime(microseconds: min(time.microseconds, UInt64(Int64.max) - 1) + 1)
            return try reader.bounds(from: next, until: nil, through: last)?.lowerBound ?? last + 1
        }
    }

    /// A level as the last row before `end` that moved it left it.
    private func level(_ key: LevelKey, before end: UInt64) throws(DatabaseError) -> StockLevel? {
        let cut = try reader.rows.cut().sequence
        let floor = end > cut ? cut : 0
        // Rows about a level's offer don't move it.
        let row = try reader.newestRow(IndexTermRange(IndexTerm(key)), before: end, behind: floor) {
            $0.movements.contains { $0.key == key }
        }
        if let row { return row.movements.last { $0.key == key }?.after }
        let opening = try reader.rows.volumes?.openingLevel(key)
        guard end <= cut else { return opening }
        // It has moved before the cut, and nobody knows any more whether before `end`.
        if opening != nil, try reader.archive.dropped() > 0 { throw .dropped }
        return nil
    }
}
