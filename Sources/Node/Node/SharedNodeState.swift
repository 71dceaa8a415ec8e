import Access
import JournalFeed
import Ledger
import NIOCore
import NodeInterface
import Replica
import Synchronization

/// What the loop publishes and any thread may read without it.
final class SharedNodeState: Sendable {
    private struct Published {
        var status: NodeStatus
        var completeAsOf: NodeInstant?
        /// A single node that leads is never older than itself.
        var isSoleAuthority = false
        /// The database has all that is applied.
        var isStored = false
        /// What the database has was complete as of then.
        var storedCompleteAsOf: NodeInstant?
        var metrics = NodeMetrics(samples: [])
        var watermark: SalesWatermark?
    }

    let inbox = Inbox()
    let view: AvailabilityView
    let changes: ChangePublisher
    let contacts = StoreContacts()
    let access = GrantTable()
    let connectionCapacities = ConnectionCapacities()
    /// What entries may hold, as far as is committed here.
    let featureVersion = Atomic<UInt8>(0)
    /// The second of uptime in which a level was last asked for that no request waits for.
    let featureVersionRequestedAt = Atomic<UInt64>(0)
    private let published: Mutex<Published>
    private let locations = Mutex<Set<LocationID>>([])
    private let locationsMax: Int

    init(status: NodeStatus, limits: NodeLimits, changes: ChangePublisher) {
        self.changes = changes
        view = AvailabilityView(countMax: limits.viewItemsMax, bytesMax: limits.viewBytesMax)
        locationsMax = limits.knownLocationsMax
        published = Mutex(Published(status: status))
    }

    /// A node has caught up once its staleness bound has been at most this.
    private static let caughtUpStaleness = TimeAmount.seconds(1)

    /// The loop's turn is over: this is how things stand.
    func publish(status: NodeStatus, completeAsOf: NodeInstant?, isSoleAuthority: Bool) {
        published.withLock { published in
            let hadCaughtUp = published.status.hasCaughtUp
            published.status = status
            published.completeAsOf = completeAsOf
            published.isSoleAuthority = isSoleAuthority
            published.status.hasCaughtUp =
                hadCaughtUp
                || status.isReady
                    && Self.staleness(published).map { $0 <= Self.caughtUpStaleness } == true
        }
    }

    func publish(completeAsOf: NodeInstant?, isSoleAuthority: Bool, isStored: Bool) {
        published.withLock { published in
            published.completeAsOf = completeAsOf
            published.isSoleAuthority = isSoleAuthority
            published.isStored = isStored
        }
    }

    func publish(storedCompleteAsOf: NodeInstant?, isStored: Bool) {
        published.withLock { published in
            published.storedCompleteAsOf = storedCompleteAsOf
            published.isStored = isStored
        }
    }

    /// The stamp of a read from the database that begins after this call; its position is the read's.
    func storedStamp() -> ReadStamp {
        published.withLock { published in
            var stamp = ReadStamp(
                position: Position(0),
                staleness: nil,
                node: published.status.id,
                role: published.status.role
            )
            if published.isStored {
                stamp.staleness = Self.staleness(published)
            } else if let completeAsOf = published.storedCompleteAsOf {
                stamp.staleness = Self.staleness(since: completeAsOf)
            }
            return stamp
        }
    }

    /// The view must have reached the watermark's position.
    func publish(watermark: SalesWatermark?) { published.withLock { $0.watermark = watermark } }

    var watermark: SalesWatermark? { published.withLock { $0.watermark } }

    func publish(metrics: NodeMetrics) {
        published.withLock { $0.metrics = metrics }
    }

    func status() -> NodeStatus {
        published.withLock { published in
            var status = published.status
            status.staleness = Self.staleness(published)
            return status
        }
    }

    func metrics() -> NodeMetrics {
        let status = status()
        var metrics = published.withLock { $0.metrics }
        metrics.samples.append(
            .gauge(
                "estoque_staleness_bound_seconds",
                status.staleness.map { Double($0.nanoseconds) / 1e9 } ?? .infinity
            )
            .help("Upper bound on the age of this node's state; +Inf when unknown.")
        )
        metrics.samples += changes.samples
        return metrics
    }

    func itemsInView(_ skus: [SKU]) -> Stamped<[ItemView?]>? { stamped { view.read(skus) } }

    func stamp(ifUnchanged skus: [SKU], since earlier: Position) -> ReadStamp? {
        stamped { view.position(ifUnchanged: skus, since: earlier).map { ((), $0) } }?.stamp
    }

    /// The certificate is taken *before* the view is read.
    ///
    /// That is then at least as new as it says. The other way round, a certificate for later entries could be put on earlier ones.
    private func stamped<Value>(_ read: () -> (Value, Position)?) -> Stamped<Value>? {
        let proof = published.withLock { $0.status.isReady ? $0 : nil }
        guard let proof, let (value, position) = read() else { return nil }
        var stamp = ReadStamp(
            position: position,
            staleness: Self.staleness(proof),
            node: proof.status.id,
            role: proof.status.role
        )
        stamp.watermark = proof.watermark
        return Stamped(value: value, stamp: stamp)
    }

    /// Remembers that a location exists; a full memory begins anew.
    func note(known id: LocationID) {
        locations.withLock { locations in
            if locations.count >= locationsMax { locations.removeAll() }
            locations.insert(id)
        }
    }

    func knows(_ id: LocationID) -> Bool { locations.withLock { $0.contains(id) } }

    private static func staleness(_ published: Published) -> TimeAmount? {
        if published.isSoleAuthority { return .zero }
        return published.completeAsOf.map(staleness(since:))
    }

    private static func staleness(since completeAsOf: NodeInstant) -> TimeAmount {
        let staleness = SystemClock.monotonic().nanoseconds(since: completeAsOf)
        return .nanoseconds(Int64(clamping: staleness))
    }
}
