import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists one location's levels, offers and open documents, which its agent copies into its mirror.
extension StoreLister {
    /// The maximum number of open holds or of transfers that are scanned for one page.
    private static let scannedMax = 8_192

    /// Returns a page of levels at one location or at all, sorted by key, and the key at which the next page starts.
    func levels(
        at location: LocationKey?,
        from first: UInt64?,
        _ limit: Int
    ) throws(DatabaseError) -> ([LevelView], UInt64?) {
        let statement = try reader.prepare(
            """
            SELECT \(LevelColumns.names), key FROM level WHERE key BETWEEN ?1 AND ?2
            ORDER BY key LIMIT ?3
            """
        )
        let range = StoreRecordKey.keyRange(location)
        let start = max(range.lowerBound, min(first ?? 0, range.upperBound))
        statement.bind(values: start, range.upperBound, limit + 1)
        let overlay = try reader.overlay()
        var rows: [LevelView] = []
        while try statement.step() {
            let key = LevelKey(rawValue: statement.unsigned(LevelColumns.count))
            guard rows.count < limit else { return (rows, key.rawValue) }
            guard let sku = try reader.firstSKU(key.item),
                let location = try reader.locationID(key.location)
            else {
                throw DatabaseError(
                    .corrupt,
                    "a level refers to an item or location that doesn't exist"
                )
            }
            let level = overlay.newest(key) ?? LevelColumns.level(statement)
            rows.append(LevelView(sku: sku, location: location, level: level))
        }
        return (rows, nil)
    }

    /// Returns a page of offers at one location or at all, sorted by key, and the key at which the next page starts.
    func offers(
        at location: LocationKey?,
        from first: UInt64?,
        _ limit: Int
    ) throws(DatabaseError) -> ([Offer], UInt64?) {
        let statement = try reader.prepare(
            "SELECT key, body FROM offer WHERE key BETWEEN ?1 AND ?2 ORDER BY key LIMIT ?3"
        )
        let range = StoreRecordKey.keyRange(location)
        let start = max(range.lowerBound, min(first ?? 0, range.upperBound))
        statement.bind(values: start, range.upperBound, limit + 1)
        var page = PageRows<Offer>(limit, reader.limits)
        while try statement.step() {
            guard !page.isFull else { return (page.rows, statement.unsigned(0)) }
            page.append(try RowReader.offer(statement, 1))
        }
        return (page.rows, nil)
    }

    /// Returns a page of the open reservations that hold units at a location, found by scanning all open ones.
    func openReservations(
        at location: LocationID,
        from first: UInt64?,
        _ limit: Int
    ) throws(DatabaseError) -> ([Reservation], UInt64?) {
        let statement = try reader.prepare(
            "SELECT chunk, entries FROM hold WHERE chunk >= ?1 ORDER BY chunk"
        )
        let start = min(first ?? 0, UInt64(Int64.max))
        statement.bind(1, HoldChunk.chunk(of: start))
        var page = PageRows<Reservation>(limit, reader.limits)
        var scanned = 0
        while try statement.step() {
            for hold in try HoldChunk.unpack(chunk: statement.unsigned(0), statement.bytes(1)) {
                let key = hold.key
                guard key >= start else { continue }
                guard !page.isFull, scanned < Self.scannedMax else { return (page.rows, key) }
                scanned += 1
                let isOrder = hold.expireTime == HoldChunk.never
                if let found = try openReservation(key, isOrder: isOrder, at: location) {
                    page.append(found)
                }
            }
        }
        return (page.rows, nil)
    }

    /// Returns the current state of the reservation that row `key` created, if it has units at or waits for `location`.
    private func openReservation(
        _ key: UInt64,
        isOrder: Bool,
        at location: LocationID
    ) throws(DatabaseError) -> Reservation? {
        guard let created = try reader.journalRow(key)?.reservation else {
            throw DatabaseError(.corrupt, "the open hold \(key) has no reservation")
        }
        // Only an order can have moved since its creation.
        guard isOrder || created.concerns(location) else { return nil }
        let newest = try reader.newest(key) ?? created
        let holds = newest.lines.contains { $0.location == location && $0.outstanding > 0 }
        let isAwaited = newest.wait?.stores.contains(location) == true
        return newest.isOpen && (holds || isAwaited) ? try reader.withRecipient(newest) : nil
    }

    /// Returns a page of the open transfers from or to a location, found by scanning all transfers.
    func openTransfers(
        at location: LocationID,
        from first: UInt64?,
        _ limit: Int
    ) throws(DatabaseError) -> ([Transfer], UInt64?) {
        // The kind is inlined into the SQL, because SQLite doesn't use the partial index for a bound parameter.
        let statement = try reader.prepare(
            """
            SELECT sequence, body FROM journal WHERE kind = \(Schema.transferKind) AND sequence >= ?1
            ORDER BY sequence LIMIT ?2
            """
        )
        statement.bind(values: min(first ?? 0, UInt64(Int64.max)), Self.scannedMax + 1)
        var page = PageRows<Transfer>(limit, reader.limits)
        var scanned = 0
        while try statement.step() {
            let key = statement.unsigned(0)
            guard !page.isFull, scanned < Self.scannedMax else { return (page.rows, key) }
            scanned += 1
            let row = try statement.journalRow(key, in: 1)
            guard let made = row.transfer, made.from == location || made.to == location
            else { continue }
            var newest = made
            if let carrier = try reader.rows.documentCarrier(key) {
                guard let transfer = try reader.journalRow(carrier)?.transfer else {
                    throw DatabaseError(.corrupt, "journal row \(carrier) contains no transfer")
                }
                newest = transfer
            }
            if newest.isOpen { page.append(newest) }
        }
        return (page.rows, nil)
    }
}
