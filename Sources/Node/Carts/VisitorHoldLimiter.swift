import Ledger
import Logging
import NIOCore
import NodeInterface
import Synchronization

/// Enforces the ``VisitorLimits`` on the holds that anonymous callers take through this node.
final class VisitorHoldLimiter: Sendable {
    private struct State: Sendable {
        var holds: VisitorHolds
        /// Refusals, by the limit that was reached.
        var refused: [String: UInt64] = ["client": 0, "item": 0, "node": 0]
        var loggedAt: NIODeadline?
    }

    private let node: any LedgerNode
    private let logger: Logger
    private let readsStock: Bool
    private let state: Mutex<State>

    /// Nil where there is no limit: then nothing needs an account.
    init?(node: any LedgerNode, limits: VisitorLimits, logger: Logger) {
        guard limits != VisitorLimits() else { return nil }
        self.node = node
        self.logger = logger
        readsStock = limits.sharePercentMax != nil
        state = Mutex(State(holds: VisitorHolds(limits)))
    }

    /// Takes room for a hold that the ledger will be asked for by `deadline`, or says why there is none.
    ///
    /// ``record(_:of:by:)`` must follow.
    func reserveCapacity(
        for reserve: Reserve,
        of client: String,
        by deadline: NIODeadline
    ) async throws(CartRefusal) {
        let request = VisitorHolds.HoldRequest(reserve, client)
        let skus = readsStock ? Array(request.units.keys) : []
        let loaded = try await load(skus, deadline)
        // Its time begins when the ledger takes it.
        let end = deadline + reserve.ttl.timeAmount
        func take() -> VisitorHolds.LimitViolation? {
            state.withLock {
                // Looked at now, or what has left the stock meanwhile would count twice.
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
        throw CartRefusal(violation)
    }

    /// Takes up what became of a command on a hold, whoever has asked for a change.
    func record(_ result: SubmitResult, of command: Ledger.Command, by deadline: NIODeadline) {
        var taken: ReservationID?
        if case .reserve(let reserve) = command { taken = reserve.reservation }
        guard case .answered(let answer) = result, case .reservation(let hold) = answer.outcome
        else {
            guard let taken else { return }
            return state.withLock {
                // Where nobody knows, it may be there.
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
        // What this node shows as available lacks the units once it has come so far itself.
        let consistency = Consistency.session(minPosition: answer.position)
        node.find(.reservation(reserve.reservation), consistency: consistency, deadline: deadline) {
            [self] result in observe(reserve.reservation, result)
        }
    }

    /// Open holds, and how often there was no room for another.
    var samples: [NodeMetrics.Sample] {
        let (open, refused) = state.withLock { ($0.holds.count(at: .now()), $0.refused) }
        let held: NodeMetrics.Sample = .gauge("estoque_visitor_holds", open)
            .help("Open holds that this node took for callers without a name.")
        return [held]
            + refused.sorted { $0.key < $1.key }
            .map { limit, count in
                .counter("estoque_visitor_holds_refused_total", count, labels: [("limit", limit)])
                    .help("Holds refused to callers without a name, by the limit that was reached.")
            }
    }

    // MARK: What the node's own state says

    /// The items, for the case that they can't be looked at without waiting later; usually they can from then on.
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

    /// What the ledger would promise of each item; those that aren't sold are left to its own refusal.
    private static func promisable(_ views: [ItemView?]) -> [SKU: Quantity] {
        var promisable: [SKU: Quantity] = [:]
        for case let view? in views where view.item.state == .active {
            promisable[view.item.sku] = view.promisable
        }
        return promisable
    }

    /// Finds out which holds have ended without this node's doing.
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

    /// Counts a refusal, and has the log say once a minute whom it met: it may be a proxy that isn't trusted.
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
    /// What a command asks for, wherever the items are.
    fileprivate init(_ reserve: Reserve, _ client: String) {
        var units: [SKU: Quantity] = [:]
        for line in reserve.lines { units[line.sku, default: 0] += line.quantity }
        for line in reserve.unplaced { units[line.sku, default: 0] += line.quantity }
        self.init(
            id: reserve.reservation,
            client: client,
            units: units,
            replaces: reserve.replaces
        )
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
    fileprivate init(_ violation: VisitorHolds.LimitViolation) {
        switch violation {
        case .client(let open):
            self = .tooManyHolds(
                "this address has \(open) holds open; confirm or give back one, or wait "
                    + "until one expires",
                of: nil
            )
        case .item(let sku, let left):
            self = .tooManyHolds(
                "so much of \(sku.text) is in carts that \(left) more may be held; take "
                    + "fewer, or wait until a hold ends",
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
    /// Units that carts could be promised, over all locations.
    fileprivate var promisable: Quantity {
        levels.reduce(0) {
            $0 + ($1.place.sellsOnline ? $1.reachable.capacity(backorders: true) : 0)
        }
    }
}

extension Milliseconds {
    fileprivate var timeAmount: TimeAmount { .milliseconds(Int64(clamping: rawValue)) }
}

extension LogTime {
    /// How much later it is than another time; nothing if it is earlier.
    fileprivate func since(_ other: LogTime) -> TimeAmount {
        .microseconds(Int64(max(microseconds, other.microseconds) - other.microseconds))
    }
}
