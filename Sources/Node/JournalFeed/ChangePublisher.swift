package import Ledger
package import LedgerDatabase
package import NIOCore
package import NodeInterface
import SQLiteSupport
import Synchronization

/// Delivers journal changes to subscribers: store agents, `watch` and the HTTP feeds.
///
/// ```
///  event loop ──rows──▶ inbox ──pass──▶ ChangeBuffer ──▶ answers
///  subscribers ─queries─╯               (one reader thread)
/// ```
/// Producers only append to the inbox, so its lock is held briefly. A *pass* on a reader thread processes the
/// whole inbox at once. A subscriber sends queries with a cursor, and has no state here between two queries.
///
/// The event loop calls `tick(now:)` periodically. A change is delivered at once if no delivery has started
/// since the last call. Otherwise it waits for the next call or an earlier pass, because a pass for each
/// write would add a tenth to the cost of the write.
package final class ChangePublisher: Sendable {
    private struct Inbox: Sendable {
        var updates = ChangeBuffer.Updates()
        /// The total size of the rows in the inbox.
        var byteCount = 0
        /// The sequence number of the last published row.
        var last: UInt64 = 0
        /// The number of queries waiting in the `ChangeBuffer`.
        var waiting = 0
        /// The earliest deadline of any waiting query.
        var nextDeadline = NIODeadline.distantFuture
        /// Whether a pass is needed even if no further change arrives.
        var isUrgent = false
        /// Whether a pass is scheduled or running; the thread that sets this owns the `ChangeBuffer` until it is
        /// cleared.
        var isPassing = false
        var hasEnded = false
        /// Whether a delivery of changes has started since `tick(now:)` was last called; later changes wait.
        var hasDeliveredThisTick = false

        /// The `ChangeBuffer`'s count of work done, for the metrics.
        var steps = 0

        var followers: Int { waiting + updates.queries.count }
        var hasUpdates: Bool { updates.resetHeader != nil || !updates.batches.isEmpty }

        /// Returns true, at most once per tick, if there are changes and subscribers to deliver them to.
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

    /// Creates a publisher that caches up to `bytesRetained` of rows even after SQLite has stored them.
    package init(_ readers: ReaderPool, bytesRetained: Int, waitersMax: Int) {
        self.readers = readers
        self.waitersMax = waitersMax
        inboxBytesMax = bytesRetained / 8
        buffer = Mutex(ChangeBuffer(bytesRetained: bytesRetained))
    }

    /// The sequence number of the last published row.
    package var last: UInt64 { inbox.withLock { $0.last } }
    /// The position through which all journal rows have been published.
    package var applied: Position { inbox.withLock { $0.updates.applied } }
    /// The number of waiting subscribers, and the total work done for all subscribers so far.
    var counts: (followers: Int, steps: Int) { inbox.withLock { ($0.followers, $0.steps) } }

    /// The subscriber counts as samples for `/metrics`.
    package var samples: [NodeMetrics.Sample] {
        let (followers, steps) = counts
        return [
            .gauge("estoque_followers", followers)
                .help("Subscribers, such as store agents and feeds, waiting for the next change."),
            .counter("estoque_follower_steps_total", steps)
                .help("Rows read and subscriber queries examined in order to deliver changes."),
        ]
    }

    // MARK: - The loop's side

    /// Restarts from a state that SQLite has stored, at startup and after a snapshot install.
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

    /// Publishes the rows from one turn of the node's loop.
    ///
    /// Without subscribers, they stay in the inbox until it exceeds `inboxBytesMax`.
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

    /// Starts a pass if changes are waiting to be delivered or a query's deadline has passed.
    package func tick(now: NIODeadline) {
        pass { inbox in
            inbox.hasDeliveredThisTick = false
            return inbox.claimDelivery() || inbox.nextDeadline <= now
        }
    }

    /// Fails all current and future queries, because the node is stopping.
    package func end() {
        pass { inbox in
            inbox.hasEnded = true
            return true
        }
    }

    // MARK: - The subscribers' side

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
            // A query that has seen every row can stay in the inbox until the next change or its deadline.
            let isAtEnd = query.cursor == .sequence(inbox.last)
            if isAtEnd { inbox.nextDeadline = min(inbox.nextDeadline, query.deadline) }
            return !isAtEnd || query.deadline <= .now()
        }
        if let refusal { query.completion(.failure(refusal)) }
    }

    // MARK: - Passes

    /// Applies `change` to the inbox and, if it returns true, ensures that a pass runs soon.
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
        // The pool refuses jobs during a snapshot install and after it has closed.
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
            // Check again, because changes published during this pass may have seen an outdated count of subscribers.
            inbox.isPassing = summary.isBusy || inbox.isUrgent || inbox.claimDelivery()
            return inbox.isPassing
        }
        if needsAnotherPass { begin() }
    }

    /// Fails all queries because the database can't be read; subscribers then retry or use another node.
    private func failAll(_ failure: QueryFailure) {
        for answer in buffer.withLock({ $0.failAll(failure) }) { answer.completion(answer.result) }
        while true {
            let queries = inbox.withLock { inbox in
                let queries = inbox.updates.queries
                inbox.updates.queries = []
                inbox.waiting = 0
                inbox.nextDeadline = .distantFuture
                // Once this is false, new queries start their own pass.
                inbox.isPassing = !queries.isEmpty
                return queries
            }
            if queries.isEmpty { return }
            for query in queries { query.completion(.failure(failure)) }
        }
    }
}
