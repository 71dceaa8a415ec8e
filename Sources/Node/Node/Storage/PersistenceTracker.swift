import Ledger
import NIOCore
import Replica

/// Tracks the staleness of the database, and the readers that wait for it to reach a position.
///
/// The database lags behind the applied state. Its staleness bound is the one that the applied state had when the
/// last committed write batch was sealed.
struct PersistenceTracker {
    private struct Seal {
        var position: Position
        var completeAsOf: NodeInstant?
    }

    private struct Waiter {
        var position: Position
        var deadline: NIODeadline
        var done: (Bool) -> Void
    }

    private var seals: [Seal] = []
    private var waiters: [Waiter] = []
    private static let waitersMax = 1_024
    /// The instant as of which the database's contents are known to be complete.
    private(set) var completeAsOf: NodeInstant?

    /// The staleness proof of the most recently sealed write batch.
    var lastSealed: NodeInstant? { seals.last?.completeAsOf ?? completeAsOf }

    /// Whether a reader waits for a position that no sealed write batch includes.
    var isUnsealedAwaited: Bool {
        guard let sealed = seals.last?.position else { return !waiters.isEmpty }
        return waiters.contains { $0.position > sealed }
    }

    /// Records that a write batch was sealed at `position`, with the staleness proof that the state had then.
    mutating func sealed(at position: Position, completeAsOf: NodeInstant?) {
        seals.append(Seal(position: position, completeAsOf: completeAsOf))
    }

    mutating func stored(through position: Position) {
        while let first = seals.first, first.position <= position {
            completeAsOf = first.completeAsOf
            seals.removeFirst()
        }
        guard !waiters.isEmpty else { return }
        let done = waiters.filter { $0.position <= position }
        waiters.removeAll { $0.position <= position }
        for waiter in done { waiter.done(true) }
    }

    /// Forgets all write batches, because the database file is being replaced.
    mutating func reset() {
        seals = []
        completeAsOf = nil
    }

    /// Calls `done` with true once `position` is stored, or with false at the deadline or if too many are waiting.
    mutating func wait(
        for position: Position,
        deadline: NIODeadline,
        _ done: @escaping (Bool) -> Void
    ) {
        guard waiters.count < Self.waitersMax else { return done(false) }
        waiters.append(Waiter(position: position, deadline: deadline, done: done))
    }

    mutating func expire(now: NIODeadline) {
        guard waiters.contains(where: { $0.deadline <= now }) else { return }
        let late = waiters.filter { $0.deadline <= now }
        waiters.removeAll { $0.deadline <= now }
        for waiter in late { waiter.done(false) }
    }
}
