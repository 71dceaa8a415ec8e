/// Searches the journal backwards for the reservations that hold units of a level.
///
/// Every implementation of the state uses this search, so that all nodes find the same reservations.
public struct PromiseSearch {
    /// The reservations found so far, newest first.
    public private(set) var found: [Reservation] = []
    private let level: LevelKey
    private let limit: Int
    private var missing: Quantity
    private var rows = 0

    /// Starts a search for the reservations that account for `reserved` units of the level.
    public init(level: LevelKey, reserved: Quantity, limit: Int) {
        self.level = level
        self.limit = limit
        missing = reserved
    }

    /// Examines the reservation of the next older `reserve` row for the level, and returns true if the search is done.
    ///
    /// Pass the reservation in its current state.
    public mutating func isDone<Failure>(
        after reservation: Reservation?,
        key: (ReservationLine) throws(Failure) -> LevelKey?
    ) throws(Failure) -> Bool {
        rows += 1
        if let reservation, reservation.isOpen {
            var open: Quantity = 0
            for line in reservation.lines where line.open > 0 {
                if try key(line) == level { open += line.open }
            }
            if open > 0, reservation.owner.kind != .store {
                found.append(reservation)
                missing -= open
            }
        }
        return missing <= 0 || found.count >= limit || rows >= LedgerLimits.promiseRowsMax
    }
}

extension LedgerRows {
    /// Returns the reservations that account for a level's reserved units, as far as a ``PromiseSearch`` finds them.
    public mutating func allPromises(at key: LevelKey) throws(Failure) -> [Reservation] {
        let reserved = try level(key).reserved
        return try promises(at: key, reserved: reserved, limit: LedgerLimits.promiseRowsMax)
    }

    /// Returns the level's first `limit` reservations in `state`, by running a full search on each call.
    public mutating func promises(
        at level: LevelKey,
        in state: Reservation.State,
        limit: Int
    ) throws(Failure) -> [Reservation] {
        // A request counts as confirmed, because neither expires.
        let matching = try allPromises(at: level).filter { ($0.state == .held) == (state == .held) }
        return Array(matching.prefix(limit))
    }
}

extension JournalRow {
    /// Whether the row created a reservation and has a movement for the level.
    public func takes(at level: LevelKey) -> Bool {
        kind.makesReservation && movements.contains { $0.key == level }
    }
}
