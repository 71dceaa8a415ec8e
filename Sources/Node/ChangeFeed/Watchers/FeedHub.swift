import HTTPCommon
import Ledger
import NIOCore
import NetSupport
import NodeInterface

/// Serves the watchers of one event loop, reading the shared ring at its own pace.
///
/// ```
///  ring ──updates──▶ deliver: record ─index─▶ watchers' pending ──flush──▶ connections
/// ```
/// The ring is the hub's only queue. A slow hub finds more records there next time, and can then conflate them for
/// watchers in `latest` mode. The hub is confined to its event loop.
package final class FeedHub {
    let eventLoop: any EventLoop
    let node: any LedgerNode
    let limits: FeedLimits
    let ring: FeedRing
    let metrics: FeedMetrics
    let wakeSource: () -> Void
    private let group: SchedulingGroup

    var index = WatcherIndex()
    /// All watchers, in ten buckets, each of which is checked once in a bookmark interval.
    var buckets = [[Watcher]](repeating: [], count: FeedHub.bucketCount)
    var nextBucket = 0
    var checkedBucket = 0
    var checkTimer: RepeatedTask?
    var random = SystemRandomNumberGenerator()
    /// The watchers whose cursors this node hasn't reached yet.
    var ahead: [Watcher] = []
    /// The watchers that have events to send.
    private var flushQueue = CircularBuffer<Watcher>()
    /// The number of the next record to read from the ring; `position` is the log position read so far.
    private(set) var next: UInt64
    private(set) var position: Position
    private(set) var freshness: Freshness?
    var counts = FeedMetrics.Counts()

    static let bucketCount = 10

    init(
        eventLoop: any EventLoop,
        group: SchedulingGroup,
        node: any LedgerNode,
        limits: FeedLimits,
        ring: FeedRing,
        metrics: FeedMetrics,
        wakeSource: @escaping () -> Void
    ) {
        self.eventLoop = eventLoop
        self.node = node
        self.limits = limits
        self.ring = ring
        self.metrics = metrics
        self.wakeSource = wakeSource
        self.group = group
        let progress = ring.progress
        next = progress.next
        position = progress.position
        freshness = progress.freshness
    }

    /// Delivers the ring's new records to the watchers whose filters match.
    func run() {
        // While watchers are being flushed, new records stay in the ring, where they can be conflated.
        guard flushQueue.isEmpty else { return }
        let updates = ring.updates(from: next)
        let hasMissedRecords = next < updates.first
        next = updates.progress.next
        position = updates.progress.position
        freshness = updates.progress.freshness
        if hasMissedRecords { resetWatchers(joinedBefore: updates.first) }
        for gap in updates.gaps { resetWatchers(concernedBy: gap) }
        for item in updates.items { deliver(item) }
        resumeWatchersAhead()
        if !flushQueue.isEmpty { group.add { [self] in flushNextQueued() } }
        report()
    }

    /// Resets the live watchers for which the gap hides changes.
    private func resetWatchers(concernedBy gap: FeedGap) {
        for bucket in buckets {
            for watcher in bucket
            where watcher.state == .live && watcher.next <= gap.number
                && gap.position > watcher.cursor && gap.concerns(watcher.request.filter)
            {
                reset(watcher, .compacted)
            }
        }
    }

    private func deliver(_ item: FeedRing.Update) {
        let record = item.record
        var unserved: [Watcher] = []
        // Resetting a watcher changes the index, so it waits until the loop has ended.
        defer {
            for watcher in unserved where watcher.state == .live { reset(watcher, .compacted) }
        }
        index.forEach(concernedBy: record) { watcher in
            // The watcher may already have this change, from its own search of the ring or from its snapshot.
            guard watcher.next <= item.number, record.position > watcher.cursor,
                let scope = watcher.request.filter.scope(of: record)
            else { return }
            if record.hasLaterStock, watcher.request.mode == .log {
                return unserved.append(watcher)
            }
            let isLast = scope == .overall ? item.overallIsLast : item.atLocationIsLast
            guard isLast || watcher.request.mode == .log else {
                counts.conflated += 1
                return
            }
            watcher.pending.append(FeedEvent(record: record, scope: scope))
            queueFlush(watcher)
        }
    }

    private func queueFlush(_ watcher: Watcher) {
        guard !watcher.isQueued else { return }
        watcher.isQueued = true
        flushQueue.append(watcher)
    }

    /// Flushes one watcher as a step in the run queue, and returns true if it was the last.
    private func flushNextQueued() -> Bool {
        let watcher = flushQueue.removeFirst()
        watcher.isQueued = false
        flush(watcher)
        guard flushQueue.isEmpty else { return false }
        // Delivers the records that have arrived in the meantime.
        run()
        return true
    }

    /// Queues the next read from the ring for a watcher that is behind.
    func catchUp(_ watcher: Watcher) {
        // The run queue may start a job at once, but the caller is still in the middle of flushing this watcher.
        eventLoop.assumeIsolated().execute { [self] in
            group.run { [self] in
                guard watcher.state == .behind, watcher.pending.isEmpty else { return }
                resume(watcher)
                report()
            }
        }
    }

    /// Resets the watchers that have missed records, which the ring dropped before this hub delivered them.
    ///
    /// A watcher that joined after the loss has read the ring by itself, and has missed nothing.
    private func resetWatchers(joinedBefore first: UInt64) {
        for bucket in buckets {
            for watcher in bucket where watcher.state == .live && watcher.next < first {
                reset(watcher, .compacted)
            }
        }
    }

    func report() {
        metrics.add(counts)
        counts = FeedMetrics.Counts()
    }

    // MARK: - Coming and going

    func insert(_ watcher: Watcher) {
        watcher.bucket = nextBucket
        nextBucket = (nextBucket + 1) % Self.bucketCount
        buckets[watcher.bucket].append(watcher)
        startCheckTimer()
    }

    /// Removes a watcher in any state, and frees its slot.
    package func remove(_ watcher: Watcher) {
        guard watcher.state != .closed else { return }
        if watcher.state == .live { index.remove(watcher) }
        ahead.removeAll { $0 === watcher }
        watcher.state = .closed
        watcher.client = nil
        watcher.pending = []
        if let index = buckets[watcher.bucket].firstIndex(where: { $0 === watcher }) {
            let last = buckets[watcher.bucket].count - 1
            buckets[watcher.bucket].swapAt(index, last)
            buckets[watcher.bucket].removeLast()
        }
        metrics.left()
        if buckets.allSatisfy(\.isEmpty) {
            checkTimer?.cancel()
            checkTimer = nil
            // The check timer has stopped, so report the remaining counts here.
            report()
        }
    }
}
