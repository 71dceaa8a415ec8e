import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

/// Sends events, bookmarks and resets to watchers, and ends their streams.
extension FeedHub {
    /// Sends a watcher's pending events for as long as its connection is writable.
    package func flush(_ watcher: Watcher) {
        guard watcher.state != .closed, let client = watcher.client else { return }
        guard !watcher.isPoll else { return answerPoll(watcher, client) }
        // A write can trigger a writability change that re-enters this function.
        guard !watcher.isFlushing else { return }
        watcher.isFlushing = true
        defer { watcher.isFlushing = false }
        var sent = 0
        while sent < watcher.pending.count, client.canTakeMore {
            var text = ByteBuffer()
            while sent < watcher.pending.count, text.readableBytes < limits.writeBytes {
                write(watcher, sent, into: &text)
                sent += 1
            }
            client.send(text)
            // The write may have closed the watcher.
            guard watcher.state != .closed else { return }
        }
        counts.events += UInt64(sent)
        watcher.pending.removeFirst(sent)
        // A watcher that makes any progress, however slowly, isn't stalled.
        if sent > 0 || watcher.pending.isEmpty { watcher.blockedSince = nil }
        if !watcher.pending.isEmpty {
            handleSlowWatcher(watcher)
        } else if watcher.state == .behind {
            catchUp(watcher)
        }
    }

    /// Writes one event; only the last event of a position has an `id`, so resuming from an id misses nothing.
    private func write(_ watcher: Watcher, _ index: Int, into text: inout ByteBuffer) {
        let event = watcher.pending[index]
        let position = event.record.position
        let isLast =
            index + 1 == watcher.pending.count
            || watcher.pending[index + 1].record.position > position
        event.record.encoded(event.scope)
            .writeEvent(
                prev: watcher.previous,
                id: isLast ? position : nil,
                into: &text
            )
        watcher.previous = position
        if isLast { watcher.sentThrough = max(watcher.sentThrough, position) }
    }

    /// Conflates a slow watcher's queue; if it is still too long, the watcher reads the rest from the ring later.
    private func handleSlowWatcher(_ watcher: Watcher) {
        if watcher.blockedSince == nil { watcher.blockedSince = .now() }
        guard watcher.state == .live, watcher.pending.count > limits.pendingMax / 2 else { return }
        if watcher.request.mode == .latest {
            let dropped = watcher.conflate()
            counts.conflated += UInt64(dropped)
            counts.conflatedSlow += UInt64(dropped)
        }
        guard watcher.pending.count > limits.pendingMax else { return }
        let last = watcher.pending[limits.partMax - 1].record.position
        watcher.pending = Array(watcher.pending.prefix { $0.record.position <= last })
        index.remove(watcher)
        watcher.fallBehind()
    }

    /// Sends the position and staleness bound, except to a watcher that is behind and would think itself current.
    func bookmark(_ watcher: Watcher) {
        guard let client = watcher.client, watcher.state != .behind else { return }
        guard client.canTakeMore else {
            if watcher.blockedSince == nil { watcher.blockedSince = .now() }
            return
        }
        let now = NIODeadline.now()
        var text = ByteBuffer()
        let isLive = watcher.state == .live
        // The watcher's snapshot may be newer than what this hub has read from the ring.
        let position = isLive ? max(self.position, watcher.sentThrough) : self.position
        if isLive { watcher.sentThrough = position }
        text.writeBookmark(
            position,
            isCursor: isLive,
            staleness: freshness?.staleness(at: now),
            node: node.status.id
        )
        watcher.lastBookmark = now
        watcher.blockedSince = nil
        counts.bookmarks += 1
        client.send(text)
    }

    /// Tells a watcher to start over without a cursor, and ends its stream or poll.
    func reset(_ watcher: Watcher, _ reset: FeedReset) {
        counts.count(reset)
        let client = watcher.client
        guard !watcher.isPoll else {
            remove(watcher)
            let progress = ring.progress(for: watcher.request.filter, watcher.request.mode)
            client?.answer(HTTPProblem.feedCompacted(progress, watcher.request).reply)
            return
        }
        var text = ByteBuffer()
        text.writeReset(reset, position)
        if watcher.request.hasCursorInAddress { text.writeNoCursor() }
        remove(watcher)
        client?.send(text)
        client?.endStream()
    }

    /// Ends a watcher gracefully, leaving its client a cursor with which to resume on any node.
    package func end(_ watcher: Watcher) {
        guard watcher.state != .closed else { return }
        guard !watcher.isPoll else {
            watcher.endsAt = .now()
            return flush(watcher)
        }
        flush(watcher)
        guard watcher.state != .closed else { return }
        guard watcher.hasBegun else { return giveUp(watcher) }
        if watcher.pending.isEmpty { bookmark(watcher) }
        let client = watcher.client
        remove(watcher)
        client?.endStream()
        report()
    }

    // MARK: - Polls

    private func answerPoll(_ watcher: Watcher, _ client: any FeedClient) {
        guard watcher.state != .opening else { return }
        let isLate = watcher.endsAt <= .now()
        guard isLate || !watcher.pending.isEmpty else { return }
        var events = watcher.pending[...]
        if events.count > limits.pollEventsMax {
            let last = events[limits.pollEventsMax - 1].record.position
            let end = events.firstIndex { $0.record.position > last }
            events = events[..<(end ?? events.endIndex)]
        }
        var body = ByteBuffer(staticString: "{\"events\":[")
        for (index, event) in events.enumerated() {
            if index > 0 { body.writeStaticString(",") }
            body.writePolled(event, prev: watcher.previous)
            watcher.previous = event.record.position
        }
        body.writeDecimal("],\"next\":", cursor(of: watcher, behind: events).rawValue)
        body.writeStaticString("}\n")
        counts.events += UInt64(events.count)
        var reply = Reply(status: 200, contentType: "application/json", body: body)
        reply.freshness = freshness ?? watcher.snapshotFreshness
        remove(watcher)
        client.answer(reply)
    }

    /// Returns the next poll's cursor: the last event sent if more remain, and otherwise the hub's position.
    private func cursor(of watcher: Watcher, behind events: ArraySlice<FeedEvent>) -> Position {
        guard watcher.state == .live else {
            return events.last?.record.position ?? watcher.cursor
        }
        if events.endIndex < watcher.pending.endIndex, let last = events.last {
            return last.record.position
        }
        return max(position, watcher.cursor, events.last?.record.position ?? Position(0))
    }
}

extension FeedHub {
    // MARK: - Rounds

    func startCheckTimer() {
        guard checkTimer == nil else { return }
        let interval = TimeAmount.nanoseconds(
            limits.bookmarkInterval.nanoseconds / Int64(Self.bucketCount)
        )
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        checkTimer = eventLoop.scheduleRepeatedTask(initialDelay: interval, delay: interval) { _ in
            let hub = bound.value
            hub.checkedBucket = (hub.checkedBucket + 1) % Self.bucketCount
            hub.check(at: hub.checkedBucket)
        }
    }

    /// Ends a watcher whose cursor the feed didn't reach in time.
    private func giveUp(_ watcher: Watcher) {
        guard !watcher.hasBegun else { return reset(watcher, .ahead) }
        refuse(watcher, HTTPProblem(.notReady))
    }

    /// Checks one bucket of watchers for due bookmarks, stalls and timeouts.
    private func check(at bucket: Int) {
        run()
        let now = NIODeadline.now()
        // Uses slightly less than the interval, so that timer jitter doesn't skip a bookmark.
        let interval = TimeAmount.nanoseconds(limits.bookmarkInterval.nanoseconds * 9 / 10)
        for watcher in buckets[bucket] {
            if watcher.state == .ahead, watcher.waitsUntil <= now, !watcher.isPoll {
                giveUp(watcher)
            } else if let since = watcher.blockedSince, since + limits.stallMax <= now {
                reset(watcher, .slow)
            } else if watcher.endsAt <= now {
                if !watcher.isPoll { counts.aged += 1 }
                end(watcher)
            } else if !watcher.isPoll, watcher.hasBegun, watcher.pending.isEmpty,
                watcher.lastBookmark + interval <= now
            {
                bookmark(watcher)
            }
        }
        report()
    }
}
