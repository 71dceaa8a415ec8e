import DequeModule
import Ledger
import LedgerDatabase
import LedgerQueries
import NIOCore
import NodeInterface
import SQLiteSupport

/// The newest journal rows and the queries that wait for more, as ``ChangePublisher`` keeps them.
///
/// A change is read at most once and sent only to the followers that it concerns, so its cost does not depend on
/// the number of other followers or of retained rows.
struct ChangeBuffer: Sendable {
    /// What has come since the last pass.
    struct Updates: Sendable {
        /// A state that SQLite has, and everything begins anew with.
        var resetHeader: LedgerHeader?
        var batches: [AppliedBatch] = []
        var queries: [ChangeQuery] = []
        /// Up to where the rows tell everything.
        var applied = Position(0)
        /// What SQLite has.
        var stored = Position(0)
    }

    /// What a turn of the loop has brought.
    struct AppliedBatch: Sendable {
        var rows: [AppendedRows]
        var names: ChangedNames
        var position: Position
    }

    /// How things stand after a pass.
    struct Summary: Sendable {
        var waiting: Int
        /// There is more to be done at once.
        var isBusy: Bool
        /// Nobody has to be answered before.
        var nextDeadline: NIODeadline
        /// Rows read and questions considered: what all followers together have cost.
        var steps: Int
    }

    struct Answer: Sendable {
        var completion: @Sendable (ChangeQuery.Result) -> Void
        var result: ChangeQuery.Result
    }

    private var tail: ChangeTail
    private var names = UnstoredNames()
    private var applied = Position(0)
    /// Whom the rows through `routed` concern.
    private var rows = LocationRows()
    private var routed: UInt64
    private var recent = RecentChanges()
    private var waiters = ChangeWaiters()
    /// Those whose next rows only SQLite has, in turns.
    private var lagging = Deque<ChangeQuery>()
    private var answers: [Answer] = []
    private let bytesRetained: Int
    private var steps = 0

    init(bytesRetained: Int) {
        self.bytesRetained = bytesRetained
        tail = ChangeTail(at: LedgerHeader(), bytesRetained: bytesRetained)
        routed = tail.last
    }

    var summary: Summary {
        Summary(
            waiting: waiters.count + lagging.count,
            isBusy: !lagging.isEmpty,
            nextDeadline: waiters.nextDeadline,
            steps: steps
        )
    }

    /// Takes in what is new; gives the answers that are due.
    mutating func take(_ updates: Updates, now: NIODeadline, _ reader: DatabaseReader) -> [Answer] {
        var pending = updates.queries
        if let header = updates.resetHeader {
            tail = ChangeTail(at: header, bytesRetained: bytesRetained)
            names = UnstoredNames()
            rows = LocationRows()
            routed = tail.last
            recent = RecentChanges()
            pending += waiters.takeAll()
        }
        let last = tail.last
        for batch in updates.batches {
            names.add(batch.names, at: batch.position)
            for rows in batch.rows { tail.append(rows) }
        }
        applied = updates.applied
        if tail.last > last { pending += woken(reader) }
        for query in pending { consider(query, now, reader) }
        if let query = lagging.popFirst() { readStored(query, now, reader) }
        for query in waiters.takeExpired(now: now) {
            steps += 1
            answer(query, [])
        }
        tail.drop(stored: updates.stored)
        names.drop(stored: updates.stored)
        rows.drop(through: tail.floor)
        routed = max(routed, tail.floor)
        defer { answers = [] }
        return answers
    }

    /// Answers everybody alike.
    mutating func failAll(_ failure: QueryFailure) -> [Answer] {
        let all = waiters.takeAll() + lagging
        lagging = []
        return all.map { Answer(completion: $0.completion, result: .failure(failure)) }
    }

    // MARK: - Whom it concerns

    private mutating func woken(_ reader: DatabaseReader) -> [ChangeQuery] {
        var woken = waiters.take(nil)
        guard waiters.hasLocationFollowers else { return woken }
        do throws(DatabaseError) {
            let concerned = try route(reader)
            if concerned.contains(nil) { return woken + waiters.takeAll() }
            for location in concerned { woken += waiters.take(location) }
        } catch {
            // They are told, since they are asked for the same rows again.
            woken += waiters.takeAll()
        }
        return woken
    }

    /// Learns whom the newest rows concern; nobody asks as long as nobody follows a location.
    @discardableResult
    private mutating func route(_ reader: DatabaseReader) throws(DatabaseError) -> Set<LocationID?>
    {
        // Nil is everybody.
        var concerned = Set<LocationID?>()
        while routed < tail.last {
            let batch = tail.batch(of: routed + 1)
            for sequence in routed + 1...batch.sequences.upperBound {
                try route(sequence, of: batch, reader, adding: &concerned)
                routed = sequence
            }
        }
        return concerned
    }

    private mutating func route(
        _ sequence: UInt64,
        of batch: AppendedRows,
        _ reader: DatabaseReader,
        adding concerned: inout Set<LocationID?>
    ) throws(DatabaseError) {
        func concerns(_ location: LocationID?) {
            rows.add(sequence, at: location)
            concerned.insert(location)
        }
        // Most rows are such, and concern nobody who follows here: they are never read whole.
        if let key = batch.soleLocation(sequence),
            let location = try reader.locationID(key, fresh: names.locations)
        {
            steps += 1
            return concerns(location)
        }
        switch try change(sequence, reader).entry.audience {
        case .everybody: concerns(nil)
        case .locations(let locations): for location in locations { concerns(location) }
        }
    }

    private mutating func change(
        _ sequence: UInt64,
        _ reader: DatabaseReader
    ) throws(DatabaseError) -> SharedChange {
        steps += 1
        if let change = recent[sequence] { return change }
        let row = try tail.batch(of: sequence).row(sequence)
        let change = SharedChange(
            try reader.entry(row, skus: names.skus, locations: names.locations)
        )
        recent.insert(change)
        return change
    }

    // MARK: - Questions

    /// Answers a question, or keeps it until there is something.
    private mutating func consider(
        _ query: ChangeQuery,
        _ now: NIODeadline,
        _ reader: DatabaseReader
    ) {
        steps += 1
        let isAhead: Bool
        let known: UInt64?
        switch query.cursor {
        case .sequence(let sequence):
            isAhead = sequence > tail.last
            known = sequence
        case .position(let position):
            isAhead = position > applied
            known = tail.sequence(at: position)
        }
        guard !isAhead else { return fail(query, .ahead(applied: applied)) }
        guard let sequence = known, sequence >= tail.floor else { return lagging.append(query) }
        do throws(DatabaseError) {
            let (changes, isAll) = try changes(after: sequence, query, reader)
            if changes.isEmpty, query.deadline > now {
                var waiting = query
                waiting.cursor = .sequence(tail.last)
                waiters.add(waiting)
            } else if isAll {
                answer(query, changes)
            } else if let last = changes.last?.entry.row {
                answer(query, changes, next: last.sequence, last.position)
            }
        } catch {
            fail(query, QueryFailure(.database(error)))
        }
    }

    /// About as many as are wanted, all of each entry's, and whether there are no more.
    private mutating func changes(
        after sequence: UInt64,
        _ query: ChangeQuery,
        _ reader: DatabaseReader
    ) throws(DatabaseError) -> ([SharedChange], isAll: Bool) {
        if query.location != nil { try route(reader) }
        var found: [SharedChange] = []
        var budget = JournalPageBudget(rows: query.limit)
        var sequence = sequence
        while true {
            if let location = query.location {
                guard let next = rows.next(after: sequence, of: location) else { break }
                sequence = next
            } else {
                guard sequence < tail.last else { break }
                sequence += 1
            }
            let change = try change(sequence, reader)
            if budget.isFull, change.entry.row.position != found.last?.entry.row.position {
                return (found, false)
            }
            budget.take(change.entry.row)
            found.append(change)
        }
        return (found, true)
    }

    /// One part of what only SQLite has; where nothing in it concerns the location, others have their turn
    /// before the next.
    private mutating func readStored(
        _ query: ChangeQuery,
        _ now: NIODeadline,
        _ reader: DatabaseReader
    ) {
        do throws(DatabaseError) {
            let sequence =
                switch query.cursor {
                case .sequence(let sequence): sequence
                case .position(let position): try ChangeReader(reader).sequence(at: position)
                }
            let entries = try ChangeReader(reader).changes(after: sequence, limit: query.limit)
            steps += entries.count
            guard let last = entries.last?.row else {
                // Memory lets go only of what is committed, so there is something to read.
                throw DatabaseError(.corrupt, "the journal ends before row \(sequence + 1)")
            }
            let relevant = entries.filter { entry in
                query.location.map { entry.audience.includes($0) } ?? true
            }
            if relevant.isEmpty, query.deadline > now {
                var remainder = query
                remainder.cursor = .sequence(last.sequence)
                consider(remainder, now, reader)
            } else {
                answer(query, relevant.map(SharedChange.init), next: last.sequence, last.position)
            }
        } catch {
            fail(query, QueryFailure(.database(error)))
        }
    }

    // MARK: - Answers

    /// With everything that there is.
    private mutating func answer(_ query: ChangeQuery, _ changes: [SharedChange]) {
        answer(query, changes, next: tail.last, applied)
    }

    private mutating func answer(
        _ query: ChangeQuery,
        _ changes: [SharedChange],
        next: UInt64,
        _ position: Position
    ) {
        let batch = ChangeBatch(changes: changes, next: next, position: position, applied: applied)
        answers.append(Answer(completion: query.completion, result: .success(batch)))
    }

    private mutating func fail(_ query: ChangeQuery, _ failure: QueryFailure) {
        answers.append(Answer(completion: query.completion, result: .failure(failure)))
    }
}
