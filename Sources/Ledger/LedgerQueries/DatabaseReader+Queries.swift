package import Ledger
package import LedgerDatabase
package import SQLiteSupport

/// The lookups that several kinds of query share.
extension DatabaseReader {
    /// Runs a query in one read transaction.
    func runQuery<R>(_ body: () throws -> R) throws(LedgerQueryError) -> R {
        do {
            return try snapshot { _ throws(DatabaseError) in Result(catching: body) }.get()
        } catch let error as LedgerQueryError {
            throw error
        } catch let error as DatabaseError {
            throw .database(error)
        } catch {
            preconditionFailure("a query throws only its own errors and those of the database")
        }
    }

    func knownItem(_ sku: SKU) throws -> ItemKey {
        guard let key = try itemKey(sku) else { throw LedgerQueryError.itemNotFound(sku) }
        return key
    }

    func knownLocation(_ id: LocationID) throws -> LocationKey {
        guard let key = try locationKey(id) else { throw LedgerQueryError.locationNotFound(id) }
        return key
    }

    /// Returns the current state of the reservation that row `key` created, or nil if it has not changed since.
    func newest(_ key: UInt64) throws(DatabaseError) -> Reservation? {
        switch try rows.reservation(key) {
        case nil: return nil
        case .body(let reservation): return reservation
        case .journal(let carrier):
            guard let reservation = try journalRow(carrier)?.reservation else {
                throw DatabaseError(.corrupt, "journal row \(carrier) contains no reservation")
            }
            return reservation
        }
    }

    /// Returns the time at which a location's agent was last seen, or nil if the location has no agent.
    func agentSeen(at location: LocationKey) throws(DatabaseError) -> LogTime? {
        guard case .agent(let agent)? = try rows.storeRecord(.agent(location)) else { return nil }
        return agent.lastSeen
    }

    /// Adds first SKUs and location ids to a row's movements, and the recipients' text to its orders.
    ///
    /// `skus`, `locations` and `recipients` supply the changes that SQLite may lack.
    package func entry(
        _ row: JournalRow,
        skus: [ItemKey: SKU] = [:],
        locations: [LocationKey: LocationID] = [:],
        recipients: (ReservationID) -> RecipientStatus = { _ in .unknown }
    ) throws(DatabaseError) -> HistoryEntry {
        var movements: [NamedMovement] = []
        movements.reserveCapacity(row.movements.count)
        for movement in row.movements {
            let key = movement.key
            var sku = skus[key.item]
            if sku == nil { sku = try self.firstSKU(key.item) }
            guard let sku, let location = try locationID(key.location, fresh: locations) else {
                throw DatabaseError(
                    .corrupt,
                    "journal row \(row.sequence) moves stock of an item or location that doesn't exist"
                )
            }
            movements.append(NamedMovement(sku: sku, location: location, movement: movement))
        }
        let joined = try row.replacingRecipients { (order) throws(DatabaseError) in
            switch recipients(order.id) {
            case .stored(let recipient): recipient
            case .erased: order.recipient?.redacted
            case .unknown: try currentRecipient(of: order)
            }
        }
        return HistoryEntry(row: joined, movements: movements)
    }

    /// Returns a location's id, looking first in `fresh`, which holds locations that SQLite may not have yet.
    package func locationID(
        _ key: LocationKey,
        fresh: [LocationKey: LocationID]
    ) throws(DatabaseError) -> LocationID? {
        if let id = fresh[key] { return id }
        return try locationID(key)
    }
}
