import Access
import JournalFeed
import Ledger
import NIOCore
import NodeInterface
import Raft
import Replica
import Synchronization

/// The state that the node's loop publishes, which any thread can read without a hop to the loop.
final class SharedNodeState: Sendable {
    private struct Published {
        var status: NodeStatus
        var completeAsOf: NodeInstant?
        /// Whether this node leads as the only voter, in which case its staleness bound is zero.
        var isSoleAuthority = false
        /// Whether the database has stored every applied entry.
        var isStored = false
        /// The instant as of which the database's contents are known to be complete.
        var storedCompleteAsOf: NodeInstant?
        var metrics = NodeMetrics(samples: [])
        var watermark: SalesWatermark?
    }

    /// The part of the published state that stamps a read, and that is cheap to copy.
    private struct Proof {
        let node: NodeID
        let role: NodeRole
        let completeAsOf: NodeInstant?
        let isSoleAuthority: Bool
        let watermark: SalesWatermark?

        init(_ published: Published) {
            (node, role) = (published.status.id, published.status.role)
            (completeAsOf, isSoleAuthority) = (published.completeAsOf, published.isSoleAuthority)
            watermark = published.watermark
        }

        var staleness: TimeAmount? {
            isSoleAuthority ? .zero : completeAsOf.map(SharedNodeState.staleness(since:))
        }

        func stamp(at position: Position) -> ReadStamp {
            var stamp = ReadStamp(position: position, staleness: staleness, node: node, role: role)
            stamp.watermark = watermark
            return stamp
        }
    }

    let inbox = Inbox()
    let view: AvailabilityView
    let changes: ChangePublisher
    let contacts = StoreContacts()
    let access = GrantTable()
    let measures = MeasureDirectory()
    let connectionCapacities = ConnectionCapacities()
    /// The committed feature version, which limits what new entries may contain.
    let featureVersion = Atomic<UInt8>(FeatureVersion.oldestWritten.rawValue)
    private let published: Mutex<Published>
    private let publishedSettings = Mutex(LedgerSettings())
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

    /// Publishes the node's status and its staleness proof.
    func publish(status: NodeStatus, completeAsOf: NodeInstant?, isSoleAuthority: Bool) {
        published.withLock { published in
            let hadCaughtUp = published.status.hasCaughtUp
            published.status = status
            published.completeAsOf = completeAsOf
            published.isSoleAuthority = isSoleAuthority
            published.status.hasCaughtUp =
                hadCaughtUp
                || status.isReady
                    && Proof(published).staleness.map { $0 <= Self.caughtUpStaleness } == true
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

    /// Returns the stamp for a database read that starts after this call; the caller fills in the position.
    func storedStamp() -> ReadStamp {
        published.withLock { published in
            var stamp = ReadStamp(
                position: Position(0),
                staleness: nil,
                node: published.status.id,
                role: published.status.role
            )
            if published.isStored {
                stamp.staleness = Proof(published).staleness
            } else if let completeAsOf = published.storedCompleteAsOf {
                stamp.staleness = Self.staleness(since: completeAsOf)
            }
            return stamp
        }
    }

    /// Publishes the sales watermark, whose position the view must already have reached.
    func publish(watermark: SalesWatermark?) { published.withLock { $0.watermark = watermark } }

    var watermark: SalesWatermark? { published.withLock { $0.watermark } }

    func publish(settings: LedgerSettings) { publishedSettings.withLock { $0 = settings } }

    var settings: LedgerSettings { publishedSettings.withLock { $0 } }

    func publish(metrics: NodeMetrics) {
        published.withLock { $0.metrics = metrics }
    }

    func status() -> NodeStatus {
        published.withLock { published in
            var status = published.status
            status.staleness = Proof(published).staleness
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
            .help("Upper bound on the staleness of this node's state; +Inf when unknown.")
        )
        metrics.samples += changes.samples
        return metrics
    }

    func itemsInView(_ skus: [SKU]) -> Stamped<[ItemView?]>? {
        stamped { view.read(skus.withFirstSKUs(measures.renames)) }
    }

    func stamp(ifUnchanged skus: [SKU], since earlier: Position) -> ReadStamp? {
        stamped {
            view.position(ifUnchanged: skus.withFirstSKUs(measures.renames), since: earlier)
                .map { ((), $0) }
        }?.stamp
    }

    func stamp(ifCatalogueUnchangedSince earlier: Position) -> ReadStamp? {
        stamped { view.position(ifCatalogueUnchangedSince: earlier).map { ((), $0) } }?.stamp
    }

    /// Reads from the view and stamps the result, taking the staleness proof *before* the read.
    ///
    /// The data is then at least as fresh as the stamp claims. In the opposite order, a proof for later entries could
    /// be attached to older data.
    private func stamped<Value>(_ read: () -> (Value, Position)?) -> Stamped<Value>? {
        let proof = published.withLock { published in
            published.status.isReady ? Proof(published) : nil
        }
        guard let proof, let (value, position) = read() else { return nil }
        return Stamped(value: value, stamp: proof.stamp(at: position))
    }

    /// Returns the stamp for a read of the applied state, which must run on the node's loop.
    func stamp(at position: Position) -> ReadStamp {
        published.withLock { Proof($0) }.stamp(at: position)
    }

    /// Caches that a location exists, first emptying the cache if it is full.
    func note(known id: LocationID) {
        locations.withLock { locations in
            if locations.count >= locationsMax { locations.removeAll() }
            locations.insert(id)
        }
    }

    func knows(_ id: LocationID) -> Bool { locations.withLock { $0.contains(id) } }

    private static func staleness(since completeAsOf: NodeInstant) -> TimeAmount {
        let staleness = SystemClock.monotonic().nanoseconds(since: completeAsOf)
        return .nanoseconds(Int64(clamping: staleness))
    }
}
