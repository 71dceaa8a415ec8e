import HTTPCommon
import Ledger
import Logging
import NIOCore
import NetSupport
import NodeInterface

/// Follows the applied log and turns it into records for the ring; one a node.
///
/// Confined to one loop of the HTTP server. It reads from the node's books like any other follower,
/// on the readers' threads, so that neither apply nor a writer ever waits for it.
///
/// ```
///  resting ─▶ asking ──▶ working ──▶ pausing ──▶ asking      changes came
///               ├──────▶ waiting ──────────────▶ asking      none did
///               ├──────▶ retrying ─────────────▶ asking      they can't be read now
///               ╰──────▶ resting                             nobody follows any more
/// ```
/// What a record shows is the state at its position, or a later one that the node was at when the
/// feed read the item.
final class FeedSource {
    let eventLoop: any EventLoop
    let node: any LedgerNode
    let queries: any LedgerQueryService
    let limits: FeedLimits
    let ring: FeedRing
    let logger: Logger
    let group: SchedulingGroup
    private let idleState: FeedIdleState
    private let notify: @Sendable () -> Void
    /// Asks which items are named by those who follow now; there is no answer when they are too many.
    let watched: Watched
    typealias Watched =
        @Sendable (_ max: Int, _ completion: @escaping @Sendable (Set<SKU>?) -> Void) -> Void

    private var cursor: ChangeCursor
    private(set) var isStopped = false
    /// A certificate that the ring has yet to live up to.
    private var pendingProof: Freshness?

    /// Of the last certificate that the ring has reached.
    private var confirmedWatermark: SalesWatermark?
    var items: FeedItemCache
    /// The rows of the batch that are not converted yet, and what the others have become.
    var rows: ArraySlice<SharedChange> = []
    var records: [FeedRecord] = []
    var gaps: [FeedGap] = []
    private var batchEnd = Position(0)
    /// Fetched for the row that is next.
    var fetched: Location?
    /// What an item that is being read anew cost before.
    var priceBefore: (sku: SKU, price: Money?)?
    /// Items that are to be read next.
    var wanted: [SKU] = []
    /// Items at the location of that row of which nothing is told yet, once they are known.
    var remainingSKUs: ArraySlice<SKU>?

    init(
        eventLoop: any EventLoop,
        group: SchedulingGroup,
        node: any LedgerNode,
        queries: any LedgerQueryService,
        limits: FeedLimits,
        ring: FeedRing,
        start: Position,
        idleState: FeedIdleState,
        logger: Logger,
        watched: @escaping Watched,
        notify: @escaping @Sendable () -> Void
    ) {
        self.eventLoop = eventLoop
        self.node = node
        self.queries = queries
        self.limits = limits
        self.ring = ring
        self.idleState = idleState
        self.logger = logger
        self.watched = watched
        self.notify = notify
        self.group = group
        items = FeedItemCache(countMax: limits.cachedItemsMax, bytesMax: limits.cachedItemBytesMax)
        cursor = .position(start)
    }

    /// Somebody follows: what happened shortly before is read back, so that a node where nobody did,
    /// or one that was restarted, can go on with the clients of another.
    func wake() {
        guard !isStopped else { return }
        let applied = node.status.applied.rawValue
        guard applied > ring.progress.position.rawValue + limits.refillPositions else {
            return requestChanges()
        }
        restart(to: Position(applied - limits.refillPositions), "nobody followed for long")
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

    /// What the node says of its state now: by the way that every read goes.
    ///
    /// It is taken before the changes are asked for, which then contain all that it speaks of.
    private func stalenessProof() -> Freshness? {
        let now = NIODeadline.now()
        return node.itemsInView([]).map { Freshness(stamp: $0.stamp, since: now) }
    }

    /// The newest watermark that holds for the state at a position.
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
                restart(to: batch.applied, "too far behind")
                return
            }
            cursor = .sequence(batch.next)
            batchEnd = batch.position
            rows = batch.changes[...]
            guard !rows.isEmpty else {
                publish(through: batchEnd)
                wait(after: batch.next)
                return
            }
            continueBatch()
        }
    }

    /// Asks anew once there is something, or to certify that there is nothing.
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
        // The node has taken a copy of the state that no longer has these rows.
        if case .notKept = failure {
            return restart(to: node.status.applied, "rows have left the database")
        }
        logger.debug("feed can't read now", metadata: ["feed.error": "\(failure)"])
        // No claim about the age is renewed meanwhile: it grows.
        schedule(limits.retry)
    }

    private func schedule(_ delay: TimeAmount) {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        eventLoop.scheduleTask(in: delay) { bound.value.requestChanges() }
    }

    /// Leaves out what can't be told one by one; the watchers are reset.
    func restart(to position: Position, _ reason: String) {
        logger.info(
            "feed begins anew",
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
        priceBefore = nil
        pendingProof = nil
        notify()
        schedule(.zero)
    }

    // MARK: - Publishing

    /// All rows of the batch are records.
    func finishBatch() {
        publish(through: batchEnd)
        schedule(limits.pace)
    }

    /// Hands the records to the hubs; nothing up to `end` may be left to convert.
    func publish(through end: Position) {
        ring.append(records, gaps: gaps, through: end)
        records = []
        gaps = []
        let position = ring.progress.position
        if let stalenessProof = pendingProof, stalenessProof.stamp.position <= position {
            ring.confirmFreshness(stalenessProof)
            confirmedWatermark = stalenessProof.stamp.watermark
            pendingProof = nil
        }
        notify()
    }

    /// Fetching went wrong in the middle of a batch: goes on where it was, later.
    func retryBatch(_ failure: String) {
        logger.debug("feed can't read now", metadata: ["feed.error": "\(failure)"])
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        eventLoop.scheduleTask(in: limits.retry) { bound.value.continueBatch() }
    }
}
