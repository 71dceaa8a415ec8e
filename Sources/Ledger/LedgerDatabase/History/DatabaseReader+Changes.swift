package import Ledger

/// The journal as a feed of changes.
extension DatabaseReader {
    private static let cutOff = DatabaseError(
        .notKept,
        "changes that old have left the database: read the present anew, or ask for history"
    )

    /// What a ``JournalPageBudget`` of `limit` rows takes behind a sequence, and all of each entry's; empty at the journal's end.
    package func changes(
        after sequence: UInt64,
        limit: Int
    ) throws(DatabaseError) -> [HistoryEntry] {
        try snapshot { (reader) throws(DatabaseError) in
            guard sequence >= (try self.rows.cut().sequence) else { throw Self.cutOff }
            var room = JournalPageBudget(rows: limit)
            var rows = try reader.journal(sequence + 1...UInt64.max, limit: limit) { row in
                room.take(row)
                return room.isFull
            }
            if room.isFull, let last = rows.last {
                // The rest of the last entry, which has a bounded number of rows.
                let end = try reader.firstRow(
                    after: last.position,
                    through: try reader.header().ledger.journalSequence
                )
                if end > last.sequence + 1 {
                    rows += try reader.journal(last.sequence + 1...end - 1, limit: Int.max)
                }
            }
            var entries: [HistoryEntry] = []
            entries.reserveCapacity(rows.count)
            for row in rows { entries.append(try reader.entry(row)) }
            return entries
        }
    }

    /// The sequence of the last row at or before a position.
    package func sequence(at position: Position) throws(DatabaseError) -> UInt64 {
        try snapshot { (reader) throws(DatabaseError) in
            guard position >= (try rows.cut().position) else { throw Self.cutOff }
            let last = try reader.header().ledger.journalSequence
            return try reader.firstRow(after: position, through: last) - 1
        }
    }

    /// A row with the names of what moved, of which some may be known elsewhere already.
    package func entry(
        _ row: JournalRow,
        skus: [ItemKey: SKU],
        locations: [LocationKey: LocationID]
    ) throws(DatabaseError) -> HistoryEntry {
        var movements: [NamedMovement] = []
        movements.reserveCapacity(row.movements.count)
        for movement in row.movements {
            let key = movement.key
            var sku = skus[key.item]
            if sku == nil { sku = try self.sku(key.item) }
            guard let sku, let location = try locationID(key.location, fresh: locations) else {
                throw DatabaseError(
                    .corrupt,
                    "the journal's row \(row.sequence) moves a level of an item or location "
                        + "that is not there"
                )
            }
            movements.append(NamedMovement(sku: sku, location: location, movement: movement))
        }
        return HistoryEntry(row: row, movements: movements)
    }

    /// The id of a location that SQLite may not have yet.
    package func locationID(
        _ key: LocationKey,
        fresh: [LocationKey: LocationID]
    ) throws(DatabaseError) -> LocationID? {
        if let id = fresh[key] { return id }
        return try locationID(key)
    }

    /// A row with the names of what moved.
    package func entry(_ row: JournalRow) throws(DatabaseError) -> HistoryEntry {
        try entry(row, skus: [:], locations: [:])
    }
}
