package import Ledger
package import SQLiteSupport

/// Finds the open reservations that hold units of a level.
extension SQLiteLedgerState {
    /// The maximum number of journal index entries that a search reads in one query.
    private static let promiseStrideMax = 512
    private static let searchedLevelsMax = 4_096
    /// The number of reservations that a level's first search looks for; each further search looks for eight times
    /// more.
    private static let promisesFirstSearched = 8

    /// Returns a level's newest `limit` reservations in `state`, and caches the search.
    ///
    /// Every fact at an oversold level needs this result. The cache stays valid until units are reserved there, because
    /// until then reservations can only end.
    package mutating func promises(
        at level: LevelKey,
        in state: Reservation.State,
        limit: Int
    ) throws(DatabaseError) -> [Reservation] {
        guard limit > 0 else { return [] }
        var searched =
            if let retained = searchedLevels.removeValue(forKey: level) {
                retained
            } else {
                try search(level, limit: Self.promisesFirstSearched)
            }
        while true {
            let found = try newest(limit, of: &searched.keys[state, default: []], state, at: level)
            if found.count == limit || searched.isWhole {
                if searchedLevels.count == Self.searchedLevelsMax { searchedLevels = [:] }
                searchedLevels[level] = searched
                return found
            }
            searched = try search(level, limit: 8 * searched.limit)
        }
    }

    /// Drops the cached searches that `row` invalidates; call it for every appended row.
    @inline(__always)
    mutating func forgetSearches(outdatedBy row: borrowing JournalRow) {
        guard !searchedLevels.isEmpty else { return }
        // An order that takes over its backing gets a line at a level without any movement there.
        if row.reservation?.routing != nil {
            searchedLevels = [:]
            return
        }
        // Rows of other kinds count too, because confirming an expired hold reserves its units again.
        for movement in row.movements where row.kind == .reserve || movement.reserved > 0 {
            searchedLevels[movement.key] = nil
        }
    }

    private mutating func search(
        _ level: LevelKey,
        limit: Int
    ) throws(DatabaseError) -> SearchedPromises {
        let found = try promises(at: level, reserved: try self.level(level).reserved, limit: limit)
        let keys = found.map { promise in
            guard let key = keysInUse[promise.id] else {
                preconditionFailure("a reservation that was just read must have a key")
            }
            return key
        }
        return SearchedPromises(newestFirst: keys, limit: limit)
    }

    /// Returns the newest `limit` reservations among `keys` that are in the `wanted` state.
    ///
    /// It removes the keys that it passes and that can never be in that state again, so that later facts skip them.
    private mutating func newest(
        _ limit: Int,
        of keys: inout [UInt64],
        _ wanted: Reservation.State,
        at level: LevelKey
    ) throws(DatabaseError) -> [Reservation] {
        var found: [Reservation] = []
        var retained: [UInt64] = []
        while found.count < limit, let key = keys.popLast() {
            let state = holds.state(of: key)
            if state == wanted {
                let promise = try openHold(key)
                guard try hasUnits(promise, at: level) else { continue }
                found.append(promise)
            }
            if state == wanted || state == .held { retained.append(key) }
        }
        keys += retained.reversed()
        return found
    }

    private mutating func hasUnits(
        _ reservation: Reservation,
        at level: LevelKey
    ) throws(DatabaseError) -> Bool {
        for line in reservation.lines where line.open > 0 {
            if try levelKey(of: line) == level { return true }
        }
        return false
    }

    /// Finds a level's open reservations through the journal index, first in memory and then in SQLite.
    ///
    /// Only the rows that created a reservation that is still open are decoded. Other rows matter only for the search's
    /// row limit, so their kinds are read only when that limit may have been reached.
    package mutating func promises(
        at level: LevelKey,
        reserved: Quantity,
        limit: Int
    ) throws(DatabaseError) -> [Reservation] {
        var walk = PromiseWalk(
            search: PromiseSearch(level: level, reserved: reserved, limit: limit)
        )
        let term = IndexTerm(level)
        // All rows in memory are newer than the rows that SQLite is queried for below.
        var end = header.journalSequence + 1
        for (journal, indexEntries) in [(open.journal, open.indexEntries)]
            + sealed.reversed().map({ ($0.batch.journal, $0.batch.indexEntries) })
        {
            for entry in indexEntries.reversed() where entry.term == term {
                if try isDone(at: entry.sequence, &walk) { return walk.search.found }
            }
            if !journal.rows.isEmpty { end = journal.firstSequence }
        }
        // Start with small queries, because the next older row may be many index segments away.
        var stride = 1
        while end > 1 {
            let stored = try storedIndexEntries(term, before: end, limit: stride)
            for sequence in stored {
                if try isDone(at: sequence, &walk) { return walk.search.found }
            }
            guard stored.count == stride, let last = stored.last else { break }
            (end, stride) = (last, min(4 * stride, Self.promiseStrideMax))
        }
        return walk.search.found
    }

    mutating func storedIndexEntries(
        _ term: IndexTerm,
        before end: UInt64,
        limit: Int
    ) throws(DatabaseError) -> [UInt64] {
        let index: JournalIndex
        if let journalIndex {
            index = journalIndex
        } else {
            index = try JournalIndex(reader.connection)
        }
        journalIndex = index
        return try reader.connection.snapshot { () throws(DatabaseError) in
            try index.find(
                IndexTermRange(term),
                in: 1...end - 1,
                newestFirst: true,
                limit: limit
            )
        }
    }

    /// Examines the next older row that moved the level, and returns true if the search is done.
    private mutating func isDone(
        at sequence: UInt64,
        _ walk: inout PromiseWalk
    ) throws(DatabaseError) -> Bool {
        guard sequence != walk.last else { return false }
        walk.last = sequence
        walk.rows += 1
        if holds.state(of: sequence) != nil {
            let reservation = try openHold(sequence)
            func key(_ line: ReservationLine) throws(DatabaseError) -> LevelKey? {
                try levelKey(of: line)
            }
            if try walk.search.isDone(after: reservation, key: key) { return true }
        } else {
            walk.others.append(sequence)
        }
        guard walk.rows >= LedgerLimits.promiseRowsMax else { return false }
        defer { walk.others.removeAll(keepingCapacity: true) }
        for other in walk.others where try journalKind(other)?.makesReservation == true {
            if walk.search.isDone(after: nil, key: { (_) -> LevelKey? in nil }) { return true }
        }
        return false
    }

    private mutating func levelKey(of line: ReservationLine) throws(DatabaseError) -> LevelKey? {
        guard let item = try itemKey(line.sku), let location = try locationKey(line.location)
        else { return nil }
        return LevelKey(location: location, item: item)
    }

    private func journalKind(_ sequence: UInt64) throws(DatabaseError) -> JournalRow.Kind? {
        guard let arena = arena(of: sequence) else { return try reader.journalKind(sequence) }
        return arena.rows[Int(sequence - arena.firstSequence)].kind
    }
}

/// The cached result of a search for a level's newest reservations, some of which may have ended since.
struct SearchedPromises {
    /// The number of reservations that the search looked for.
    let limit: Int
    /// Whether a search with a higher limit would find nothing more.
    let isWhole: Bool
    /// For each state, the keys of the reservations that are in it or may reach it, with the newest last.
    var keys: [Reservation.State: [UInt64]]

    init(newestFirst found: [UInt64], limit: Int) {
        self.limit = limit
        isWhole = found.count < limit || limit >= LedgerLimits.promiseRowsMax
        let oldestFirst = Array(found.reversed())
        keys = [.held: oldestFirst, .confirmed: oldestFirst]
    }
}

/// The progress of a search for reservations that skips the rows of closed ones.
private struct PromiseWalk {
    var search: PromiseSearch
    /// The last row that was examined, which is needed because the index may list a row twice.
    var last: UInt64 = 0
    /// The number of rows seen so far that moved the level.
    var rows = 0
    /// The rows that created no open reservation, and have not been counted against the search's limit yet.
    var others: [UInt64] = []

    init(search: PromiseSearch) { self.search = search }
}
