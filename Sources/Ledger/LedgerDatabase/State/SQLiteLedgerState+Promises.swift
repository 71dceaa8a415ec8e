package import Ledger
package import SQLiteSupport

/// The promises that hold units of a level.
extension SQLiteLedgerState {
    /// Rows of the index that are read at once, at most.
    private static let promiseStrideMax = 512
    private static let searchedLevelsMax = 4_096
    /// The first search of a level is for so many promises, and each further one for eight times more.
    private static let promisesFirstSearched = 8

    /// Each fact of an oversold level asks, so what was found is kept: until a reservation is taken there, its
    /// promises can only become fewer.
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

    /// To be told of every row that is appended.
    @inline(__always)
    mutating func forgetSearches(outdatedBy row: borrowing JournalRow) {
        guard !searchedLevels.isEmpty else { return }
        // An expired hold is taken again when it is confirmed.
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
            guard let key = keysInUse[promise.id] else { preconditionFailure("it was just read") }
            return key
        }
        return SearchedPromises(newestFirst: keys, limit: limit)
    }

    /// Drops the keys that it passes and that can never be in that state again, so that no fact passes them twice.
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

    /// Found by the journal's index: in memory first, and then in SQLite's.
    ///
    /// A reservation that is open is known by the row that created it. Of other rows only their number
    /// counts, and that only once there are so many of them that the search may end by it, so that
    /// seldom any row but those that are found is looked at.
    package mutating func promises(
        at level: LevelKey,
        reserved: Quantity,
        limit: Int
    ) throws(DatabaseError) -> [Reservation] {
        var walk = PromiseWalk(
            search: PromiseSearch(level: level, reserved: reserved, limit: limit)
        )
        let term = IndexTerm(level)
        // The rows in memory are all behind those that SQLite is asked for.
        var end = header.journalSequence + 1
        for (journal, indexEntries) in [(open.journal, open.indexEntries)]
            + sealed.reversed().map({ ($0.batch.journal, $0.batch.indexEntries) })
        {
            for entry in indexEntries.reversed() where entry.term == term {
                if try isDone(at: entry.sequence, &walk) { return walk.search.found }
            }
            if !journal.rows.isEmpty { end = journal.firstSequence }
        }
        // Few at first: the rows behind the last promise may be years of segments away.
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

    private mutating func storedIndexEntries(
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

    /// Goes on with the next row that moved the level; true when there is nothing more to look for.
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
        for other in walk.others where try journalKind(other) == .reserve {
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

/// The newest promises of a level, as a search has found them; some may have ended since.
struct SearchedPromises {
    /// How many the search was for.
    let limit: Int
    /// Whether a search for more would find no more.
    let isWhole: Bool
    /// Of those that are in a state or may yet come to it, the oldest first: cures take from the end.
    var keys: [Reservation.State: [UInt64]]

    init(newestFirst found: [UInt64], limit: Int) {
        self.limit = limit
        isWhole = found.count < limit || limit >= LedgerLimits.promiseRowsMax
        let oldestFirst = Array(found.reversed())
        keys = [.held: oldestFirst, .confirmed: oldestFirst]
    }
}

/// How far a search has come that skips what need not be looked at.
private struct PromiseWalk {
    var search: PromiseSearch
    /// The row that was looked at last: one may be in the index twice.
    var last: UInt64 = 0
    /// Rows that moved the level.
    var rows = 0
    /// Those of them that hold no promise any more, and that were not looked at.
    var others: [UInt64] = []

    init(search: PromiseSearch) { self.search = search }
}
