import Access
import Doubles
import Ledger
import Logging
import NIOCore
import NIOPosix
import Node
import NodeHTTP
import NodeRoutes
import ServiceLifecycle
import Synchronization
import TillHTTP

@testable import AgentCore

/// Runs a real agent's core without a cluster, so the agent is disconnected from the start.
final class FakeTillService: TillService {
    typealias Core = AgentCore<InMemoryAgentRows, EntryFactCodec>

    static let store = LocationID(unchecked: "store-7")
    static let tea = SKU(unchecked: "TEA-250")
    static let mug = SKU(unchecked: "MUG-1")

    private struct State {
        var core: Core
        var ticket: UInt64 = 0
        var isClosed = false
    }

    let settings: AgentSettings
    private let state: Mutex<State>

    /// Creates an agent with ten units of tea, three of them allotted; without `isReady`, it has no data yet.
    init(
        policy: AgentSettings.CutOffPolicy = .block,
        isReady: Bool = true,
        orders: [Reservation] = []
    ) {
        var settings = AgentSettings()
        settings.policy = policy
        self.settings = settings
        var rows = InMemoryAgentRows(
            location: Self.store,
            instance: Reference(unchecked: "instance")
        )
        if isReady { rows.commit(Self.furniture) }
        var writes = AgentWrites()
        for order in orders {
            writes.records[AgentKey(.reservation, order.id.text)] = .reservation(order)
        }
        rows.commit(writes)
        let core = Core(
            rows: rows,
            codec: EntryFactCodec(),
            settings: settings,
            seed: 7,
            clock: Self.clock
        )
        state = Mutex(State(core: core))
    }

    private static let clock = AgentClock(
        wall: LogTime(microseconds: 1_790_000_000_000_000),
        steady: Milliseconds(1)
    )

    private static var furniture: AgentWrites {
        var head = AgentHead(location: store, instance: Reference(unchecked: "instance"))
        head.epoch = 1
        head.firstEpoch = 1
        head.mirror = AgentHead.Mirror(position: Position(9), known: 0)
        var level = StockLevel()
        level.onHand = 10
        level.allotted = 3
        var allotment = Allotment(epoch: 1)
        allotment.granted = 3
        var writes = AgentWrites()
        writes.records[.head] = .head(head)
        for (sku, title) in [(tea, "Green tea"), (mug, "Cork mug")] {
            let item = Item(
                sku: sku,
                title: title,
                attributes: [],
                price: 350,
                currency: "EUR",
                state: .active,
                version: 1
            )
            writes.records[AgentKey(.item, sku.text)] = .item(item)
        }
        writes.records[AgentKey(.level, tea.text)] = .level(level)
        writes.records[AgentKey(.allotment, tea.text)] = .allotment(allotment)
        return writes
    }

    var location: LocationID { Self.store }

    /// Makes every later call fail with `AgentStopped`.
    func close() { state.withLock { $0.isClosed = true } }

    func submit(
        _ request: TillRequest,
        reply: @escaping @Sendable (Result<TillAnswer, AgentStopped>) -> Void
    ) {
        reply(Result { () throws(AgentStopped) in try answer(request) })
    }

    private func answer(_ request: TillRequest) throws(AgentStopped) -> TillAnswer {
        try look { state in
            state.ticket += 1
            var effects: [AgentEffect] = []
            let input = AgentInput.till(ticket: state.ticket, request)
            state.core.handle([input], at: Self.clock, into: &effects)
            for case .answer(let ticket, let answer) in effects where ticket == state.ticket {
                return answer
            }
            preconditionFailure("cut off, everything is answered at once")
        }
    }

    func stock(_ sku: SKU) async throws(AgentStopped) -> AgentStock? {
        try look { $0.core.stock(sku) }
    }

    var measuredItems: Measures { (try? look { $0.core.measures }) ?? Measures() }

    func scanned(_ code: String) async throws(AgentStopped) -> ScannedItem {
        try look { $0.core.scanned(code) }
    }

    func items(
        matching text: String,
        limit: Int,
        groupsVariants: Bool
    ) async throws(AgentStopped) -> [AgentStock] {
        try walk(from: []) {
            $0.core.findItems(matching: text, limit: limit, groupsVariants: groupsVariants, &$1)
        }
    }

    func pickUps(
        after name: String?,
        limit: Int,
        where matches: @escaping @Sendable (Reservation) -> Bool
    ) async throws(AgentStopped) -> [Reservation] {
        try look { state in
            AgentScan.whole(from: [], after: name) {
                state.core.findPickUps(limit: limit, where: matches, &$0)
            }
        }
    }

    func transfers(after name: String?, limit: Int) async throws(AgentStopped) -> [Transfer] {
        try look { $0.core.transfers(after: name, limit: limit) }
    }

    func purchaseOrders(
        after id: PurchaseOrderID?,
        limit: Int
    ) async throws(AgentStopped) -> [PurchaseOrder] {
        try look { $0.core.purchaseOrders(after: id, limit: limit) }
    }

    func purchaseOrder(_ id: PurchaseOrderID) async throws(AgentStopped) -> PurchaseOrder? {
        try look { $0.core.purchaseOrder(id) }
    }

    func sale(_ id: SaleID) async throws(AgentStopped) -> Sale? {
        try look { $0.core.sale(id) }
    }

    func pickUp(_ id: ReservationID) async throws(AgentStopped) -> Reservation? {
        try look { $0.core.pickUp(id) }
    }

    func transfer(_ id: TransferID) async throws(AgentStopped) -> Transfer? {
        try look { $0.core.movedTransfer(id) }
    }

    func offer(_ sku: SKU) async throws(AgentStopped) -> Offer? {
        try look { $0.core.ownOffer(sku) }
    }

    func basket(numbered number: Reference) async throws(AgentStopped) -> BasketLookup {
        try look { BasketLookup(own: $0.core.basket(numbered: number), ledger: nil) }
    }

    func locations() async throws(AgentStopped) -> [Location]? { nil }
    func levels(of sku: SKU) async throws(AgentStopped) -> [LevelView]? { nil }

    func receipts(
        of day: String,
        before: Int64?,
        limit: Int
    ) async throws(AgentStopped) -> ReceiptPage {
        try look { $0.core.receipts(of: day, before: before, limit: limit) }
    }

    func takings(of day: String) async throws(AgentStopped) -> Takings {
        try walk(from: Takings()) { $0.core.addTakings(of: day, &$1) }
    }

    func openCount(after name: String?, limit: Int) async throws(AgentStopped) -> [OpenCountLine] {
        try look { $0.core.openCount(after: name, limit: limit) }
    }

    func status() async throws(AgentStopped) -> AgentStatus { try look { $0.core.status() } }
    func openUnits() async throws(AgentStopped) -> Quantity {
        try walk(from: 0) { $0.core.addOpenUnits(&$1) }
    }

    private func walk<Value>(
        from value: Value,
        by step: (inout State, inout AgentScan<Value>) -> Void
    ) throws(AgentStopped) -> Value {
        try look { state in AgentScan.whole(from: value) { step(&state, &$0) } }
    }

    private func look<Value: Sendable>(
        _ body: (inout State) -> Value
    ) throws(AgentStopped) -> Value {
        let value = state.withLock { state in state.isClosed ? nil : body(&state) }
        guard let value else { throw AgentStopped() }
        return value
    }
}

/// Runs a till server on a free port while `body` runs, then shuts it down gracefully.
func withTill(
    _ agent: FakeTillService = FakeTillService(),
    limits: TillLimits = TillLimits(),
    authorizer: Authorizer? = nil,
    _ body: (TestServer) async throws -> Void
) async throws {
    var logger = Logger(label: "test")
    logger.logLevel = .critical
    let (addresses, continuation) = AsyncStream.makeStream(of: SocketAddress.self)
    let server = TillServer(
        agent: agent,
        port: 0,
        limits: limits,
        authorizer: authorizer,
        eventLoopGroup: MultiThreadedEventLoopGroup.singleton,
        onServerRunning: { continuation.yield($0) }
    )
    let group = ServiceGroup(configuration: .init(services: [server], logger: logger))
    try await withThrowingTaskGroup { tasks in
        tasks.addTask { try await group.run() }
        var iterator = addresses.makeAsyncIterator()
        guard let address = await iterator.next() else { throw TestFailure("no address") }
        do {
            try await body(
                TestServer(
                    address: address,
                    host: "localhost",
                    shutDown: { await group.triggerGracefulShutdown() }
                )
            )
        } catch {
            await group.triggerGracefulShutdown()
            throw error
        }
        await group.triggerGracefulShutdown()
        try await tasks.waitForAll()
    }
}
