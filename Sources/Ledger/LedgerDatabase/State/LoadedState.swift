import Ledger
import SQLiteSupport

/// The data that ``SQLiteLedgerState`` needs in memory from the start, read in one transaction.
struct LoadedState {
    let header: DatabaseHeader
    let reader: RowReader
    let identityIndex: IdentityIndex
    let indexedRequests: IndexedRequests
    let orderNumbers: OrderNumbers
    let filter: IdentityFilter
    let pending: PendingIdentities
    let cutRows: UInt64
    let lastOldRow: UInt64?
    let lastPendingRow: UInt64
    let holds: OpenHolds
    let online: [OnlineLocation]
    let measures: Measures
    let forgottenRows: UInt64
    /// The rows of `level_pending`, in order: the level changes that are not in the `level` table yet.
    let changedLevels: [(number: UInt64, row: WriteBatch.LevelRow)]

    init(_ connection: Connection, _ limits: DatabaseLimits) throws(DatabaseError) {
        reader = try RowReader(connection)
        let index = try IdentityIndex(connection)
        let rows = reader
        let indexed = try IndexedRequests(connection)
        identityIndex = index
        indexedRequests = indexed
        orderNumbers = try OrderNumbers(connection)
        let loaded = try connection.transaction("BEGIN") { () throws(DatabaseError) in
            let header = try DatabaseHeader.read(connection)
            // A journal row adds at most two identity entries: one for its request and one for its document.
            let cut = try rows.cut().sequence
            // An archived row keeps only the entry for its request.
            let forgotten = try indexed.forgottenRows()
            let identities = try index.load(
                expected: 2 * Int(header.ledger.journalSequence - cut)
                    + Int(cut - min(cut, forgotten)),
                filterBytesMax: limits.filterBytesMax
            )
            let catalogue = (
                try Self.online(connection), forgotten,
                try rows.laterFields.measures()
            )
            let changed = try Self.changedLevels(connection)
            let bounds = (cut, try rows.oldRows()?.last)
            return (header, bounds, identities, try Self.holds(connection), catalogue, changed)
        }
        header = loaded.0
        (cutRows, lastOldRow) = loaded.1
        filter = loaded.2.filter
        pending = loaded.2.pending
        lastPendingRow = loaded.2.lastPendingRow
        holds = loaded.3
        (online, forgottenRows, measures) = loaded.4
        changedLevels = loaded.5
    }

    private static func online(_ connection: Connection) throws(DatabaseError) -> [OnlineLocation] {
        let rows = try connection.prepare(
            """
            SELECT \(LocationColumns.names), key FROM location
            WHERE sells_online <> 0 AND state = \(Location.State.active.rawValue)
            """
        )
        var online: [OnlineLocation] = []
        while try rows.step() {
            let key = rows.locationKey(7)
            // Choosing a location for an order needs none of the fields in `location_field`.
            let location = try LocationColumns.location(rows, nil)
            if let found = OnlineLocation(location, key: key) { online.append(found) }
        }
        return online.sorted(by: OnlineLocation.isTriedBefore)
    }

    private static func changedLevels(
        _ connection: Connection
    ) throws(DatabaseError) -> [(number: UInt64, row: WriteBatch.LevelRow)] {
        let rows = try connection.prepare(
            "SELECT \(LevelColumns.names), key, number FROM level_pending ORDER BY number"
        )
        var changed: [(number: UInt64, row: WriteBatch.LevelRow)] = []
        while try rows.step() {
            let row = WriteBatch.LevelRow(
                key: LevelKey(rawValue: rows.unsigned(LevelColumns.count)),
                level: LevelColumns.level(rows)
            )
            changed.append((rows.unsigned(LevelColumns.count + 1), row))
        }
        return changed
    }

    private static func holds(_ connection: Connection) throws(DatabaseError) -> OpenHolds {
        var holds = OpenHolds()
        let rows = try connection.prepare("SELECT chunk, entries FROM hold ORDER BY chunk")
        while try rows.step() {
            let chunk = rows.unsigned(0)
            let entries = rows.bytes(1)
            try holds.load(chunk: chunk, entries)
        }
        return holds
    }
}
