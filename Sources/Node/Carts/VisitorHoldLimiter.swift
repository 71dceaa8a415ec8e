import Ledger
import Logging
import NIOCore
import NodeInterface
import Synchronization

/// Enforces the ``VisitorLimits`` on the holds that anonymous callers take through this node.
final class VisitorHoldLimiter: Sendable {
    private struct State: Sendable {
        var holds: VisitorHolds
        /// The number of refusals, by the limit that was reached.
        var refused: [String: UInt64] = ["client": 0, "item": 0, "node": 0]
        var loggedAt: NIODeadline?
    }

    private let node: any LedgerNode
    private let logger: Logger
    private let readsStock: Bool
    private let state: Mutex<State>

    /// Returns nil if no limit is set, because then no holds need to be tracked.
    init?(node: any LedgerNode, limits: VisitorLimits, logger: Logger) {
        guard limits != VisitorLimits() else { return nil }
        self.node = node
        self.logger = logger
        readsStock = limits.sharePercentMax != nil
        state = Mutex(State(holds: VisitorHolds(limits)))
    }

    /// Counts a hold against the limits before it is submitted, or throws if it would exceed one.
    ///
    /// The caller must submit the hold by `deadline`, and then call ``record(_:of:by:)``.
    func reserveCapacity(
        for reserve: Reserve,
        of client: String,
        by deadline: NIODeadline
    ) async throws(CartRefusal) {
        let request = VisitorHolds.HoldRequest(reserve, client, node.measures)
        let skus = readsStock ? Array(request.units.keys) : []
        let loaded = try await load(skus, deadline)
        // The hold's lifetime starts when the ledger accepts it, which is at the deadline at the latest.
        let end = deadline + reserve.ttl.timeAmount
        func take() -> VisitorHolds.LimitViolation? {
            state.withLock {
                // Read the stock again under the lock, or units that were held meanwhile would be counted twice.
                let views = node.itemsInView(skus)?.value ?? loaded
                let promisable = Self.promisable(views)
                return $0.holds.take(request, until: end, promisable: promisable, at: .now())
            }
        }
        guard var violation = take() else { return }
        let candidates = state.withLock { [violation] in
            $0.holds.candidatesToRecheck(of: violation, from: client, at: .now())
        }
        if !candidates.isEmpty {
            await recheck(candidates, deadline)
            guard let still = take() else { return }
            violation = still
        }
        recordRefusal(violation, client)
        throw CartRefusal(violation, request.measures)
    }

    /// Updates the tracked holds with the result of a command, whoever sent it.
    func record(_ result: SubmitResult, of command: Ledger.Command, by deadline: NIODeadline) {
        var taken: ReservationID?
        if case .reserve(let reserve) = command { taken = reserve.reservation }
        guard case .answered(let answer) = result, case .reservation(let hold) = answer.outcome
        else {
            guard let taken else { return }
            return state.withLock {
                // If the outcome is unknown, keep counting the hold, because it may exist.
                if result == .unknown {
                    $0.holds.taken(taken, until: nil)
                } else {
                    $0.holds.refused(taken)
                }
            }
        }
        let end = NIODeadline.now() + hold.expireTime.since(answer.logTime)
        state.withLock {
            if let taken {
                $0.holds.taken(taken, until: end)
            } else if hold.state == .held {
                $0.holds.extended(hold.id, until: end)
            } else {
                $0.holds.forget(hold.id)
            }
        }
        guard case .reserve(let reserve) = command else { return }
        // This node's available stock excludes the hold's units only once this node has applied the hold, so wait for
        // that.
        let consistency = Consistency.session(minPosition: answer.position)
        node.find(.reservation(reserve.reservation), consistency: consistency, deadline: deadline) {
            [self] result in observe(reserve.reservation, result)
        }
    }

    /// The metrics of visitors' open holds and of refusals.
    var samples: [NodeMetrics.Sample] {
        let (open, refused) = state.withLock { ($0.holds.count(at: .now()), $0.refused) }
        let held: NodeMetrics.Sample = .gauge("estoque_visitor_holds", open)
            .help("Open holds that anonymous callers took through this node.")
        return [held]
            + refused.sorted { $0.key < $1.key }
            .map { limit, count in
                .counter("estoque_visitor_holds_refused_total", count, labels: [("limit", limit)])
                    .help("Holds refused to anonymous callers, by the limit that was reached.")
            }
    }

    // MARK: Reads of the node's state

    /// Loads the items into the node's view, and returns them as a fallback in case they are evicted before the check.
    private func load(
        _ skus: [SKU],
        _ deadline: NIODeadline
    ) async throws(CartRefusal) -> [ItemView?] {
        guard !skus.isEmpty else { return [] }
        if let read = node.itemsInView(skus) { return read.value }
        switch await node.items(skus, .stale, deadline) {
        case .success(let read): return read.value
        case .failure(let failure): throw .unreadable(failure)
        }
    }

    /// Returns the units of each active item that the ledger could promise; the ledger itself refuses the other items.
    private static func promisable(_ views: [ItemView?]) -> [SKU: Quantity] {
        var promisable: [SKU: Quantity] = [:]
        for case let view? in views where view.item.state == .active {
            promisable[view.item.sku] = view.promisable
        }
        return promisable
    }

    /// Reads the given holds, to detect those that ended through another node.
    private func recheck(_ holds: [ReservationID], _ deadline: NIODeadline) async {
        await withTaskGroup(of: Void.self) { group in
            for id in holds {
                group.addTask { [self] in observe(id, await node.reservation(id, .stale, deadline))
                }
            }
        }
    }

    private func observe(_ id: ReservationID, _ result: Result<Stamped<Reservation?>, ReadFailure>)
    {
        guard case .success(let read) = result else { return }
        state.withLock { $0.holds.observe(id, read.value?.state) }
    }

    /// Counts a refusal, and logs the client's address at most once a minute, which can reveal an untrusted proxy.
    private func recordRefusal(_ violation: VisitorHolds.LimitViolation, _ client: String) {
        guard let limit = violation.limit else { return }
        let isLogged = state.withLock { state in
            state.refused[limit, default: 0] += 1
            let now = NIODeadline.now()
            if let last = state.loggedAt, now - last < .minutes(1) { return false }
            state.loggedAt = now
            return true
        }
        guard isLogged else { return }
        logger.notice(
            "a visitor's hold was refused",
            metadata: ["visitor.limit": "\(limit)", "visitor.address": "\(client)"]
        )
    }
}

extension VisitorHolds.HoldRequest {
    /// Sums a `Reserve` command's units by item, across all locations.
    fileprivate init(_ reserve: Reserve, _ client: String, _ directory: MeasureDirectory) {
        var units: [SKU: Quantity] = [:]
        for line in reserve.lines { units[line.sku, default: 0] += line.quantity }
        for line in reserve.unplaced { units[line.sku, default: 0] += line.quantity }
        self.init(
            id: reserve.reservation,
            client: client,
            units: units,
            replaces: reserve.replaces
        )
        for sku in units.keys { measures[sku] = directory[sku] }
    }
}

extension VisitorHolds.LimitViolation {
    /// The limit's name in the metrics.
    fileprivate var limit: String? {
        switch self {
        case .client: "client"
        case .item: "item"
        case .node: "node"
        case .conflictingLines: nil
        }
    }
}

extension CartRefusal {
    fileprivate init(_ violation: VisitorHolds.LimitViolation, _ measures: Measures) {
        switch violation {
        case .client(let open):
            self = .tooManyHolds(
                "this address has \(open) holds open; confirm or release one, or wait until one expires",
                of: nil
            )
        case .item(let sku, let left):
            self = .tooManyHolds(
                """
                too much of \(sku.text) is in carts, so only \(measures[sku].label(left)) more may be held; request \
                fewer, or wait until a hold ends
                """,
                of: sku
            )
        case .node(let open):
            self = .tooManyHolds(
                "\(open) holds are open at this node; wait until some end",
                of: nil
            )
        case .conflictingLines: self = .holdExists
        }
    }
}

extension ItemView {
    /// The units that could be promised to carts, across all locations.
    fileprivate var promisable: Quantity {
        levels.reduce(0) {
            $0.plus($1.place.sellsOnline ? $1.reachable.capacity(backorders: true) : 0)
        }
    }
}

extension Milliseconds {
    fileprivate var timeAmount: TimeAmount { .milliseconds(Int64(clamping: rawValue)) }
}

extension LogTime {
    /// Returns the time since `other`, or zero if `other` is later.
    fileprivate func since(_ other: LogTime) -> TimeAmount {
        .microseconds(Int64(max(microseconds, other.microseconds) - other.microseconds))
    }
}
