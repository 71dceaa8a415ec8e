import Ledger
import SQLiteSupport

extension SQLiteLedgerState {
    /// Caches the rows of `level_pending`: the level changes that are not in the `level` table yet.
    mutating func loadPendingLevels() throws(DatabaseError) {
        let rows = try reader.connection.prepare(
            "SELECT \(LevelColumns.names), key, number FROM level_pending ORDER BY number"
        )
        while try rows.step() {
            let key = LevelKey(rawValue: rows.unsigned(LevelColumns.count))
            let level = LevelColumns.level(rows)
            lastLevelNumber = rows.unsigned(LevelColumns.count + 1)
            if case .first = levels.write(level, for: key, batch: 0, pinning: PendingLevels.pin) {
                pendingLevels.insert(key, number: lastLevelNumber)
            }
        }
    }
}

/// Reads the tables that ``SQLiteLedgerState`` keeps in memory.
extension RowReader {
    func onlineLocations() throws(DatabaseError) -> [OnlineLocation] {
        let rows = try connection.prepare(
            """
            SELECT \(LocationColumns.names), key FROM location
            WHERE sells_online <> 0 AND state = \(Location.State.active.rawValue)
            """
        )
        let online = try rows.all { row throws(DatabaseError) in
            // Choosing a location for an order needs none of the fields in `location_field`.
            OnlineLocation(try LocationColumns.location(row, nil), key: row.locationKey(7))
        }
        return online.compactMap(\.self).sorted(by: OnlineLocation.isTriedBefore)
    }

    func openHolds() throws(DatabaseError) -> OpenHolds {
        var holds = OpenHolds()
        let rows = try connection.prepare("SELECT chunk, entries FROM hold ORDER BY chunk")
        while try rows.step() { try holds.load(chunk: rows.unsigned(0), rows.bytes(1)) }
        return holds
    }
}
