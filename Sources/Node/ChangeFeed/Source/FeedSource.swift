import HTTPCommon
import Ledger
import Logging
import NIOCore
import NetSupport
import NodeInterface

/// Follows the journal and converts its rows into records for the `FeedRing`; each node has one.
///
/// It is confined to one event loop of the HTTP server. It queries the journal on the reader threads like any other
/// client, so applying and writing never wait for it.
/// ```
///  suspended ─▶ querying ──▶ converting ──▶ pausing ──▶ querying      there were changes
///                  ├───────▶ long-polling ────────────▶ querying      there were none
///                  ├───────▶ retrying ────────────────▶ querying      the query failed
///                  ╰───────▶ suspended                                no watchers remain
/// ```
/// A record shows the stock at its own position. If that can't be known, it shows a later state and is marked so.
/// Items have their first SKU here until their records are published.
final class FeedSource {
    let eventLoop: any EventLoop
    let node: any LedgerNode
    let queries: any LedgerQueryService
    let limits: FeedLimits
    let ring: FeedRing
    let logger: Logger
    let group: SchedulingGroup
    private let idleState: FeedIdleState
    /// The feed, which owns this source.
    private(set) weak var feed: Feed?

    private var cursor: ChangeCursor
    private(set) var isStopped = false
    /// A staleness proof whose position the ring hasn't reached yet.
    private var pendingProof: Freshness?

    /// The time up to which the ring is known to contain the sales of all connected stores.
    ///
    /// It is taken from `pendingProof` once the ring has reached that proof's position.
    private var confirmedWatermark: SalesWatermark?
    var items: FeedItemCache
    /// The batch's unconverted rows; `records` and `gaps` hold the unpublished results of the others.
    var rows: ArraySlice<SharedChange> = []
    var records: [FeedRecord] = []
    var gaps: [FeedGap] = []
    /// The position and the sequence number at which the batch ends.
    private(set) var batchEnd = Position(0)
    private(set) var batchNext: UInt64 = 0
    /// The items that were read from the node, and still have to be taken back to the current row.
    var read: [(sku: SKU, view: ItemView?, readAt: Position)] = []
    /// The rows up to the node's state, or nil until an item has to be taken back.
    var later: LaterChanges?
    /// The location that was fetched for the row being converted.
    var fetched: Location?
    /// The previous price of an item that is being read again, for detecting a price change.
    var priceBefore: (sku: SKU, price: Money?)?
    /// The items to load into the cache next.
    var wanted: [SKU] = []
    /// The changed location's items that still need records; nil until they have been listed.
    var remainingSKUs: ArraySlice<SKU>?

    init(
        of feed: Feed,
        on eventLoop: any EventLoop,
        queries: any LedgerQueryService,
        start: Position
    ) {
        self.feed = feed
        self.eventLoop = eventLoop
        self.queries = queries
        node = feed.node
        limits = feed.limits
        ring = feed.ring
        idleState = feed.idleState
        logger = feed.logger
        group = SchedulingGroup(on: eventLoop, budget: feed.budget)
        items = FeedItemCache(countMax: limits.cachedItemsMax, bytesMax: limits.cachedItemBytesMax)
        cursor = .position(start)
    }

    /// Resumes the source for a new watcher, reading back at most `refillPositions` of recent changes.
    ///
    /// That lets a node that was idle or restarted serve cursors that clients got from another node.
    func wake() {
        guard !isStopped else { return }
        let applied = node.status.applied.rawValue
        guard applied > ring.progress.position.rawValue + limits.refillPositions else {
            return requestChanges()
        }
        restart(to: Position(applied - limits.refillPositions), "the feed was idle for a long time")
    }

    func stop() { isStopped = true }

    // MARK: - Asking

    func requestChanges() {
        guard !isStopped, !idleState.suspend(after: limits.idleAfter) else { return }
        if pendingProof == nil { pendingProof = stalenessProof() }
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        queries.changes(
            after: cursor,
            of: nil,
            limit: limits.rowsPerRead,
            timeout: .zero
        ) { [eventLoop] result in
            eventLoop.execute { bound.value.take(result) }
        }
    }

    /// Returns the node's current position and staleness bound, obtained in the same way as for a read.
    ///
    /// It is taken before the changes are queried, so that they include everything that it covers.
    private func stalenessProof() -> Freshness? {
        let now = NIODeadline.now()
        return node.itemsInView([]).map { Freshness(stamp: $0.stamp, since: now) }
    }

    /// Returns the latest time up to which the state at `position` is known to have all connected stores' sales.
    func watermark(at position: Position) -> SalesWatermark? {
        if let newest = pendingProof?.stamp.watermark, newest.position <= position { return newest }
        return confirmedWatermark
    }

    private func take(_ result: Result<ChangeBatch, QueryFailure>) {
        guard !isStopped else { return }
        switch result {
        case .failure(let failure): retry(after: failure)
        case .success(let batch):
            let published = ring.progress.position
            if batch.applied.rawValue > published.rawValue + limits.lagMax {
                restart(to: batch.applied, "the feed fell too far behind")
                return
            }
            cursor = .sequence(batch.next)
            (batchEnd, batchNext) = (batch.position, batch.next)
            // The second condition bounds the memory of a feed that never catches up.
            if let kept = later,
                kept.through <= batchEnd || kept.start.rawValue + limits.lagMax < published.rawValue
            {
                later = nil
            }
            rows = batch.withFirstSKUs(node.measures.renames).changes[...]
            guard !rows.isEmpty else {
                publish(through: batchEnd)
                wait(after: batch.next)
                return
            }
            continueBatch()
        }
    }

    /// Long-polls for the next change; an empty reply still leads to a query that renews the staleness bound.
    private func wait(after sequence: UInt64) {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        queries.changes(
            after: .sequence(sequence),
            of: nil,
            limit: 1,
            timeout: limits.idle
        ) { [eventLoop] result in
            eventLoop.execute {
                switch result {
                case .success: bound.value.requestChanges()
                case .failure(let failure): bound.value.retry(after: failure)
                }
            }
        }
    }

    private func retry(after failure: QueryFailure) {
        // The node has installed a snapshot that lacks these rows.
        if case .notKept = failure {
            return restart(
                to: node.status.applied,
                "the journal rows are no longer in the database"
            )
        }
        logger.debug(
            "the change feed failed to read and will retry",
            metadata: ["feed.error": "\(failure)"]
        )
        // The staleness bound isn't renewed while reads fail, so it keeps growing.
        schedule(limits.retry)
    }

    private func schedule(_ delay: TimeAmount) {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        eventLoop.scheduleTask(in: delay) { bound.value.requestChanges() }
    }

    /// Skips ahead to a position, dropping the changes before it, which resets the watchers.
    func restart(to position: Position, _ reason: String) {
        logger.info(
            "the change feed skipped ahead; its watchers are reset",
            metadata: ["feed.position": "\(position.rawValue)", "feed.reason": "\(reason)"]
        )
        ring.clear(at: position)
        items.removeAll()
        cursor = .position(position)
        rows = []
        records = []
        gaps = []
        fetched = nil
        remainingSKUs = nil
        wanted = []
        read = []
        later = nil
        priceBefore = nil
        pendingProof = nil
        feed?.wakeHubs()
        schedule(.zero)
    }

    // MARK: - Publishing

    /// Publishes a fully converted batch, and schedules the next query.
    func finishBatch() {
        publish(through: batchEnd)
        schedule(limits.pace)
    }

    /// Appends the records to the ring and wakes the hubs; every row up to `end` must have been converted.
    func publish(through end: Position) {
        ring.append(records.underEverySKU(node.measures.renames), gaps: gaps, through: end)
        records = []
        gaps = []
        let position = ring.progress.position
        if let stalenessProof = pendingProof, stalenessProof.stamp.position <= position {
            ring.confirmFreshness(stalenessProof)
            confirmedWatermark = stalenessProof.stamp.watermark
            pendingProof = nil
        }
        feed?.wakeHubs()
    }

    /// Schedules the batch to continue where it stopped, after a fetch has failed.
    func retryBatch(_ failure: String) {
        logger.debug(
            "the change feed failed to read and will retry",
            metadata: ["feed.error": "\(failure)"]
        )
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        eventLoop.scheduleTask(in: limits.retry) { bound.value.continueBatch() }
    }
}
