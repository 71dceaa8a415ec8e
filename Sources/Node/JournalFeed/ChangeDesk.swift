package import Ledger
package import LedgerDatabase
package import NIOCore
package import NodeInterface
import SQLiteSupport
import Synchronization

/// The one place from which agents, `watch` and the feeds of HTTP take what has changed.
///
/// ```
///  loop ──rows──▶ inbox ──pass──▶ ChangeBook ──▶ answers
///  followers ─questions─╯         (one reader's thread)
/// ```
/// Whoever brings something leaves it in the inbox, whose lock is held for no longer than that takes, and goes
/// on. A pass on a reader's thread takes it all at once. A follower is a question with a cursor; it holds nothing
/// here between two of them.
///
/// The first change after a quiet tick is told at once, and those that follow it with the next tick: a pass for each
/// write would cost a tenth of the write.
package final class ChangeDesk: Sendable {
    private struct Inbox: Sendable {
        var news = ChangeBook.News()
        /// Of the rows that wait.
        var byteCount = 0
        /// The last row that was published.
        var last: UInt64 = 0
        /// Those whom the book keeps waiting.
        var waiting = 0
        /// Somebody has to be answered then.
        var nextDeadline = NIODeadline.distantFuture
        /// Something can't wait for the next change.
        var isUrgent = false
        /// Whoever sets it sees to the pass, and nobody else touches the book until it is over.
        var isPassing = false
        var hasEnded = false
        /// Changes have had their pass in this tick.
        var isResting = false

        /// Steps of the book.
        var steps = 0

        var followers: Int { waiting + news.questions.count }
        var hasNews: Bool { news.beginning != nil || !news.turns.isEmpty }

        /// Whether changes are to be told now.
        mutating func takeTurnOfNews() -> Bool {
            guard followers > 0, hasNews, !isResting else { return false }
            isResting = true
            return true
        }
    }

    private let inbox = Mutex(Inbox())
    private let book: Mutex<ChangeBook>
    private let readers: ReaderPool
    private let waitersMax: Int
    private let bytesGathered: Int

    /// `bytesKept` bounds what stays although SQLite has it.
    package init(_ readers: ReaderPool, bytesKept: Int, waitersMax: Int) {
        self.readers = readers
        self.waitersMax = waitersMax
        bytesGathered = bytesKept / 8
        book = Mutex(ChangeBook(bytesKept: bytesKept))
    }

    /// The last row that was published.
    package var last: UInt64 { inbox.withLock { $0.last } }
    /// Up to where the rows tell everything.
    package var applied: Position { inbox.withLock { $0.news.applied } }
    /// Those who wait for a change, and what all who ever did have cost.
    var tally: (followers: Int, steps: Int) { inbox.withLock { ($0.followers, $0.steps) } }

    /// The same for `/metrics`.
    package var samples: [NodeMetrics.Sample] {
        let (followers, steps) = tally
        return [
            NodeMetrics.Sample(
                "estoque_followers",
                .gauge,
                Double(followers),
                help: "Agents, feeds and others that wait for the next change."
            ),
            NodeMetrics.Sample(
                "estoque_follower_steps_total",
                .counter,
                Double(steps),
                help: "Rows read and followers considered, to tell changes to whom they concern."
            ),
        ]
    }

    // MARK: - The loop's side

    /// Begins anew, at a state that SQLite has: at start, and after its file was exchanged.
    package func reset(to header: LedgerHeader) {
        pass { inbox in
            inbox.news.beginning = header
            inbox.news.turns = []
            inbox.byteCount = 0
            inbox.news.applied = header.position
            inbox.news.stored = header.position
            inbox.last = header.journalSequence
            return inbox.followers > 0
        }
    }

    /// Tells what a turn has brought; as long as nobody follows it only gathers.
    package func publish(
        _ rows: [AppendedRows],
        _ names: ChangedNames,
        applied: Position,
        stored: Position
    ) {
        pass { inbox in
            inbox.news.applied = applied
            inbox.news.stored = stored
            guard let last = rows.last?.sequences.upperBound else { return false }
            inbox.last = last
            inbox.byteCount += rows.reduce(0) { $0 + $1.byteCount }
            inbox.news.turns.append(ChangeBook.Turn(rows: rows, names: names, position: applied))
            return inbox.takeTurnOfNews() || inbox.byteCount > bytesGathered
        }
    }

    /// Has the changes told that wait, and those answered whose time is over.
    package func tick(now: NIODeadline) {
        pass { inbox in
            inbox.isResting = false
            return inbox.takeTurnOfNews() || inbox.nextDeadline <= now
        }
    }

    /// Nobody is told any more.
    package func end() {
        pass { inbox in
            inbox.hasEnded = true
            return true
        }
    }

    // MARK: - The followers' side

    package func ask(_ question: ChangeQuestion) {
        var refusal: BookFailure?
        pass { inbox in
            if inbox.hasEnded {
                refusal = .read(.notReady)
            } else if inbox.followers >= waitersMax {
                refusal = .read(.overloaded)
            }
            guard refusal == nil else { return false }
            inbox.news.questions.append(question)
            // There is nothing behind it yet: the next change takes it along, or its deadline.
            let isAtEnd = question.cursor == .sequence(inbox.last)
            if isAtEnd { inbox.nextDeadline = min(inbox.nextDeadline, question.deadline) }
            return !isAtEnd || question.deadline <= .now()
        }
        if let refusal { question.completion(.failure(refusal)) }
    }

    // MARK: - Passes

    /// Changes the inbox; if that says that it can't wait, and no pass is under way, there is one soon.
    private func pass(_ change: (inout Inbox) -> Bool) {
        let isDue = inbox.withLock { inbox in
            guard change(&inbox) else { return false }
            inbox.isUrgent = true
            guard !inbox.isPassing else { return false }
            inbox.isPassing = true
            return true
        }
        if isDue { begin() }
    }

    private func begin() {
        let isQueued = readers.run { [self] reader in
            switch reader {
            case .success(let reader): work(reader)
            case .failure(let error):
                sendAway(error.code == .cancelled ? .read(.notReady) : .store(error.description))
            }
        }
        // The file is being exchanged, or closed for good.
        if !isQueued { sendAway(.read(.notReady)) }
    }

    private func work(_ reader: DatabaseReader) {
        let (news, hasEnded) = inbox.withLock { inbox in
            let news = inbox.news
            inbox.news = ChangeBook.News(applied: news.applied, stored: news.stored)
            inbox.byteCount = 0
            inbox.nextDeadline = .distantFuture
            inbox.isUrgent = false
            return (news, inbox.hasEnded)
        }
        let (answers, standing) = book.withLock { book in
            var answers = book.take(news, now: .now(), reader)
            if hasEnded { answers += book.sendAway(.read(.notReady)) }
            return (answers, book.standing)
        }
        for answer in answers { answer.completion(answer.result) }
        let goesOn = inbox.withLock { inbox in
            inbox.waiting = standing.waiting
            inbox.steps = standing.steps
            inbox.nextDeadline = min(inbox.nextDeadline, standing.nextDeadline)
            // What came meanwhile may have found the book without followers.
            inbox.isPassing = standing.isBusy || inbox.isUrgent || inbox.takeTurnOfNews()
            return inbox.isPassing
        }
        if goesOn { begin() }
    }

    /// Nothing can be read now: they ask elsewhere, or again.
    private func sendAway(_ failure: BookFailure) {
        for answer in book.withLock({ $0.sendAway(failure) }) { answer.completion(answer.result) }
        while true {
            let questions = inbox.withLock { inbox in
                let questions = inbox.news.questions
                inbox.news.questions = []
                inbox.waiting = 0
                inbox.nextDeadline = .distantFuture
                // Those who come now see to it themselves.
                inbox.isPassing = !questions.isEmpty
                return questions
            }
            if questions.isEmpty { return }
            for question in questions { question.completion(.failure(failure)) }
        }
    }
}
