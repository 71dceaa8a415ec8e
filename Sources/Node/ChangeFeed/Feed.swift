import Ledger
package import Logging
package import NIOCore
import NetSupport
package import NodeInterface
import Synchronization

/// A node's change feed, made of one source, one shared ring, and a hub for each event loop.
///
/// ```
///  journal ──▶ FeedSource ──▶ FeedRing ──▶ FeedHub ──▶ connections of its loop
///              (one loop)     (shared)     (each loop)
/// ```
package final class Feed: Sendable {
    let node: any LedgerNode
    package let limits: FeedLimits
    let ring: FeedRing
    let metrics: FeedMetrics
    let idleState: FeedIdleState
    private let queries: (any LedgerQueryService)?
    let logger: Logger
    let budget: TimeAmount
    private let parts = Mutex(Parts())

    private struct Parts {
        var hubs: [ObjectIdentifier: HubHandle] = [:]
        var source: (eventLoop: any EventLoop, bound: NIOLoopBound<FeedSource>)?
        var hasStarted = false
        var hasStopped = false
    }

    /// Creates a feed whose source and hubs each get `budget` in the run queue of their event loop.
    package init(
        node: any LedgerNode,
        limits: FeedLimits,
        logger: Logger,
        budget: TimeAmount = RunQueue.budget
    ) {
        self.budget = budget
        self.node = node
        self.limits = limits
        self.logger = logger
        queries = node as? any LedgerQueryService
        ring = FeedRing(recordsMax: limits.recordsMax)
        let metrics = FeedMetrics()
        self.metrics = metrics
        idleState = FeedIdleState(watchers: { metrics.watchers })
    }

    /// Whether the feed has started, and so can accept watchers.
    package var hasStarted: Bool { parts.withLock { $0.hasStarted } }

    /// Starts the source on the given event loop, where it stays suspended until there is a watcher.
    package func start(on eventLoop: any EventLoop) {
        guard let queries else { return }
        let applied = node.status.applied.rawValue
        let first = Position(applied - min(applied, limits.refillPositions))
        ring.clear(at: first)
        parts.withLock { $0.hasStarted = true }
        eventLoop.execute { [self] in
            let source = FeedSource(of: self, on: eventLoop, queries: queries, start: first)
            let isRunning = parts.withLock { parts in
                guard !parts.hasStopped else { return false }
                parts.source = (eventLoop, NIOLoopBound(source, eventLoop: eventLoop))
                return true
            }
            // A watcher may have arrived before the source existed.
            if isRunning, metrics.watchers > 0, idleState.resume() { source.wake() }
        }
    }

    /// Wakes the source for a new watcher, if it is suspended.
    func wakeSource() {
        guard let source = parts.withLock({ $0.source }), idleState.resume() else { return }
        source.eventLoop.execute { source.bound.value.wake() }
    }

    /// Stops the source; the hubs remain, to serve their open connections.
    package func stop(on eventLoop: any EventLoop) {
        let source = parts.withLock { parts in
            parts.hasStopped = true
            defer { parts.source = nil }
            return parts.source
        }
        guard let source else { return }
        eventLoop.execute { source.bound.value.stop() }
    }

    /// Returns an event loop's hub, creating it on first use; must be called on that loop.
    package func hub(on eventLoop: any EventLoop) -> FeedHub {
        eventLoop.preconditionInEventLoop()
        let id = ObjectIdentifier(eventLoop)
        if let handle = parts.withLock({ $0.hubs[id] }) { return handle.hub.value }
        let hub = FeedHub(
            eventLoop: eventLoop,
            group: SchedulingGroup(on: eventLoop, budget: budget),
            node: node,
            limits: limits,
            ring: ring,
            metrics: metrics,
            wakeSource: { [weak self] in self?.wakeSource() }
        )
        let handle = HubHandle(eventLoop: eventLoop, hub: hub)
        parts.withLock { $0.hubs[id] = handle }
        return hub
    }

    /// Collects the SKUs in all hubs' filters, one hub at a time; the result is nil if there are more than `max`.
    func collectWatchedSKUs(max: Int, _ completion: @escaping @Sendable (Set<SKU>?) -> Void) {
        let handles = parts.withLock { Array($0.hubs.values) }
        Self.gather(from: handles[...], [], max: max, completion)
    }

    private static func gather(
        from handles: ArraySlice<HubHandle>,
        _ found: Set<SKU>,
        max: Int,
        _ completion: @escaping @Sendable (Set<SKU>?) -> Void
    ) {
        guard found.count <= max else { return completion(nil) }
        guard let handle = handles.first else { return completion(found) }
        handle.eventLoop.execute {
            let more = handle.hub.value.index.skus(max: max + 1)
            gather(from: handles.dropFirst(), found.union(more), max: max, completion)
        }
    }

    func wakeHubs() {
        let handles = parts.withLock { Array($0.hubs.values) }
        for handle in handles { handle.wake() }
    }
}

/// A thread-safe handle for waking a hub, which coalesces wake-ups until the hub has run.
private final class HubHandle: Sendable {
    let eventLoop: any EventLoop
    let hub: NIOLoopBound<FeedHub>
    private let isWoken = Atomic<Bool>(false)

    init(eventLoop: any EventLoop, hub: FeedHub) {
        self.eventLoop = eventLoop
        self.hub = NIOLoopBound(hub, eventLoop: eventLoop)
    }

    func wake() {
        guard !isWoken.exchange(true, ordering: .acquiringAndReleasing) else { return }
        eventLoop.execute { [self] in
            isWoken.store(false, ordering: .releasing)
            hub.value.run()
        }
    }
}
