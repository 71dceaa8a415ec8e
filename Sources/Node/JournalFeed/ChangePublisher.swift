package import Ledger
package import LedgerDatabase
package import NIOCore
package import NodeInterface
import SQLiteSupport
import Synchronization

/// Delivers journal changes to store agents, `watch` and the HTTP feeds.
///
/// ```
///  event loop ──rows──▶ inbox ──pass──▶ ChangeBuffer ──▶ answers
///  followers ──queries──╯               (one reader thread)
/// ```
/// Producers only append to the inbox, so its lock is held briefly. A pass on a reader thread takes the whole inbox
/// at once. A follower is a query with a cursor, and holds no state here between two queries.
///
/// The first change after a quiet tick is delivered at once, and later ones with the next tick, because a pass for
/// each write would cost a tenth of the write.
package final class ChangePublisher: Sendable {
    private struct Inbox: Sendable {
        var updates = ChangeBuffer.Updates()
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
        var hasDeliveredThisTick = false

        /// Steps of the book.
        var steps = 0

        var followers: Int { waiting + updates.queries.count }
        var hasUpdates: Bool { updates.resetHeader != nil || !updates.batches.isEmpty }

        /// Whether changes are to be told now.
        mutating func claimDelivery() -> Bool {
            guard followers > 0, hasUpdates, !hasDeliveredThisTick else { return false }
            hasDeliveredThisTick = true
            return true
        }
    }

    private let inbox = Mutex(Inbox())
    private let buffer: Mutex<ChangeBuffer>
    private let readers: ReaderPool
    private let waitersMax: Int
    private let inboxBytesMax: Int

    /// `bytesRetained` bounds what stays although SQLite has it.
    package init(_ readers: ReaderPool, bytesRetained: Int, waitersMax: Int) {
        self.readers = readers
        self.waitersMax = waitersMax
        inboxBytesMax = bytesRetained / 8
        buffer = Mutex(ChangeBuffer(bytesRetained: bytesRetained))
    }

    /// The last row that was published.
    package var last: UInt64 { inbox.withLock { $0.last } }
    /// Up to where the rows tell everything.
    package var applied: Position { inbox.withLock { $0.updates.applied } }
    /// Those who wait for a change, and what all who ever did have cost.
    var counts: (followers: Int, steps: Int) { inbox.withLock { ($0.followers, $0.steps) } }

    /// The same for `/metrics`.
    package var samples: [NodeMetrics.Sample] {
        let (followers, steps) = counts
        return [
            .gauge("estoque_followers", followers)
                .help("Agents, feeds and others that wait for the next change."),
            .counter("estoque_follower_steps_total", steps)
                .help("Rows read and followers considered, to tell changes to whom they concern."),
        ]
    }

    // MARK: - The loop's side

    /// Begins anew, at a state that SQLite has: at start, and after its file was exchanged.
    package func reset(to header: LedgerHeader) {
        pass { inbox in
            inbox.updates.resetHeader = header
            inbox.updates.batches = []
            inbox.byteCount = 0
            inbox.updates.applied = header.position
            inbox.updates.stored = header.position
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
            inbox.updates.applied = applied
            inbox.updates.stored = stored
            guard let last = rows.last?.sequences.upperBound else { return false }
            inbox.last = last
            inbox.byteCount += rows.reduce(0) { $0 + $1.byteCount }
            inbox.updates.batches.append(
                ChangeBuffer.AppliedBatch(rows: rows, names: names, position: applied)
            )
            return inbox.claimDelivery() || inbox.byteCount > inboxBytesMax
        }
    }

    /// Has the changes told that wait, and those answered whose time is over.
    package func tick(now: NIODeadline) {
        pass { inbox in
            inbox.hasDeliveredThisTick = false
            return inbox.claimDelivery() || inbox.nextDeadline <= now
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

    package func ask(_ query: ChangeQuery) {
        var refusal: QueryFailure?
        pass { inbox in
            if inbox.hasEnded {
                refusal = .read(.notReady)
            } else if inbox.followers >= waitersMax {
                refusal = .read(.overloaded)
            }
            guard refusal == nil else { return false }
            inbox.updates.queries.append(query)
            // There is nothing behind it yet: the next change takes it along, or its deadline.
            let isAtEnd = query.cursor == .sequence(inbox.last)
            if isAtEnd { inbox.nextDeadline = min(inbox.nextDeadline, query.deadline) }
            return !isAtEnd || query.deadline <= .now()
        }
        if let refusal { query.completion(.failure(refusal)) }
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
                failAll(error.code == .cancelled ? .read(.notReady) : .store(error.description))
            }
        }
        // The file is being exchanged, or closed for good.
        if !isQueued { failAll(.read(.notReady)) }
    }

    private func work(_ reader: DatabaseReader) {
        let (updates, hasEnded) = inbox.withLock { inbox in
            let updates = inbox.updates
            inbox.updates = ChangeBuffer.Updates(applied: updates.applied, stored: updates.stored)
            inbox.byteCount = 0
            inbox.nextDeadline = .distantFuture
            inbox.isUrgent = false
            return (updates, inbox.hasEnded)
        }
        let (answers, summary) = buffer.withLock { buffer in
            var answers = buffer.take(updates, now: .now(), reader)
            if hasEnded { answers += buffer.failAll(.read(.notReady)) }
            return (answers, buffer.summary)
        }
        for answer in answers { answer.completion(answer.result) }
        let needsAnotherPass = inbox.withLock { inbox in
            inbox.waiting = summary.waiting
            inbox.steps = summary.steps
            inbox.nextDeadline = min(inbox.nextDeadline, summary.nextDeadline)
            // What came meanwhile may have found the book without followers.
            inbox.isPassing = summary.isBusy || inbox.isUrgent || inbox.claimDelivery()
            return inbox.isPassing
        }
        if needsAnotherPass { begin() }
    }

    /// Nothing can be read now: they ask elsewhere, or again.
    private func failAll(_ failure: QueryFailure) {
        for answer in buffer.withLock({ $0.failAll(failure) }) { answer.completion(answer.result) }
        while true {
            let queries = inbox.withLock { inbox in
                let queries = inbox.updates.queries
                inbox.updates.queries = []
                inbox.waiting = 0
                inbox.nextDeadline = .distantFuture
                // Those who come now see to it themselves.
                inbox.isPassing = !queries.isEmpty
                return queries
            }
            if queries.isEmpty { return }
            for query in queries { query.completion(.failure(failure)) }
        }
    }
}
