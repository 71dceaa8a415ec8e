import DequeModule
import Ledger
import LedgerDatabase
import LedgerQueries
import NIOCore
import NodeInterface
import SQLiteSupport

/// The newest journal rows and the long polls that wait for more, which is the state behind ``ChangePublisher``.
///
/// A change is decoded at most once, and sent only to the subscribers that it concerns. So its cost doesn't depend on
/// the number of other subscribers or of retained rows.
struct ChangeBuffer: Sendable {
    /// The input that has accumulated since the last pass.
    struct Updates: Sendable {
        /// If set, the buffer starts again from this state, which SQLite has stored.
        var resetHeader: LedgerHeader?
        var batches: [AppliedBatch] = []
        var queries: [ChangeQuery] = []
        /// The position through which all journal rows have been published.
        var applied = Position(0)
        /// The position that SQLite has stored.
        var stored = Position(0)
    }

    /// The journal rows and new names from one turn of the node's loop.
    struct AppliedBatch: Sendable {
        var rows: [AppendedRows]
        var names: ChangedNames
        var position: Position
    }

    /// What the buffer reports after processing updates: how many queries wait, and when it must run again.
    struct Summary: Sendable {
        var waiting: Int
        /// Whether another pass is needed at once.
        var isBusy: Bool
        /// The earliest deadline of any waiting query.
        var nextDeadline: NIODeadline
        /// The total number of rows read and queries examined, as a measure of the cost of all subscribers.
        var steps: Int
    }

    struct Answer: Sendable {
        var completion: @Sendable (ChangeQuery.Result) -> Void
        var result: ChangeQuery.Result
    }

    private var tail: ChangeTail
    private var names = UnstoredNames()
    private var applied = Position(0)
    /// An index of which locations each row concerns, complete through the sequence number `routed`.
    private var rows = LocationRows()
    private var routed: UInt64
    private var recent = RecentChanges()
    private var waiters = ChangeWaiters()
    /// The queries whose next rows are only in SQLite, which are served round-robin, one per pass.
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

    /// Applies the updates, and returns the answers that are ready to be delivered.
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
            // A cached row may have the text of a recipient that is now erased.
            if batch.names.hasErasure { recent = RecentChanges() }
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

    /// Removes all waiting queries, and returns the same failure as the answer to each.
    mutating func failAll(_ failure: QueryFailure) -> [Answer] {
        let all = waiters.takeAll() + lagging
        lagging = []
        return all.map { Answer(completion: $0.completion, result: .failure(failure)) }
    }

    // MARK: - Routing by location

    private mutating func woken(_ reader: DatabaseReader) -> [ChangeQuery] {
        var woken = waiters.take(nil)
        guard waiters.hasLocationFollowers else { return woken }
        do throws(DatabaseError) {
            let concerned = try route(reader)
            if concerned.contains(nil) { return woken + waiters.takeAll() }
            for location in concerned { woken += waiters.take(location) }
        } catch {
            // Wake all queries: each will read the same rows again, and so receive the error.
            woken += waiters.takeAll()
        }
        return woken
    }

    /// Indexes the new rows by location and returns those locations; it runs only if a subscriber follows a location.
    @discardableResult
    private mutating func route(_ reader: DatabaseReader) throws(DatabaseError) -> Set<LocationID?>
    {
        // A nil element means all locations.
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
        // Most rows concern a single location, often without a subscriber here, so avoid decoding the whole row.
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
            try reader.entry(
                row,
                skus: names.skus,
                locations: names.locations,
                recipients: names.recipient
            )
        )
        recent.insert(change)
        return change
    }

    // MARK: - Queries

    /// Answers a query if it has changes, and otherwise queues it to wait or to read from SQLite.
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

    /// Returns about `query.limit` changes without splitting an entry, and whether they reach the end of the journal.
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

    /// Serves a lagging query one page from SQLite; if no row in it is relevant, the query is queued again behind
    /// others.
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
            let entries = try ChangeReader(reader).changes(
                after: sequence,
                limit: query.limit,
                recipients: names.recipient
            )
            steps += entries.count
            guard let last = entries.last?.row else {
                // Rows are dropped from memory only after they are committed, so SQLite must have them.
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

    /// Answers a query with `changes`, and tells the subscriber to continue from the end of the journal.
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
