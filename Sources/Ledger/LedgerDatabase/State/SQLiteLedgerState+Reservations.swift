package import Ledger
package import SQLiteSupport

/// Reads and writes reservations.
///
/// A reservation's key is the sequence number of the journal row that created it, and that row is its only record until
/// it changes. After that, a row of the `reservation` table under the key points to the journal row with its newest
/// state.
extension SQLiteLedgerState {
    package mutating func reservation(
        _ id: ReservationID
    ) throws(DatabaseError) -> Reservation? {
        if let created, created.reservation.id == id { return created.reservation }
        guard let found = try newest(id) else { return nil }
        guard !found.isOpen, !found.isUnsettled, let changed = changeTime(ofReservation: id) else {
            return found
        }
        return changed < (try retention().horizon) ? nil : found
    }

    /// Returns the time of a reservation's last change; the reservation must have just been read.
    func changeTime(ofReservation id: ReservationID) -> LogTime? {
        keysInUse[id].flatMap { reservations.peek($0) }.map {
            $0.carriedAt ?? $0.reservation.takenAt
        }
    }

    /// Returns the newest reservation with this id, even if it is retired.
    private mutating func newest(_ id: ReservationID) throws(DatabaseError) -> Reservation? {
        if let key = keysInUse[id] { return try load(key, as: id) }
        let hash = hasher.hash(id)
        guard filter.mayContain(hash) else { return nil }
        for key in waitingSequences(hash) {
            if let reservation = try load(key, as: id) { return reservation }
        }
        for key in try storedSequences(hash) {
            if let reservation = try load(key, as: id) { return reservation }
        }
        return nil
    }

    /// Loads the reservation that journal row `key` created, or returns nil if there is none or its id differs.
    ///
    /// The reservation stays cached until the open write batch is committed, because a later write must find it.
    mutating func load(
        _ key: UInt64,
        as id: ReservationID?
    ) throws(DatabaseError) -> Reservation? {
        if let cached = reservations.find(key, pinning: open.number) {
            guard id == nil || cached.reservation.id == id else { return nil }
            keysInUse[cached.reservation.id] = key
            return cached.reservation
        }
        // If the creating row is uncommitted, SQLite has no change of the reservation, and any uncommitted change would
        // have been in the cache.
        let source = arena(of: key) == nil ? try reader.reservation(key) : nil
        let found: CachedReservation
        switch source {
        case .body(let reservation):
            found = CachedReservation(reservation: reservation, carrier: nil)
        case .journal(let carrier):
            guard let row = try journalRow(carrier), let carried = row.reservation else {
                // Outside a transaction, the reservation may have been archived between the two reads.
                if try reader.reservation(key) == nil { return nil }
                throw DatabaseError(.corrupt, "journal row \(carrier) contains no reservation")
            }
            found = CachedReservation(
                reservation: carried,
                carrier: carrier,
                carriedAt: row.logTime
            )
        case nil:
            guard let row = try journalRow(key), row.makesDocument,
                let carried = row.reservation
            else { return nil }
            found = CachedReservation(reservation: carried, carrier: key, carriedAt: row.logTime)
        }
        guard id == nil || found.reservation.id == id else { return nil }
        reservations.insert(found, for: key, pinning: open.number)
        keysInUse[found.reservation.id] = key
        return found.reservation
    }

    package mutating func setReservation(_ reservation: Reservation, previous: Reservation?) {
        let key: UInt64
        if previous == nil {
            settleCreated()
            // The next journal row answers the request and contains the reservation.
            key = header.journalSequence + 1
            // Forget any retired reservation with the same id.
            if !keysInUse.isEmpty { keysInUse[reservation.id] = nil }
            created = CreatedReservation(reservation: reservation, key: key)
            note(hasher.hash(reservation.id), key)
        } else {
            if created?.reservation.id == reservation.id { settleCreated() }
            guard let known = keysInUse[reservation.id] else {
                preconditionFailure("a reservation must be read before it is changed")
            }
            key = known
            write(CachedReservation(reservation: reservation, carrier: nil), key)
        }
        holds.update(reservation, previous: previous, key: key)
        noteUnsettled(reservation, previous: previous, key: key)
    }

    private mutating func write(_ cached: CachedReservation, _ key: UInt64) {
        let written = reservations.write(cached, for: key, batch: open.number)
        if case .first = written { open.reservations.append(key) }
    }

    /// Records that journal row `sequence` contains the reservation's current state.
    mutating func carry(_ reservation: Reservation, _ sequence: UInt64, _ time: LogTime) {
        if let created, created.key == sequence, created.reservation == reservation {
            self.created = nil
        } else if let key = keysInUse[reservation.id],
            let cached = reservations.peek(key), cached.carrier == nil,
            cached.reservation == reservation
        {
            write(
                CachedReservation(reservation: reservation, carrier: sequence, carriedAt: time),
                key
            )
        }
    }

    /// Stores a new reservation in the `reservation` table if no journal row has turned out to contain it.
    mutating func settleCreated() {
        guard let created else { return }
        self.created = nil
        keysInUse[created.reservation.id] = created.key
        write(CachedReservation(reservation: created.reservation, carrier: nil), created.key)
    }

    // MARK: Open holds

    package mutating func nextExpired(at time: LogTime) throws(DatabaseError) -> Reservation? {
        guard let first = holds.firstExpiry, first.time <= time else { return nil }
        return try openHold(first.key)
    }

    mutating func openHold(_ key: UInt64) throws(DatabaseError) -> Reservation {
        guard let reservation = try load(key, as: nil) else {
            throw DatabaseError(.corrupt, "the open hold \(key) has no reservation")
        }
        return reservation
    }

    package var earliestExpiry: LogTime? { holds.firstExpiry?.time }

    package mutating func openHolds(of owner: Owner) throws(DatabaseError) -> Int {
        holds.count(of: owner)
    }
}
