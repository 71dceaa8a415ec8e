import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

typealias Core = AgentCore<InMemoryAgentRows, EntryFactCodec>

/// A test fixture of one agent and an in-memory ledger, with a connection that tests can cut.
struct Shop {
    static let location = LocationID(unchecked: "shop")
    static let tea = SKU(unchecked: "TEA")
    static let cup = SKU(unchecked: "CUP")

    var cluster: InMemoryCluster
    var core: Core
    var clock = AgentClock(
        wall: LogTime(microseconds: 1_700_000_000_000_000),
        steady: Milliseconds(1_000)
    )
    /// Whether calls and the feed get through.
    var isConnected = true
    /// The agent's calls that haven't been answered yet.
    var calls: [ClusterCall] = []
    /// All calls that the agent has made.
    var madeCalls: [ClusterCall] = []
    var answers: [UInt64: TillAnswer] = [:]
    var redials = 0
    private var feedAt: Position?
    private var wakeAt: Milliseconds?
    private var tickets: UInt64 = 0
    private var requests = 0

    /// Creates a shop with 100 TEA and 10 CUP, whose agent has registered and downloaded its mirror if `isOpen`.
    init(
        settings: AgentSettings = .withWatermarks,
        onlineShare: UInt8 = 0,
        isOpen: Bool = true
    ) {
        cluster = InMemoryCluster()
        cluster.location = Self.location
        for (sku, title) in [(Self.tea, "Green tea"), (Self.cup, "Cup")] {
            cluster.apply(
                .upsertItem(UpsertItem(sku: sku, title: title, price: 250, currency: "EUR"))
            )
        }
        for name in ["shop", "depot"] {
            cluster.apply(
                .upsertLocation(UpsertLocation(id: LocationID(unchecked: name), name: name))
            )
        }
        cluster.apply(
            .receive(
                Receive(lines: [
                    StockLine(sku: Self.tea, location: Self.location, quantity: 100),
                    StockLine(sku: Self.cup, location: Self.location, quantity: 10),
                ])
            )
        )
        core = Self.core(
            InMemoryAgentRows(
                location: Self.location,
                instance: Reference(unchecked: "0123456789abcdef0123456789abcdef")
            ),
            settings,
            seed: 1,
            AgentClock(wall: LogTime(microseconds: 1), steady: Milliseconds(1_000))
        )
        guard isOpen else { return }
        handle([.connected(to: nil)])
        settle()
    }

    static func core(
        _ rows: InMemoryAgentRows,
        _ settings: AgentSettings,
        takesOver: Bool = false,
        seed: UInt64,
        _ clock: AgentClock
    ) -> Core {
        Core(
            rows: rows,
            codec: EntryFactCodec(),
            settings: settings,
            takesOver: takesOver,
            seed: seed,
            clock: clock
        )
    }

    /// Restarts the agent, from its own rows or from the given ones.
    mutating func restart(from rows: InMemoryAgentRows? = nil, takesOver: Bool = false) {
        core = Self.core(
            rows ?? core.rows,
            core.settings,
            takesOver: takesOver,
            seed: UInt64(requests + 77),
            clock
        )
        calls = []
        feedAt = nil
        handle([.connected(to: nil)])
    }

    mutating func handle(_ inputs: [AgentInput]) {
        var effects: [AgentEffect] = []
        wakeAt = nil
        core.handle(inputs, at: clock, into: &effects)
        for effect in effects {
            switch effect {
            case .answer(let ticket, let answer):
                #expect(answers[ticket] == nil, "a ticket is answered once")
                answers[ticket] = answer
            case .call(let call):
                calls.append(call)
                madeCalls.append(call)
            case .follow(after: let position): feedAt = position
            case .wake(at: let time): wakeAt = time
            case .redial: redials += 1
            }
        }
    }

    /// Delivers calls and feed rows until nothing is in flight.
    mutating func settle() {
        guard isConnected else { return }
        for _ in 0..<200 {
            if !calls.isEmpty {
                let call = calls.removeFirst()
                handle([.answered(call: call.id, cluster.answer(call.payload))])
            } else if !feed() {
                expectIdle()
                return
            }
        }
        Issue.record("messages are still in flight after 200 rounds")
    }

    /// Checks that an idle agent doesn't keep requesting immediate ticks.
    mutating func expectIdle() {
        for _ in 0..<50 {
            guard let wake = wakeAt, wake <= clock.steady else { return }
            handle([.tick])
        }
        Issue.record("the agent keeps requesting immediate ticks")
    }

    /// Delivers the new feed rows to the agent, and returns false if there are none.
    @discardableResult
    mutating func feed() -> Bool {
        let end = cluster.state.header.position
        guard let start = feedAt, start < end else { return false }
        feedAt = end
        handle([
            .changes(
                cluster.feed(of: Self.location, after: start, through: end),
                after: start,
                through: end
            )
        ])
        return true
    }

    /// Cuts the connection, so that the calls in flight are never answered.
    mutating func cut() {
        isConnected = false
        calls = []
        feedAt = nil
        handle([.disconnected])
    }

    mutating func reconnect() {
        isConnected = true
        handle([.connected(to: nil)])
        settle()
    }

    mutating func pass(_ milliseconds: UInt64) {
        clock.steady = Milliseconds(clock.steady.rawValue + milliseconds)
        clock.wall = clock.wall.advanced(by: Milliseconds(milliseconds))
        cluster.pass(milliseconds)
        handle([.tick])
        settle()
    }

    // MARK: Tills

    mutating func mint() -> RequestID {
        requests += 1
        return RequestID(unchecked: "till-\(requests)")
    }

    /// Submits a till request, delivers all messages, and returns the answer.
    @discardableResult
    mutating func submit(
        _ command: Command,
        id: RequestID? = nil,
        prices: [ItemPrice] = [],
        countsAgainstBook: Bool = false
    ) -> TillAnswer? {
        let ticket = begin(
            command,
            id: id,
            prices: prices,
            countsAgainstBook: countsAgainstBook
        )
        settle()
        return answers[ticket]
    }

    /// Submits a till request that `more` customizes, delivers all messages, and returns the answer.
    @discardableResult
    mutating func submit(
        _ command: Command,
        saying more: (inout TillRequest) -> Void
    ) -> TillAnswer? {
        var request = TillRequest(id: mint(), command: command)
        more(&request)
        tickets += 1
        handle([.till(ticket: tickets, request)])
        settle()
        return answers[tickets]
    }

    /// Submits a till request without delivering any message, and returns its ticket.
    mutating func begin(
        _ command: Command,
        id: RequestID? = nil,
        prices: [ItemPrice] = [],
        countsAgainstBook: Bool = false
    ) -> UInt64 {
        tickets += 1
        let request = TillRequest(
            id: id ?? mint(),
            command: command,
            prices: prices,
            countsAgainstBook: countsAgainstBook
        )
        handle([.till(ticket: tickets, request)])
        return tickets
    }

    @discardableResult
    mutating func sell(
        _ quantity: Quantity,
        _ sku: SKU = Self.tea,
        id: RequestID? = nil
    ) -> TillAnswer? {
        submit(.sell(Sell(lines: [Self.line(quantity, sku)])), id: id)
    }

    static func line(_ quantity: Quantity, _ sku: SKU = Self.tea) -> StockLine {
        StockLine(sku: sku, location: location, quantity: quantity)
    }

    // MARK: Inspection

    mutating func stock(_ sku: SKU = Self.tea) -> AgentStock {
        guard let stock = core.stock(sku) else { fatalError("\(sku) is not in the mirror") }
        return stock
    }

    mutating func find(_ text: String, limit: Int = 5) -> [SKU] {
        AgentScan.whole(from: []) { core.findItems(matching: text, limit: limit, &$0) }
            .map(\.item.sku)
    }

    func level(_ sku: SKU = Self.tea) -> StockLevel { cluster.level(sku, Self.location) }

    /// Checks that the outbox is empty, and that the agent and the ledger agree on stock and allotments.
    mutating func expectAgreement(sourceLocation: SourceLocation = #_sourceLocation) {
        #expect(core.head.outboxDepth == 0, sourceLocation: sourceLocation)
        for sku in [Self.tea, Self.cup] {
            let (stock, level) = (stock(sku), level(sku))
            #expect(stock.onHand == level.onHand, sourceLocation: sourceLocation)
            #expect(stock.unavailable == level.unavailable, sourceLocation: sourceLocation)
            let allotment = cluster.allotment(sku, Self.location)
            let open = allotment.map { $0.epoch == core.head.epoch ? $0.open : 0 } ?? 0
            #expect(stock.usableAllotment == open, sourceLocation: sourceLocation)
        }
        #expect(LedgerAudit.check(cluster.state).isEmpty, sourceLocation: sourceLocation)
    }
}

extension AgentSettings {
    /// Settings with allotments of 8 units, which leave stock for grants and for orders without a recall.
    static var withWatermarks: AgentSettings {
        var settings = AgentSettings()
        settings.watermarks = AllotmentWatermarks()
        return settings
    }
}

extension TillAnswer? {
    /// The receipt, if the request succeeded.
    var receipt: TillReceipt? {
        if case .done(let receipt)? = self { receipt } else { nil }
    }

    /// The refusal, if the request was refused.
    var refusal: Refusal? {
        if case .refused(let refusal)? = self { refusal } else { nil }
    }
}
