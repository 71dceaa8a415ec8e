import Ledger
import NIOCore

/// The requests on this node that wait for stores to return allotments, found by the levels that they need.
struct RecallWaiters {
    struct Waiter {
        /// The levels that have not changed since the request was tried.
        var levels: Set<LevelKey>
        let expiry: NIODeadline
        /// Gets the levels that are still unchanged, which are none unless the wait has timed out.
        let resume: (Set<LevelKey>) -> Void
    }

    private var waiters: [UInt64: Waiter] = [:]
    private var byLevel: [LevelKey: Set<UInt64>] = [:]
    private var ready: [Waiter] = []
    private var lastID: UInt64 = 0

    var isEmpty: Bool { waiters.isEmpty }

    /// Adds a waiter, and returns the levels that nobody was waiting for yet.
    ///
    /// Only those need a recall.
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

    /// Notes changed levels.
    ///
    /// A waiter is ready when all of its levels have changed.
    mutating func note(changed levels: some Sequence<LevelKey>) {
        guard !isEmpty else { return }
        for level in levels {
            for id in byLevel.removeValue(forKey: level)?.sorted() ?? [] {
                waiters[id]?.levels.remove(level)
                if waiters[id]?.levels.isEmpty == true { end(id) }
            }
        }
    }

    /// Makes the waiters ready whose time is up.
    mutating func expire(at now: NIODeadline) {
        for id in waiters.filter({ $0.value.expiry <= now }).keys.sorted() { end(id) }
    }

    /// Removes the waiters that are ready, and returns them in the order in which they became so.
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
