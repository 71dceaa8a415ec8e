package import Ledger
package import NIOCore
package import Raft
package import Replica

/// A read's consistency level, which limits how stale its result may be; see docs/http.md.
package enum Consistency: Equatable, Sendable {
    /// The read shows some prefix of the log, and reports its staleness bound.
    case stale
    /// The read is refused if its staleness bound exceeds `maxStaleness`; it is never forwarded to the leader.
    case bounded(maxStaleness: TimeAmount)
    /// The read includes everything up to a position that the caller has seen.
    case session(minPosition: Position)
    /// The read includes every write acknowledged before it began.
    case linearizable

    /// Returns `.tooStale` if this level is `bounded` and the staleness bound is too large or unknown.
    package func failure(atStaleness staleness: @autoclosure () -> TimeAmount?) -> ReadFailure? {
        guard case .bounded(let bound) = self else { return nil }
        let staleness = staleness()
        return staleness.map { $0 <= bound } == true ? nil : .tooStale(staleness: staleness)
    }

    /// Checks a finished read's staleness bound again, because the read may have waited since the first check.
    package func check<Value>(
        _ read: Result<Stamped<Value>, ReadFailure>
    ) -> Result<Stamped<Value>, ReadFailure> {
        read.flatMap { failure(atStaleness: $0.stamp.staleness).map { .failure($0) } ?? read }
    }
}

/// The reason why a read couldn't be served at the requested consistency level.
package enum ReadFailure: Error, Equatable, Sendable {
    /// A `bounded` read found the node's state too stale; the value is the staleness bound, or nil if unknown.
    case tooStale(staleness: TimeAmount?)
    /// A `session` read needs a position that the node hasn't applied yet.
    case sessionAhead(applied: Position)
    /// A `linearizable` read wasn't confirmed by a quorum in time.
    case noQuorum
    /// The node has not loaded its own state yet, or is stopping.
    case notReady
    /// Too many reads are already waiting.
    case overloaded
    /// The read needs a volume that this node lacks; the text says which volume, and why it is missing.
    case volumeMissing(String)
}

/// The metadata of every read: the log position that it reflects, and its staleness bound.
package struct ReadStamp: Equatable, Sendable {
    /// The result reflects every entry up to this position, and none after it.
    package var position: Position
    /// The staleness bound, the most by which the result can be out of date; nil if unknown.
    package var staleness: TimeAmount?
    package var node: NodeID
    package var role: NodeRole
    /// The sales watermark; nil if no store is connected, or if the read doesn't show availability.
    package var watermark: SalesWatermark?

    package init(position: Position, staleness: TimeAmount?, node: NodeID, role: NodeRole) {
        self.position = position
        self.staleness = staleness
        self.node = node
        self.role = role
    }

    /// Returns the stamp with the time elapsed since `then` added to its staleness bound.
    package func aged(since then: NIODeadline) -> ReadStamp {
        var stamp = self
        stamp.staleness = staleness.map { $0 + (.now() - then) }
        return stamp
    }
}

/// A node's role in its cluster, as reported to clients.
package enum NodeRole: String, Sendable {
    case leader
    case follower
    case candidate
    case learner
}

/// The result of a read, together with its `ReadStamp`.
package struct Stamped<Value: Sendable>: Sendable {
    package var value: Value
    package var stamp: ReadStamp

    package init(value: Value, stamp: ReadStamp) {
        self.value = value
        self.stamp = stamp
    }
}

/// The interface through which the gRPC and HTTP services use a node.
///
/// Every method may be called from any thread. Completions run on the node's own event loop, and must not block.
package protocol LedgerNode: AnyObject, Sendable {
    /// The event loop on which completions run; calls made on it avoid a thread hop.
    var eventLoop: any EventLoop { get }
    /// The status of the node and its cluster, as last published by the node's loop.
    var status: NodeStatus { get }
    /// A message that replaces the default text of "no leader" errors, or nil to use the default.
    var noLeaderReason: String? { get }
    /// Whether this is a store's agent, which handles requests for its own location and forwards the others.
    var isStoreAgent: Bool { get }
    /// The current samples for `/metrics`.
    var metrics: NodeMetrics { get }
    /// The measures of the items that are not sold by the piece.
    var measures: MeasureDirectory { get }
    /// The ledger's settings as last published by the node's loop, for callers that must not wait.
    var publishedSettings: LedgerSettings { get }

    /// Commits each request independently, forwarding to the leader if this node is a follower.
    ///
    /// The completion is called once for each request, with its index, in any order.
    func submit(
        _ requests: [Request],
        options: SubmitOptions,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, SubmitResult) -> Void
    )

    /// Dry-runs a request against a state that includes all acknowledged writes, without changing or recording
    /// anything.
    ///
    /// Any node can do this on its own state, after a quorum has confirmed that the state is current.
    func validate(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Answer, ReadFailure>) -> Void
    )

    /// Answers an idle store agent's heartbeat from memory, without a log entry.
    ///
    /// The result is nil if the heartbeat must be submitted instead, because no quorum confirmed the state or because
    /// it has to be recorded in the log.
    func answerHeartbeat(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Answer?) -> Void
    )

    /// Reads items as of one position, in the requested order, with nil for each unknown SKU.
    func items(
        _ skus: [SKU],
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[ItemView?]>, ReadFailure>) -> Void
    )

    /// Returns the items synchronously if all are cached in the view, or nil if the caller must use `items`.
    ///
    /// The result serves a `stale` read, or a `bounded` read if its stamp is within the bound.
    func itemsInView(_ skus: [SKU]) -> Stamped<[ItemView?]>?

    /// Returns the stamp that `itemsInView` would give now, but only if the items are unchanged since `earlier`.
    func stamp(ifUnchanged skus: [SKU], since earlier: Position) -> ReadStamp?

    /// Returns the stamp that `itemsInView` would give now, but only if no item was added or edited after `earlier`.
    func stamp(ifCatalogueUnchangedSince earlier: Position) -> ReadStamp?

    /// Returns true if a location is known to exist, without using the node's loop; false means unknown.
    ///
    /// Locations are never deleted, so a positive result can be cached forever.
    func knowsLocation(_ id: LocationID) -> Bool

    /// Looks up one row of the ledger; the value is nil if the row doesn't exist.
    func find<Row>(
        _ lookup: Lookup<Row>,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<Row?>, ReadFailure>) -> Void
    )

    /// Runs a short task on the node's loop, yielding to writes between tasks, because thousands may arrive at once.
    ///
    /// The task always runs, even if the node has stopped.
    func runBackgroundTask(_ work: @escaping @Sendable () -> Void)

    /// Changes the membership or transfers leadership, forwarding to the leader if this node is a follower.
    func administer(
        _ request: AdminRequest,
        deadline: NIODeadline,
        completion: @escaping @Sendable (AdminResult) -> Void
    )

    /// Fetches the leader's own status, or nil if no leader replies in time.
    ///
    /// Its staleness bound needs the same correction as in ``status(of:deadline:completion:)``.
    func leaderStatus(
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    )

    /// Fetches a node's own status, or nil if that node doesn't reply in time.
    ///
    /// The staleness bound in it was true at some moment after this call; see ``NodeStatus/aged(since:at:)``.
    func status(
        of node: NodeID,
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    )

    /// Returns this node's digest of the whole ledger at a boundary entry, writing a new boundary if `position` is nil.
    ///
    /// To compare nodes, request the same position from each. The failure ``QueryFailure/notKept(_:)`` means that the
    /// node has no digest of that position and never will.
    func digest(
        at position: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<LedgerDigest, QueryFailure>) -> Void
    )
}

extension LedgerNode {
    /// Commits requests that need no order relative to other calls.
    package func submit(
        _ requests: [Request],
        deadline: NIODeadline,
        completion: @escaping @Sendable (Int, SubmitResult) -> Void
    ) {
        submit(requests, options: SubmitOptions(), deadline: deadline, completion: completion)
    }

    /// The default, for nodes without a view, never confirms that items are unchanged.
    package func stamp(ifUnchanged skus: [SKU], since earlier: Position) -> ReadStamp? { nil }

    package func stamp(ifCatalogueUnchangedSince earlier: Position) -> ReadStamp? { nil }

    /// The default, for nodes that don't cache locations, always reports "unknown".
    package func knowsLocation(_ id: LocationID) -> Bool { false }

    /// The default runs the task at once, for nodes that have no write loop to protect.
    package func runBackgroundTask(_ work: @escaping @Sendable () -> Void) { work() }

    package var noLeaderReason: String? { nil }

    package var isStoreAgent: Bool { false }

    package var measures: MeasureDirectory { .empty }

    package var publishedSettings: LedgerSettings { LedgerSettings() }

    /// The default makes the caller submit every heartbeat to the log.
    package func answerHeartbeat(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Answer?) -> Void
    ) {
        completion(nil)
    }
}
