package import HTTPCommon
import LedgerAPI
import NIOCore
import NodeInterface

/// Starts a watcher, either with a snapshot or from its cursor.
extension FeedHub {
    /// Admits and starts a watcher, or throws if the node has too many.
    package func open(_ watcher: Watcher) throws(HTTPProblem) {
        guard metrics.admit(max: limits.watchersMax) else {
            throw HTTPProblem(
                .overloaded,
                detail:
                    "this node has reached its limit of change feed watchers; retry, or use another node"
            )
        }
        wakeSource()
        insert(watcher)
        switch watcher.request.form {
        case .stream:
            counts.streams += 1
            // Jitter keeps clients that connected together from all reconnecting together.
            let lifetime = limits.streamLifetimeMax.nanoseconds
            let jitter = Int64.random(in: -(lifetime / 5)...(lifetime / 5), using: &random)
            watcher.endsAt = .now() + .nanoseconds(lifetime + jitter)
        case .poll(let wait):
            counts.polls += 1
            watcher.endsAt = .now() + wait
            let bound = NIOLoopBound((self, watcher), eventLoop: eventLoop)
            eventLoop.scheduleTask(deadline: watcher.endsAt) {
                let (hub, watcher) = bound.value
                hub.flush(watcher)
                hub.report()
            }
        }
        guard watcher.request.after == nil else { return resume(watcher) }
        let filter = watcher.request.filter
        if watcher.request.mode == .latest, !filter.isEverything {
            takeSnapshot(watcher)
        } else {
            // Starts from the node's position, because changes that the feed is still reading back aren't new.
            watcher.cursor = max(ring.progress.position, node.status.applied)
            if watcher.isPoll { watcher.endsAt = .now() }
            resume(watcher)
        }
    }

    private func takeSnapshot(_ watcher: Watcher) {
        if watcher.isPoll { watcher.endsAt = .now() }
        let filter = watcher.request.filter
        let bound = NIOLoopBound((self, watcher), eventLoop: eventLoop)
        FeedSnapshot.take(filter, of: node, on: eventLoop, deadline: .now() + .seconds(2)) {
            [eventLoop] result in
            eventLoop.execute {
                let (hub, watcher) = bound.value
                guard watcher.state == .opening else { return }
                switch result {
                case .failure(let failure):
                    hub.refuse(watcher, HTTPProblem(failure == .notReady ? .notReady : .overloaded))
                case .success(let snapshot):
                    watcher.pending = snapshot.events
                    watcher.cursor = snapshot.position
                    watcher.snapshotFreshness = snapshot.freshness
                    hub.resume(watcher)
                }
                hub.report()
            }
        }
    }

    /// Removes a watcher whose response hasn't begun, and answers it with an error.
    func refuse(_ watcher: Watcher, _ problem: HTTPProblem) {
        let client = watcher.client
        remove(watcher)
        client?.answer(problem.reply)
    }

    /// Continues a watcher from its cursor, queueing the events that it has missed, or the first chunk of them.
    func resume(_ watcher: Watcher) {
        let (filter, mode) = (watcher.request.filter, watcher.request.mode)
        switch ring.search(filter, after: watcher.cursor, mode, countMax: limits.partMax) {
        case .compacted(let progress):
            counts.refusedCursors += 1
            guard !watcher.hasBegun else { return reset(watcher, .compacted) }
            return refuse(watcher, .feedCompacted(progress, watcher.request))
        case .ahead:
            if watcher.state != .ahead {
                watcher.state = .ahead
                watcher.waitsUntil = .now() + limits.aheadMax
                ahead.append(watcher)
            }
            // If only the feed is behind, and not the node, send nothing yet. The feed will catch up soon, and the
            // cursor may then turn out to be too old.
            if watcher.pending.isEmpty, watcher.cursor <= node.status.applied { return }
        case .part(let events):
            watcher.pending += events
            watcher.fallBehind()
        case .found(let events, let progress):
            watcher.pending += events
            watcher.next = progress.next
            watcher.sentThrough = watcher.cursor
            watcher.state = .live
            index.insert(watcher)
        }
        begin(watcher)
    }

    /// Writes what is available at once: the response head, the snapshot and the first bookmark.
    private func begin(_ watcher: Watcher) {
        if !watcher.isPoll, !watcher.hasBegun {
            watcher.hasBegun = true
            let freshness = self.freshness ?? watcher.snapshotFreshness
            watcher.client?.beginStream(freshness, socketBytes: limits.socketBytes)
            var text = ByteBuffer()
            let least = limits.reconnect.nanoseconds
            text.writeRetry(.nanoseconds(Int64.random(in: least...(2 * least), using: &random)))
            watcher.client?.send(text)
        }
        flush(watcher)
        // A watcher without a cursor gets no bookmark until the feed has caught up with the node.
        let isSettled = watcher.state == .live || watcher.request.after != nil
        if !watcher.isPoll, watcher.pending.isEmpty, isSettled { bookmark(watcher) }
    }

    /// Resumes the watchers whose cursors the feed has now reached.
    func resumeWatchersAhead() {
        guard !ahead.isEmpty else { return }
        let reached = ahead.filter { $0.cursor <= position }
        guard !reached.isEmpty else { return }
        ahead.removeAll { $0.cursor <= position }
        for watcher in reached { resume(watcher) }
    }
}
