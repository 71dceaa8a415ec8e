import AgentCore
import AgentTesting
import Ledger
import StoreAgent
import Testing

/// An in-process cluster that tests can make unreachable.
actor TestClusterConnection: ClusterConnection {
    struct Unreachable: Error {}

    static let location = LocationID(unchecked: "shop")
    static let tea = SKU(unchecked: "TEA")

    nonisolated let lastFailure: String? = nil
    private var cluster = InMemoryCluster()
    private var isReachable = true
    private var waiters: [Int: AsyncStream<Void>.Continuation] = [:]
    private(set) var lastWaiter = 0
    private var failsNextCall = false
    private var areFeedsStuck = false
    private(set) var redials = 0

    init() {
        cluster.location = Self.location
        cluster.apply(
            .upsertItem(
                UpsertItem(sku: Self.tea, title: "Green tea", price: 250, currency: "EUR")
            )
        )
        cluster.apply(.upsertLocation(UpsertLocation(id: Self.location, name: "Shop")))
        cluster.apply(
            .receive(
                Receive(lines: [
                    StockLine(sku: Self.tea, location: Self.location, quantity: 1_000)
                ])
            )
        )
    }

    func find() throws -> Reference? {
        guard isReachable else { throw Unreachable() }
        return Reference(unchecked: "cluster")
    }

    func answer(_ call: ClusterCall) -> ClusterAnswer {
        defer { failsNextCall = false }
        guard isReachable, !failsNextCall else { return .failed }
        let answer = cluster.answer(call.payload)
        for waiter in waiters.values { waiter.yield() }
        return answer
    }

    func locations() -> [Location]? { nil }
    func levels(of sku: SKU) -> [LevelView]? { nil }

    func follow(
        after position: Position,
        onChanges: @escaping @Sendable ([FeedRow], Position) -> Bool
    ) async -> FeedLoss {
        let (rings, waiter) = AsyncStream<Void>.makeStream()
        lastWaiter += 1
        let number = lastWaiter
        waiters[number] = waiter
        defer { waiters[number] = nil }
        waiter.yield()
        var reported = position
        for await _ in rings {
            guard isReachable else { return .broken }
            let end = cluster.state.header.position
            guard reported < end, !areFeedsStuck else { continue }
            let rows = cluster.feed(of: Self.location, after: reported, through: end)
            reported = end
            guard onChanges(rows, end) else { return .broken }
        }
        return .broken
    }

    func redial() { redials += 1 }

    func set(isReachable: Bool) {
        self.isReachable = isReachable
        for waiter in waiters.values { waiter.yield() }
    }

    /// Simulates a saturated link, which blocks all feed messages and fails the next call.
    func clog() {
        areFeedsStuck = true
        failsNextCall = true
    }

    var openFeeds: Int { waiters.count }

    func apply(_ command: Command) -> Outcome {
        let outcome = cluster.apply(command)
        for waiter in waiters.values { waiter.yield() }
        return outcome
    }

    var level: StockLevel { cluster.level(Self.tea, Self.location) }
    var factCount: UInt64 { cluster.agent(Self.location)?.factCount ?? 0 }
    var violations: [LedgerViolation] { LedgerAudit.check(cluster.state) }
}
