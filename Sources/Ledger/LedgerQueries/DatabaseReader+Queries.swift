package import Ledger
import LedgerDatabase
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

    /// What a reservation that changed is now.
    func newest(_ key: UInt64) throws(DatabaseError) -> Reservation? {
        switch try reservationSource(key) {
        case nil: return nil
        case .body(let reservation): return reservation
        case .journal(let carrier):
            guard let reservation = try journalRow(carrier)?.reservation else {
                throw DatabaseError(.corrupt, "journal row \(carrier) carries no reservation")
            }
            return reservation
        }
    }

    /// When the agent of a location was last heard of; nil when it has none.
    func agentSeen(at location: LocationKey) throws(DatabaseError) -> LogTime? {
        guard case .agent(let agent)? = try rows.storeRecord(.agent(location)) else { return nil }
        return agent.lastSeen
    }

    /// A row with the names of what moved, of which some may be known elsewhere already.
    package func entry(
        _ row: JournalRow,
        skus: [ItemKey: SKU] = [:],
        locations: [LocationKey: LocationID] = [:]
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
}
