import AgentCore
import Doubles
import Ledger

/// Simulates one day of a store, with the production agent at its default settings and the production rules.
///
/// This file has the store and its link. `ConnectedStore+Node.swift` has the node's work around the rules.
final class ConnectedStore {
    enum Event: Sendable {
        case visit(Int)
        case tick
        /// A message arrives over the link, unless the link is down.
        case toAgent(AgentInput)
        case call(ClusterCall)
        case follow(after: Position)
        /// The node commits the reservation for an online order.
        case reserve(OnlineOrder)
        case command(Command)
        case recallTimeout(RequestID)
        case silenceCheck
    }

    struct OnlineOrder: Sendable {
        let id: ReservationID
        let order: Shelves.Order
        var request: Request
        /// The level that is being recalled for the order, as the provisional answer reported it.
        var recalled: LevelView?
        var recallExpiry: WorldTime?
    }

    static let location = LocationID(unchecked: "store")
    /// The one-way latency between the store and the cluster.
    static let linkDelay = Span.milliseconds(40)
    static let commitDelay = Span.milliseconds(10)

    let day: StoreDay
    var shelves: Shelves
    var cluster = SimulatedCluster()
    private(set) var now = WorldTime.zero
    var lastHeartbeat = WorldTime.zero
    var lastOrder = 0
    var recalling: [OnlineOrder] = []
    /// The accepted orders that haven't reached the store yet, each with the position of its confirmation.
    var confirmed: [(order: OnlineOrder, position: Position)] = []

    private var queue = TimedQueue<Event>()
    private var agent: SimulatedAgent.Core
    private var wake: WorldTime?
    private var feedAfter: Position?
    private var lastTicket: UInt64 = 0
    private var atTill: [UInt64: Shelves.Basket] = [:]

    init(_ day: StoreDay, shelves: Shelves, usesRecalls: Bool) {
        self.day = day
        self.shelves = shelves
        agent = SimulatedAgent.Core(
            rows: InMemoryAgentRows(location: Self.location, instance: Reference(unchecked: "db")),
            codec: EntryFactCodec(),
            settings: AgentSettings(),
            seed: day.seed,
            clock: AgentClock(wall: SimulatedCluster.logTime(at: .zero), steady: Milliseconds(0))
        )
        cluster.usesStoreLinks = usesRecalls
        cluster.pageRows = 200
        cluster.send(.upsertLocation(UpsertLocation(id: Self.location, name: "Store")))
        for (sku, quantity) in day.stock.sorted(by: { $0.key < $1.key }) {
            cluster.send(.upsertItem(UpsertItem(sku: sku, title: "")))
            cluster.send(.receive(Receive(lines: [Self.line(sku, quantity)])))
        }
    }

    static func line(_ sku: SKU, _ quantity: Quantity) -> StockLine {
        StockLine(sku: sku, location: location, quantity: quantity)
    }

    func play() -> Shelves {
        queue.schedule(.visit(0), at: day.visits[0].time)
        schedule(.silenceCheck, after: 0)
        handle(.connected(to: cluster.identity))
        while let (time, event) = queue.next(), time <= day.end {
            now = time
            cluster.setTime(now)
            take(event)
            resumeRecalls()
            sendChanges()
        }
        return shelves
    }

    func schedule(_ event: Event, after span: Nanoseconds) {
        queue.schedule(event, at: now.advanced(by: span))
    }

    private func take(_ event: Event) {
        switch event {
        case .visit(let index):
            if index + 1 < day.visits.count {
                queue.schedule(.visit(index + 1), at: day.visits[index + 1].time)
            }
            serve(day.visits[index])
        case .tick: if wake == now { handle(.tick) }
        case .toAgent(let input):
            guard day.isLinkUp(at: now) else { return }
            handle(input)
            pickOrders()
        case .call(let call):
            guard day.isLinkUp(at: now) else { return }
            let input = AgentInput.answered(call: call.id, answer(call.payload))
            schedule(.toAgent(input), after: Self.linkDelay)
        case .follow(let position): feedAfter = position
        case .reserve(let order): reserve(order)
        case .command(let command): cluster.send(command)
        case .recallTimeout(let id): timeOutRecall(of: id)
        case .silenceCheck: checkSilence()
        }
    }

    private func serve(_ visit: StoreDay.Visit) {
        switch visit.kind {
        case .lookup: lookUp(visit.sku)
        case .order(let wanted):
            let offered = lookUp(visit.sku)
            if let order = shelves.order(visit.sku, wanted: wanted, offered: offered) {
                place(order)
            }
        case .basket(let wanted):
            guard let basket = shelves.basket(visit.sku, wanted: wanted) else { return }
            let line = Self.line(basket.sku, basket.quantity)
            sendToTill(.sell(Sell(lines: [line])), for: basket)
        }
    }

    /// Lets staff pick each order as soon as the agent's mirror has it.
    private func pickOrders() {
        while let (online, position) = confirmed.first,
            position <= agent.head.mirror?.position ?? Position(0)
        {
            confirmed.removeFirst()
            if shelves.pick(online.order) {
                sendToTill(.fulfill(Fulfill(reservation: online.id, lines: [])), for: nil)
            } else {
                let release = Release(reservation: online.id, lines: [], reason: nil)
                schedule(.command(.release(release)), after: Self.linkDelay + Self.commitDelay)
            }
        }
    }

    private func sendToTill(_ command: Command, for basket: Shelves.Basket?) {
        lastTicket += 1
        atTill[lastTicket] = basket
        let request = TillRequest(id: RequestID(unchecked: "till-\(lastTicket)"), command: command)
        handle(.till(ticket: lastTicket, request))
    }

    private func handle(_ input: AgentInput) {
        let clock = AgentClock(
            wall: SimulatedCluster.logTime(at: now),
            steady: Milliseconds(now.nanoseconds / 1_000_000)
        )
        var effects: [AgentEffect] = []
        agent.handle([input], at: clock, into: &effects)
        for effect in effects {
            switch effect {
            case .answer(let ticket, let answer): finishAtTill(ticket, answer)
            case .call(let call): schedule(.call(call), after: Self.linkDelay + Self.commitDelay)
            case .follow(let position): schedule(.follow(after: position), after: Self.linkDelay)
            case .redial: feedAfter = nil
            case .wake(let time):
                let due = WorldTime(nanoseconds: time.rawValue * 1_000_000)
                let next = max(due, now.advanced(by: Span.milliseconds(1)))
                if next != wake { queue.schedule(.tick, at: next) }
                wake = next
            }
        }
    }

    private func finishAtTill(_ ticket: UInt64, _ answer: TillAnswer) {
        let basket = atTill.removeValue(forKey: ticket)
        switch (answer, basket) {
        case (.done, let basket?): shelves.finish(basket, isSold: true)
        case (.refused(.insufficientStock), let basket?): shelves.finish(basket, isSold: false)
        case (.done, nil): break
        default: preconditionFailure("a till only refuses a sale for lack of stock: \(answer)")
        }
    }

    private func sendChanges() {
        if !day.isLinkUp(at: now) { feedAfter = nil }
        guard let after = feedAfter, after < cluster.state.header.position else { return }
        let (rows, through) = cluster.rows(after: after, at: Self.location, entries: .max)
        feedAfter = through
        schedule(.toAgent(.changes(rows, after: after, through: through)), after: Self.linkDelay)
    }
}
