package import Ledger
import LedgerDatabase
import SQLiteSupport

/// A moment in the ledger's past.
package enum AsOf: Equatable, Sendable {
    /// The moment just after the entry at this position was applied.
    case position(Position)
    /// The moment just after the last entry at or before this time was applied.
    case time(LogTime)
}

/// An item's stock levels at a moment in the past.
package struct LevelsAsOf: Equatable, Sendable {
    /// The levels, sorted by location; those that had not been written by then are omitted.
    package var levels: [LevelView]
    /// The position of the last journal row that the levels reflect.
    package var position: Position
}

/// Reads past stock levels from the journal, which records each level's values after every movement.
extension HistoryReader {
    /// Returns an item's levels at a past moment, at one location or at all, and the database's current position.
    package func levels(
        _ sku: SKU,
        at location: LocationID?,
        asOf moment: AsOf
    ) throws(LedgerQueryError) -> (levels: LevelsAsOf, position: Position) {
        try reader.runQuery {
            let header = try reader.header().ledger
            let end = try end(moment, header)
            let item = try reader.knownItem(sku)
            var locations: [(id: LocationID, key: LocationKey)] = []
            if let location { locations = [(location, try reader.knownLocation(location))] }
            if location == nil { locations = try self.locations(of: item) }
            var found = LevelsAsOf(levels: [], position: try reader.point(of: end - 1).position)
            let units = UnitHistory(of: try reader.item(item))
            for known in locations {
                let key = LevelKey(location: known.key, item: item)
                guard let past = try level(key, before: end) else { continue }
                let level = units.restated(past, after: end - 1)
                found.levels.append(LevelView(sku: sku, location: known.id, level: level))
            }
            return (found, header.position)
        }
    }

    /// Returns the locations at which an item has a level, sorted by id; levels are never deleted, so none is missed.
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

    /// Returns the sequence number of the first journal row after `moment`.
    func end(_ moment: AsOf, _ header: LedgerHeader) throws -> UInt64 {
        let last = header.journalSequence
        switch moment {
        case .position(let position):
            guard position <= header.position else {
                throw LedgerQueryError.ahead(stored: header.position)
            }
            return try reader.firstRow(after: position, through: last)
        case .time(let time):
            let next = LogTime(microseconds: min(time.microseconds, UInt64(Int64.max) - 1) + 1)
            return try reader.bounds(from: next, until: nil, through: last)?.lowerBound ?? last + 1
        }
    }

    /// Returns the level as of its last movement before row `end`, or nil if it had none.
    func level(_ key: LevelKey, before end: UInt64) throws(DatabaseError) -> StockLevel? {
        let cut = try reader.rows.cut().sequence
        let floor = end > cut ? cut : 0
        // Skip the rows about the level's offer, which are indexed under the level but don't move it.
        let row = try reader.newestRow(IndexTermRange(IndexTerm(key)), before: end, behind: floor) {
            $0.movements.contains { $0.key == key }
        }
        if let row { return row.movements.last { $0.key == key }?.after }
        let opening = try reader.rows.volumes.openingLevel(key)
        guard end <= cut else { return opening }
        // The level moved before the cut, and the dropped volumes may have had a movement before `end`.
        if opening != nil, try reader.archive.dropped() > 0 { throw .dropped }
        return nil
    }
}
