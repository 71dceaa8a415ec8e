import AgentCore
import Doubles
import Ledger

/// A store's agent, and what its till, its staff and its link are waiting for.
final class ConnectedStore {
    /// Units of a confirmed order, which staff pick once the agent's mirror has reached `position`.
    struct Pick {
        let order: ReservationID
        let units: Shelves.Units
        let position: Position
    }

    let day: StoreDay
    let location: LocationID
    var agent: SimulatedAgent.Core
    var wake: WorldTime?
    var lastHeartbeat = WorldTime.zero
    /// The positions up to which the node has sent and read the store's feed, or nil if the agent isn't following it.
    var feed: (sent: Position, read: Position)?
    var picks: [Pick] = []
    var lastTicket: UInt64 = 0
    var atTill: [UInt64: Shelves.Basket] = [:]

    init(_ day: StoreDay, _ settings: AgentSettings) {
        self.day = day
        location = LocationID(unchecked: "store-\(day.number)")
        let instance = Reference(unchecked: "db-\(day.number)")
        agent = SimulatedAgent.Core(
            rows: InMemoryAgentRows(location: location, instance: instance),
            codec: EntryFactCodec(),
            settings: settings,
            seed: day.seed,
            clock: AgentClock(wall: SimulatedCluster.logTime(at: .zero), steady: Milliseconds(0))
        )
    }
}

/// Drives the agents, and plays the tills and the staff.
extension ConnectedChain {
    func handle(_ input: AgentInput, at store: ConnectedStore) {
        let clock = AgentClock(
            wall: SimulatedCluster.logTime(at: now),
            steady: Milliseconds(now.nanoseconds / 1_000_000)
        )
        var effects: [AgentEffect] = []
        store.agent.handle([input], at: clock, into: &effects)
        for effect in effects {
            switch effect {
            case .answer(let ticket, let answer):
                finish(store.atTill.removeValue(forKey: ticket), answer)
            case .call(let call):
                schedule(.call(call), at: store, after: Self.linkDelay + Self.commitDelay)
            case .follow(let position):
                schedule(.follow(after: position), at: store, after: Self.linkDelay)
            case .redial: store.feed = nil
            case .wake(let time):
                let due = WorldTime(nanoseconds: time.rawValue * 1_000_000)
                let next = max(due, now.advanced(by: Span.milliseconds(1)))
                guard next != store.wake else { continue }
                store.wake = next
                schedule(.tick, at: store, after: next.nanoseconds - now.nanoseconds)
            }
        }
    }

    /// Lets staff pick each order as soon as the agent's mirror has it.
    func pickOrders(at store: ConnectedStore) {
        while let pick = store.picks.first,
            pick.position <= store.agent.head.mirror?.position ?? Position(0)
        {
            store.picks.removeFirst()
            let lines = [line(pick.units)]
            if shelves.pick(pick.units) {
                let fulfill = Fulfill(reservation: pick.order, lines: lines)
                sendToTill(.fulfill(fulfill), for: nil, at: store)
            } else {
                let release = Release(reservation: pick.order, lines: lines, reason: nil)
                schedule(.command(.release(release)), after: Self.linkDelay + Self.commitDelay)
            }
        }
    }

    func sendToTill(_ command: Command, for basket: Shelves.Basket?, at store: ConnectedStore) {
        store.lastTicket += 1
        store.atTill[store.lastTicket] = basket
        let id = RequestID(unchecked: "till-\(store.lastTicket)")
        handle(.till(ticket: store.lastTicket, TillRequest(id: id, command: command)), at: store)
    }

    private func finish(_ basket: Shelves.Basket?, _ answer: TillAnswer) {
        switch (answer, basket) {
        case (.done, let basket?): shelves.finish(basket, isSold: true)
        case (.refused(.insufficientStock), let basket?): shelves.finish(basket, isSold: false)
        case (.done, nil): break
        default: preconditionFailure("a till only refuses a sale for lack of stock: \(answer)")
        }
    }
}
