import Synchronization

/// The reason in a `reset` event, which tells a client to start over without a cursor.
enum FeedReset: String, CaseIterable, Sendable {
    /// The client stopped reading its events for too long.
    case slow = "SLOW"
    /// Changes that the client hasn't received are no longer in the ring.
    case compacted = "COMPACTED"
    /// This node didn't reach the client's cursor in time.
    case ahead = "AHEAD"
}

/// The feed's counters for `/metrics`; each hub adds its own counts after each run.
final class FeedMetrics: Sendable {
    struct Counts: Sendable {
        var streams: UInt64 = 0
        var polls: UInt64 = 0
        var rejected: UInt64 = 0
        var refusedCursors: UInt64 = 0
        var events: UInt64 = 0
        var bookmarks: UInt64 = 0
        /// The number of events dropped because a later event with the same key superseded them.
        var conflated: UInt64 = 0
        /// The part of `conflated` that was dropped from the queues of slow watchers.
        var conflatedSlow: UInt64 = 0
        var resets = [UInt64](repeating: 0, count: FeedReset.allCases.count)
        var aged: UInt64 = 0

        mutating func count(_ reset: FeedReset) {
            if let index = FeedReset.allCases.firstIndex(of: reset) { resets[index] += 1 }
        }

        static func += (left: inout Counts, right: Counts) {
            left.streams += right.streams
            left.polls += right.polls
            left.rejected += right.rejected
            left.refusedCursors += right.refusedCursors
            left.events += right.events
            left.bookmarks += right.bookmarks
            left.conflated += right.conflated
            left.conflatedSlow += right.conflatedSlow
            for index in left.resets.indices { left.resets[index] += right.resets[index] }
            left.aged += right.aged
        }
    }

    private let counts = Mutex(Counts())
    private let watching = Atomic<Int>(0)

    var snapshot: Counts { counts.withLock { $0 } }
    /// The number of open streams and polls.
    var watchers: Int { watching.load(ordering: .relaxed) }

    func add(_ more: Counts) { counts.withLock { $0 += more } }

    /// Counts a new watcher and returns true, or returns false if there are already `max`.
    func admit(max: Int) -> Bool {
        guard watching.add(1, ordering: .relaxed).newValue <= max else {
            watching.subtract(1, ordering: .relaxed)
            counts.withLock { $0.rejected += 1 }
            return false
        }
        return true
    }

    func left() { watching.subtract(1, ordering: .relaxed) }
}
