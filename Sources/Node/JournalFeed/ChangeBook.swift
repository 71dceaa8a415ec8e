import DequeModule
import Ledger
import LedgerDatabase
import LedgerQueries
import NIOCore
import NodeInterface
import SQLiteSupport

/// The newest changes, and who waits for others: what ``ChangeDesk`` knows.
///
/// A change costs at most what it takes to read it once and to tell those whom it concerns, however many others follow
/// and however much is kept.
struct ChangeBook: Sendable {
    /// What has come since the last pass.
    struct News: Sendable {
        /// A state that SQLite has, and everything begins anew with.
        var beginning: LedgerHeader?
        var turns: [Turn] = []
        var questions: [ChangeQuestion] = []
        /// Up to where the rows tell everything.
        var applied = Position(0)
        /// What SQLite has.
        var stored = Position(0)
    }

    /// What a turn of the loop has brought.
    struct Turn: Sendable {
        var rows: [AppendedRows]
        var names: ChangedNames
        var position: Position
    }

    /// How things stand after a pass.
    struct Standing: Sendable {
        var waiting: Int
        /// There is more to be done at once.
        var isBusy: Bool
        /// Nobody has to be answered before.
        var nextDeadline: NIODeadline
        /// Rows read and questions considered: what all followers together have cost.
        var steps: Int
    }

    struct Answer: Sendable {
        var completion: @Sendable (ChangeQuestion.Result) -> Void
        var result: ChangeQuestion.Result
    }

    private var tail: ChangeTail
    private var names = FreshNames()
    private var applied = Position(0)
    /// Whom the rows through `routed` concern.
    private var rows = LocationRows()
    private var routed: UInt64
    private var recent = RecentChanges()
    private var waiters = ChangeWaiters()
    /// Those whose next rows only SQLite has, in turns.
    private var distant = Deque<ChangeQuestion>()
    private var answers: [Answer] = []
    private let bytesKept: Int
    private var steps = 0

    init(bytesKept: Int) {
        self.bytesKept = bytesKept
        tail = ChangeTail(at: LedgerHeader(), bytesKept: bytesKept)
        routed = tail.last
    }

    var standing: Standing {
        Standing(
            waiting: waiters.count + distant.count,
            isBusy: !distant.isEmpty,
            nextDeadline: waiters.nextDeadline,
            steps: steps
        )
    }

    /// Takes in what is new; gives the answers that are due.
    mutating func take(_ news: News, now: NIODeadline, _ reader: DatabaseReader) -> [Answer] {
        var asked = news.questions
        if let header = news.beginning {
            tail = ChangeTail(at: header, bytesKept: bytesKept)
            names = FreshNames()
            rows = LocationRows()
            routed = tail.last
            recent = RecentChanges()
            asked += waiters.takeAll()
        }
        let last = tail.last
        for turn in news.turns {
            names.add(turn.names, at: turn.position)
            for rows in turn.rows { tail.append(rows) }
        }
        applied = news.applied
        if tail.last > last { asked += woken(reader) }
        for question in asked { consider(question, now, reader) }
        if let question = distant.popFirst() { readStored(question, now, reader) }
        for question in waiters.takeExpired(now: now) {
            steps += 1
            answer(question, [])
        }
        tail.drop(stored: news.stored)
        names.drop(stored: news.stored)
        rows.drop(through: tail.floor)
        routed = max(routed, tail.floor)
        defer { answers = [] }
        return answers
    }

    /// Answers everybody alike.
    mutating func sendAway(_ failure: BookFailure) -> [Answer] {
        let all = waiters.takeAll() + distant
        distant = []
        return all.map { Answer(completion: $0.completion, result: .failure(failure)) }
    }

    // MARK: - Whom it concerns

    private mutating func woken(_ reader: DatabaseReader) -> [ChangeQuestion] {
        var woken = waiters.take(nil)
        guard waiters.followLocations else { return woken }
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
            let turn = tail.turn(of: routed + 1)
            for sequence in routed + 1...turn.sequences.upperBound {
                try route(sequence, of: turn, reader, adding: &concerned)
                routed = sequence
            }
        }
        return concerned
    }

    private mutating func route(
        _ sequence: UInt64,
        of turn: AppendedRows,
        _ reader: DatabaseReader,
        adding concerned: inout Set<LocationID?>
    ) throws(DatabaseError) {
        func concerns(_ location: LocationID?) {
            rows.add(sequence, at: location)
            concerned.insert(location)
        }
        // Most rows are such, and concern nobody who follows here: they are never read whole.
        if let key = turn.soleLocation(sequence),
            let location = try reader.locationID(key, fresh: names.locations)
        {
            steps += 1
            return concerns(location)
        }
        switch try change(sequence, reader).entry.reach {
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
        let row = try tail.turn(of: sequence).row(sequence)
        let change = SharedChange(
            try reader.entry(row, skus: names.skus, locations: names.locations)
        )
        recent.keep(change)
        return change
    }

    // MARK: - Questions

    /// Answers a question, or keeps it until there is something.
    private mutating func consider(
        _ question: ChangeQuestion,
        _ now: NIODeadline,
        _ reader: DatabaseReader
    ) {
        steps += 1
        let isAhead: Bool
        let known: UInt64?
        switch question.cursor {
        case .sequence(let sequence):
            isAhead = sequence > tail.last
            known = sequence
        case .position(let position):
            isAhead = position > applied
            known = tail.sequence(at: position)
        }
        guard !isAhead else { return fail(question, .ahead(applied: applied)) }
        guard let sequence = known, sequence >= tail.floor else { return distant.append(question) }
        do throws(DatabaseError) {
            let (changes, isAll) = try changes(after: sequence, question, reader)
            if changes.isEmpty, question.deadline > now {
                var waiting = question
                waiting.cursor = .sequence(tail.last)
                waiters.add(waiting)
            } else if isAll {
                answer(question, changes)
            } else if let last = changes.last?.entry.row {
                answer(question, changes, next: last.sequence, last.position)
            }
        } catch {
            fail(question, BookFailure(.database(error)))
        }
    }

    /// About as many as are wanted, all of each entry's, and whether there are no more.
    private mutating func changes(
        after sequence: UInt64,
        _ question: ChangeQuestion,
        _ reader: DatabaseReader
    ) throws(DatabaseError) -> ([SharedChange], isAll: Bool) {
        if question.location != nil { try route(reader) }
        var found: [SharedChange] = []
        var room = JournalPageBudget(rows: question.limit)
        var sequence = sequence
        while true {
            if let location = question.location {
                guard let next = rows.next(after: sequence, of: location) else { break }
                sequence = next
            } else {
                guard sequence < tail.last else { break }
                sequence += 1
            }
            let change = try change(sequence, reader)
            if room.isFull, change.entry.row.position != found.last?.entry.row.position {
                return (found, false)
            }
            room.take(change.entry.row)
            found.append(change)
        }
        return (found, true)
    }

    /// One part of what only SQLite has; where nothing in it concerns the location, others have their turn
    /// before the next.
    private mutating func readStored(
        _ question: ChangeQuestion,
        _ now: NIODeadline,
        _ reader: DatabaseReader
    ) {
        do throws(DatabaseError) {
            let sequence =
                switch question.cursor {
                case .sequence(let sequence): sequence
                case .position(let position): try ChangeReader(reader).sequence(at: position)
                }
            let entries = try ChangeReader(reader).changes(after: sequence, limit: question.limit)
            steps += entries.count
            guard let last = entries.last?.row else {
                // Memory lets go only of what is committed, so there is something to read.
                throw DatabaseError(.corrupt, "the journal ends before row \(sequence + 1)")
            }
            let told = entries.filter { entry in
                question.location.map { entry.reach.includes($0) } ?? true
            }
            if told.isEmpty, question.deadline > now {
                var rest = question
                rest.cursor = .sequence(last.sequence)
                consider(rest, now, reader)
            } else {
                answer(question, told.map(SharedChange.init), next: last.sequence, last.position)
            }
        } catch {
            fail(question, BookFailure(.database(error)))
        }
    }

    // MARK: - Answers

    /// With everything that there is.
    private mutating func answer(_ question: ChangeQuestion, _ changes: [SharedChange]) {
        answer(question, changes, next: tail.last, applied)
    }

    private mutating func answer(
        _ question: ChangeQuestion,
        _ changes: [SharedChange],
        next: UInt64,
        _ position: Position
    ) {
        let batch = ChangeBatch(changes: changes, next: next, position: position, applied: applied)
        answers.append(Answer(completion: question.completion, result: .success(batch)))
    }

    private mutating func fail(_ question: ChangeQuestion, _ failure: BookFailure) {
        answers.append(Answer(completion: question.completion, result: .failure(failure)))
    }
}
