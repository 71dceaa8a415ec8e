import AgentCore
import Ledger

/// Simulates one day of all stores against one ledger, with the production agent and the production rules.
///
/// This file has the events. Its extensions have the stores' side, the online orders, and the node's work around the
/// rules.
final class ConnectedChain {
    enum Event: Sendable {
        case atStore(Int, StoreEvent)
        /// The node commits the next step of an online order.
        indirect case submit(OnlineOrder)
        indirect case command(Command)
        case recallTimeout(RequestID)
        /// The leader's sweeper finds that a request's deadline has passed.
        case deadline(ReservationID)
    }

    enum StoreEvent: Sendable {
        case visit(Int)
        case tick
        /// A message arrives over the link, unless the link is down.
        indirect case toAgent(AgentInput)
        indirect case call(ClusterCall)
        case follow(after: Position)
        case silenceCheck
    }

    /// The one-way latency between a store and the cluster.
    static let linkDelay = Span.milliseconds(40)
    static let commitDelay = Span.milliseconds(10)

    let stores: [ConnectedStore]
    let mayRequest: Bool
    var shelves: Shelves
    var cluster = SimulatedCluster()
    private(set) var now = WorldTime.zero
    var lastOrder = 0
    var recalling: [OnlineOrder] = []
    var undecided: [ReservationID: UndecidedRequest] = [:]

    private let end: WorldTime
    private var queue = TimedQueue<Event>()

    init(_ day: ChainDay, shelves: Shelves, policy: ShelfPolicy) {
        var settings = AgentSettings()
        if policy == .watermarks { settings.watermarks = AllotmentWatermarks() }
        stores = day.stores.map { ConnectedStore($0, settings) }
        mayRequest = policy.asksForRequests
        end = day.end
        self.shelves = shelves
        cluster.pageRows = .max
        for sku in Set(day.stores.flatMap(\.stock.keys)).sorted() {
            cluster.send(.upsertItem(UpsertItem(sku: sku, title: "")))
        }
        for store in stores {
            cluster.send(.upsertLocation(UpsertLocation(id: store.location, name: "Store")))
            for (sku, quantity) in store.day.stock.sorted(by: { $0.key < $1.key }) {
                let line = StockLine(sku: sku, location: store.location, quantity: quantity)
                cluster.send(.receive(Receive(lines: [line])))
            }
        }
    }

    func play() -> Shelves {
        for store in stores {
            scheduleVisit(0, at: store)
            schedule(.silenceCheck, at: store, after: 0)
            handle(.connected(to: cluster.identity), at: store)
        }
        while let (time, event) = queue.next(), time <= end {
            now = time
            cluster.setTime(now)
            let rowCount = cluster.state.journal.count
            take(event)
            guard cluster.state.journal.count > rowCount else { continue }
            noteDecisions(in: cluster.state.journal[rowCount...])
            resumeRecalls()
            for store in stores { sendChanges(to: store) }
        }
        return shelves
    }

    func schedule(_ event: Event, after span: Nanoseconds) {
        queue.schedule(event, at: now.advanced(by: span))
    }

    func schedule(_ event: StoreEvent, at store: ConnectedStore, after span: Nanoseconds) {
        schedule(.atStore(store.day.number, event), after: span)
    }

    func line(_ units: Shelves.Units) -> StockLine {
        let location = stores[units.shelf.store].location
        return StockLine(sku: units.shelf.sku, location: location, quantity: units.quantity)
    }

    private func take(_ event: Event) {
        switch event {
        case .atStore(let number, let event): take(event, at: stores[number])
        case .submit(let order): submit(order)
        case .command(let command): cluster.send(command)
        case .recallTimeout(let id): timeOutRecall(of: id)
        case .deadline(let id):
            guard undecided[id] != nil else { return }
            cluster.send(.decideOrder(DecideOrder(reservation: id, ifOverdue: true)))
        }
    }

    private func take(_ event: StoreEvent, at store: ConnectedStore) {
        switch event {
        case .visit(let index):
            scheduleVisit(index + 1, at: store)
            serve(store.day.visits[index], at: store)
        case .tick: if store.wake == now { handle(.tick, at: store) }
        case .silenceCheck: checkSilence(of: store)
        case _ where !store.day.isLinkUp(at: now): store.feed = nil
        case .toAgent(let input):
            handle(input, at: store)
            pickOrders(at: store)
        case .call(let call):
            let input = AgentInput.answered(call: call.id, answer(call.payload, from: store))
            schedule(.toAgent(input), at: store, after: Self.linkDelay)
        case .follow(let position):
            store.feed = (sent: position, read: position)
            sendChanges(to: store, evenIfNone: true)
        }
    }

    private func scheduleVisit(_ index: Int, at store: ConnectedStore) {
        guard index < store.day.visits.count else { return }
        queue.schedule(.atStore(store.day.number, .visit(index)), at: store.day.visits[index].time)
    }

    private func serve(_ visit: StoreDay.Visit, at store: ConnectedStore) {
        let shelf = Shelves.Name(store: store.day.number, sku: visit.sku)
        switch visit.kind {
        case .lookup: lookUp(shelf)
        case .order(let wanted):
            let offered = lookUp(shelf)
            if let order = shelves.order(shelf, wanted: wanted, offered: offered) { place(order) }
        case .basket(let wanted):
            guard let basket = shelves.basket(shelf, wanted: wanted) else { return }
            sendToTill(.sell(Sell(lines: [line(basket.units)])), for: basket, at: store)
        }
    }
}
