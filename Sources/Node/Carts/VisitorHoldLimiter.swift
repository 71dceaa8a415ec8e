import Ledger
import Logging
import NIOCore
import NodeInterface
import Synchronization

/// Enforces the ``VisitorLimits`` on the holds and orders that anonymous callers take through this node.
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
        // The hold's lifetime starts when the ledger accepts it, which is at the deadline at the latest.
        let end = deadline + reserve.ttl.timeAmount
        let request = VisitorHolds.HoldRequest(reserve, client, node.measures)
        try await admit(request, deadline) {
            $0.take(request, until: end, promisable: $1, at: .now())
        }
    }

    /// Confirms a visitor's hold through `submit` if the limits allow it, and counts the order while it is unpaid.
    func confirm(
        _ hold: Reservation,
        of client: String,
        by deadline: NIODeadline,
        submit: () async -> SubmitResult
    ) async throws(CartRefusal) -> SubmitResult {
        let request = VisitorHolds.HoldRequest(hold, client, node.measures)
        // Confirming an expired hold reserves its stock again, so it must pass the limits of a new hold.
        let isRetaken = hold.state == .expired
        if isRetaken || hold.state == .held {
            try await admit(request, deadline) { holds, promisable in
                isRetaken
                    ? holds.take(request, until: deadline, promisable: promisable, at: .now())
                    : holds.violation(ofConfirming: request, promisable: promisable, at: .now())
            }
        }
        let result = await submit()
        state.withLock {
            if let left = Self.timeToPay(after: result) {
                $0.holds.ordered(request, until: .now() + left, at: .now())
                // Confirming may have reserved the waiting units, at their store or as a backing.
                if let order = result.reservation { $0.holds.observe(order) }
            } else if isRetaken {
                $0.holds.refused(hold.id)
            }
        }
        return result
    }

    /// Returns for how long the order of a `Confirm` may stay unpaid, or nil if there is certainly no order.
    private static func timeToPay(after result: SubmitResult) -> TimeAmount? {
        let usual = TimeAmount.minutes(Int64(OrderPolicy.visitorUnpaidMinutes))
        guard case .answered(let answer) = result, case .reservation(let order) = answer.outcome
        else { return result == .unknown ? usual : nil }
        // A request's time for payment starts when it is decided.
        if let wait = order.wait, let decideBy = wait.decideBy {
            let toPay = wait.unpaidMinutes > 0 ? .minutes(Int64(wait.unpaidMinutes)) : usual
            return decideBy.since(answer.logTime) + toPay
        }
        return order.terms?.payBy?.since(answer.logTime) ?? usual
    }

    /// Throws if `check` finds a violation, even after rechecking the holds that fill that limit.
    ///
    /// `check` gets the tracked holds, and the units of each item that the ledger could promise.
    private func admit(
        _ request: VisitorHolds.HoldRequest,
        _ deadline: NIODeadline,
        _ check: (inout VisitorHolds, [SKU: Quantity]) -> VisitorHolds.LimitViolation?
    ) async throws(CartRefusal) {
        let skus = readsStock ? Array(request.units.keys) : []
        let loaded = try await load(skus, deadline)
        func attempt() -> VisitorHolds.LimitViolation? {
            state.withLock {
                // Read the stock again under the lock, or units that were held meanwhile would be counted twice.
                let views = node.itemsInView(skus)?.value ?? loaded
                return check(&$0.holds, Self.promisable(views))
            }
        }
        guard var violation = attempt() else { return }
        let candidates = state.withLock { [violation] in
            $0.holds.candidatesToRecheck(of: violation, from: request.client, at: .now())
        }
        if !candidates.isEmpty {
            await recheck(candidates, deadline)
            guard let still = attempt() else { return }
            violation = still
        }
        recordRefusal(violation, request.client)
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
                // An order that has moved, or whose cancellation waits for its store, still counts.
                $0.holds.observe(hold)
            }
        }
        guard case .reserve(let reserve) = command else { return }
        // This node's available stock excludes the hold's units only once this node has applied the hold, so wait for
        // that.
        let consistency = Consistency.session(minPosition: answer.position)
        node.find(.reservation(reserve.reservation), consistency: consistency, deadline: deadline) {
            [self] result in observe(result)
        }
    }

    /// The metrics of visitors' open holds and of refusals.
    var samples: [NodeMetrics.Sample] {
        let (open, refused) = state.withLock { ($0.holds.count(at: .now()), $0.refused) }
        let held: NodeMetrics.Sample = .gauge("estoque_visitor_holds", open)
            .help("Open holds and unpaid orders that anonymous callers took through this node.")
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
            promisable[view.item.firstSKU] = view.promisable
        }
        return promisable
    }

    /// Reads the given holds, to detect those that ended through another node.
    private func recheck(_ holds: [ReservationID], _ deadline: NIODeadline) async {
        await withTaskGroup(of: Void.self) { group in
            for id in holds {
                group.addTask { [self] in observe(await node.reservation(id, .stale, deadline))
                }
            }
        }
    }

    private func observe(_ result: Result<Stamped<Reservation?>, ReadFailure>) {
        guard case .success(let read) = result, let found = read.value else { return }
        state.withLock { $0.holds.observe(found) }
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

extension VisitorHolds {
    /// Updates a hold or an order from its record in the ledger.
    fileprivate mutating func observe(_ found: Reservation) {
        if found.isPaid || found.lines.contains(where: { $0.fulfilled > 0 }) {
            forget(found.id)
        } else {
            observe(found.id, found.state, waiting: found.unbackedUnits)
        }
    }
}

extension Reservation {
    /// The waiting units of each item for which no backing is reserved either.
    fileprivate var unbackedUnits: [SKU: Quantity] {
        var units: [SKU: Quantity] = [:]
        for line in lines where line.waiting > 0 { units[line.sku, default: 0] += line.waiting }
        for line in wait?.backing ?? [] { units[line.sku]? -= line.quantity }
        return units.filter { $0.value > 0 }
    }
}

extension SubmitResult {
    fileprivate var reservation: Reservation? {
        guard case .answered(let answer) = self, case .reservation(let found) = answer.outcome
        else { return nil }
        return found
    }
}

extension VisitorHolds.HoldRequest {
    /// Sums a `Reserve` command's units by item, across all locations.
    fileprivate init(_ reserve: Reserve, _ client: String, _ directory: MeasureDirectory) {
        // Counting by first SKU keeps an alias from doubling a visitor's limit.
        let renames = directory.renames
        var units: [SKU: Quantity] = [:]
        for line in reserve.lines { units[renames.first(line.sku), default: 0] += line.quantity }
        for line in reserve.unplaced { units[renames.first(line.sku), default: 0] += line.quantity }
        self.init(
            id: reserve.reservation,
            client: client,
            units: units,
            replaces: reserve.replaces
        )
        for sku in units.keys { measures[sku] = directory[sku] }
    }

    fileprivate init(_ hold: Reservation, _ client: String, _ directory: MeasureDirectory) {
        let hold = hold.withFirstSKUs(directory.renames)
        var units: [SKU: Quantity] = [:]
        for line in hold.lines { units[line.sku, default: 0] += line.requested }
        self.init(id: hold.id, client: client, units: units, waiting: hold.unbackedUnits)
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
                "this address has \(open) holds or unpaid orders; release or pay one, or wait until one expires",
                of: nil
            )
        case .item(let sku, let left):
            self = .tooManyHolds(
                """
                too much of \(sku.text) is in carts or in this address's unpaid orders, so only \
                \(measures[sku].label(left)) more may be held; request fewer, or wait until a hold ends or an order is paid
                """,
                of: sku
            )
        case .node(let open):
            self = .tooManyHolds(
                "\(open) holds and unpaid orders are open at this node; wait until some end",
                of: nil
            )
        case .conflictingLines: self = .holdExists
        }
    }
}

extension ItemView {
    /// The units that carts could reserve or request, across all locations.
    fileprivate var promisable: Quantity {
        levels.reduce(0) {
            $0.plus($1.place.sellsOnline ? $1.shelf.capacity(backorders: true) : 0)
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
