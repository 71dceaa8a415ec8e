package import HTTPCommon
import Ledger
package import NIOCore

/// The connection through which a hub writes to a watcher; both are on the same event loop.
package protocol FeedClient: AnyObject {
    /// Whether the connection is writable.
    var canTakeMore: Bool { get }
    /// Writes the HTTP response head of a stream.
    func beginStream(_ freshness: Freshness?, socketBytes: Int)
    /// Writes and flushes a chunk of a stream.
    func send(_ bytes: ByteBuffer)
    /// Ends a stream gracefully.
    func endStream()
    /// Sends an ordinary reply instead of a stream: a poll's result, or an error.
    func answer(_ reply: Reply)
}

/// One subscriber of the change feed, with its filter, its cursor and its unsent events.
///
/// It is confined to its hub's event loop. Its queue holds only references to records that all watchers share.
package final class Watcher {
    enum State: Equatable {
        /// The watcher's snapshot is being read.
        case opening
        /// This node hasn't reached the watcher's cursor yet.
        case ahead
        /// The watcher has missed more events than its queue holds, and is reading them from the ring in chunks.
        case behind
        case live
        case closed
    }

    let request: FeedRequest
    /// The watcher's connection; nil once the watcher is closed.
    var client: (any FeedClient)?
    var state = State.opening
    /// Whether the stream's response head has been written.
    var hasBegun = false
    /// The staleness bound of the watcher's initial snapshot.
    var snapshotFreshness: Freshness?
    /// Every change up to this position has been sent or is in `pending`.
    var cursor: Position
    /// The position of the last event sent, which becomes the next event's `prev`.
    var previous: Position
    /// Every change up to this position has been sent.
    var sentThrough = Position(0)
    /// The number of the first ring record that the watcher hasn't seen.
    var next: UInt64 = 0
    var pending: [FeedEvent] = []
    var isQueued = false
    var isFlushing = false
    var lastBookmark = NIODeadline.uptimeNanoseconds(0)
    /// When the client stopped reading, or nil if it is making progress.
    var blockedSince: NIODeadline?
    /// When the stream ends or the poll is answered; `waitsUntil` limits the wait for a cursor that is ahead.
    var endsAt = NIODeadline.distantFuture
    var waitsUntil = NIODeadline.distantFuture
    /// The index of the watcher's bucket in the hub's periodic checks.
    var bucket = 0

    package init(_ request: FeedRequest, client: any FeedClient) {
        self.request = request
        self.client = client
        cursor = request.after ?? Position(0)
        previous = cursor
    }

    var isPoll: Bool { request.form != .stream }

    /// Marks the watcher as behind, so that it searches the ring for later events once its queue is sent.
    func fallBehind() {
        state = .behind
        if let last = pending.last { cursor = last.record.position }
    }

    /// Keeps only the last pending event for each key, in order, and returns the number dropped.
    func conflate() -> Int {
        var seen = Set<FeedKey>()
        var retained: [FeedEvent] = []
        for event in pending.reversed() {
            if let key = event.record.key(event.scope), !seen.insert(key).inserted { continue }
            retained.append(event)
        }
        retained.reverse()
        defer { pending = retained }
        return pending.count - retained.count
    }
}
