import Ledger
import NIOCore

/// The requests on this node that wait for stores to return allotments, indexed by the stock levels that they need.
struct RecallWaiters {
    struct Waiter {
        /// The stock levels that haven't changed since the request was last tried.
        var levels: Set<LevelKey>
        let expiry: NIODeadline
        /// Resumes the request with the levels that are still unchanged, which is an empty set unless the wait timed
        /// out.
        let resume: (Set<LevelKey>) -> Void
    }

    private var waiters: [UInt64: Waiter] = [:]
    private var byLevel: [LevelKey: Set<UInt64>] = [:]
    private var ready: [Waiter] = []
    private var lastID: UInt64 = 0

    var isEmpty: Bool { waiters.isEmpty }

    /// Adds a waiter, and returns the levels that no other waiter needs yet, which are the only ones to recall.
    mutating func add(_ waiter: Waiter) -> Set<LevelKey> {
        guard !waiter.levels.isEmpty else {
            ready.append(waiter)
            return []
        }
        let new = waiter.levels.filter { byLevel[$0] == nil }
        lastID += 1
        waiters[lastID] = waiter
        for level in waiter.levels { byLevel[level, default: []].insert(lastID) }
        return new
    }

    /// Records that stock levels have changed; a waiter becomes ready once all of its levels have changed.
    mutating func note(changed levels: some Sequence<LevelKey>) {
        guard !isEmpty else { return }
        for level in levels {
            for id in byLevel.removeValue(forKey: level)?.sorted() ?? [] {
                waiters[id]?.levels.remove(level)
                if waiters[id]?.levels.isEmpty == true { end(id) }
            }
        }
    }

    /// Marks the waiters that have timed out as ready.
    mutating func expire(at now: NIODeadline) {
        for id in waiters.filter({ $0.value.expiry <= now }).keys.sorted() { end(id) }
    }

    /// Removes and returns the ready waiters, in the order in which they became ready.
    mutating func takeReady() -> [Waiter] {
        defer { ready = [] }
        return ready
    }

    private mutating func end(_ id: UInt64) {
        guard let waiter = waiters.removeValue(forKey: id) else { return }
        for level in waiter.levels {
            byLevel[level]?.remove(id)
            if byLevel[level]?.isEmpty == true { byLevel[level] = nil }
        }
        ready.append(waiter)
    }
}
