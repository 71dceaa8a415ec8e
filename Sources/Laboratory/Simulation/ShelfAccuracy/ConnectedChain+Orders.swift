import Ledger
import Node

/// Places online orders as the storefront does, and follows each request to its decision.
extension ConnectedChain {
    struct OnlineOrder: Sendable {
        let id: ReservationID
        let order: Shelves.Order
        /// The step that is in flight: the hold, and then its confirmation.
        var request: Request
        /// The levels that are being recalled for the step, as its provisional answer reported them.
        var recalled: [LevelView] = []
        var recallExpiry: WorldTime?
    }

    struct UndecidedRequest {
        let order: Shelves.Order
        let since: WorldTime
        let isPromised: Bool
    }

    func place(_ order: Shelves.Order) {
        lastOrder += 1
        let name = "order-\(lastOrder)"
        let id = ReservationID(unchecked: name)
        let hold = Reserve(
            reservation: id,
            owner: Owner(kind: .customer, reference: Reference(unchecked: name)),
            lines: [line(order.units)],
            ttl: LedgerLimits.ttlMax,
            online: true,
            mayRequest: mayRequest
        )
        send(.reserve(hold), id, order)
    }

    private func send(_ command: Command, _ id: ReservationID, _ order: Shelves.Order) {
        let step = OnlineOrder(id: id, order: order, request: cluster.request(command))
        schedule(.submit(step), after: Self.commitDelay)
    }

    /// Goes on with an order whose step has its final answer.
    func proceed(with online: OnlineOrder, after outcome: Outcome) {
        guard case .reservation(let found) = outcome else {
            if case .confirm = online.request.command {
                cluster.send(.release(Release(reservation: online.id, lines: [], reason: nil)))
            }
            return shelves.refuse(online.order)
        }
        guard found.state != .held else {
            return send(.confirm(Confirm(reservation: online.id)), online.id, online.order)
        }
        shelves.accept(online.order, isPromised: found.isPromised)
        guard let decideBy = found.wait?.decideBy else { return sendToStores(found) }
        undecided[online.id] =
            UndecidedRequest(order: online.order, since: now, isPromised: found.isPromised)
        let left = (decideBy.microseconds - SimulatedCluster.logTime(at: now).microseconds) * 1_000
        let sweep = Span.milliseconds(Int(NodeLimits().sweepMilliseconds))
        schedule(.deadline(online.id), after: left + sweep)
    }

    func noteDecisions(in rows: ArraySlice<JournalRow>) {
        for row in rows {
            guard let order = row.reservation, order.state != .requested,
                let request = undecided.removeValue(forKey: order.id)
            else { continue }
            shelves.decide(
                request.order,
                wasPromised: request.isPromised,
                parts: parts(of: order),
                milliseconds: Int((now.nanoseconds - request.since.nanoseconds) / 1_000_000)
            )
            sendToStores(order)
        }
    }

    private func sendToStores(_ order: Reservation) {
        let position = cluster.state.header.position
        for units in parts(of: order) {
            let pick = ConnectedStore.Pick(order: order.id, units: units, position: position)
            stores[units.shelf.store].picks.append(pick)
        }
    }

    /// Returns the units that each store must pick for an order.
    private func parts(of order: Reservation) -> [Shelves.Units] {
        stores.flatMap { store in
            order.lines.filter { $0.location == store.location && $0.open > 0 }.map { line in
                let shelf = Shelves.Name(store: store.day.number, sku: line.sku)
                return Shelves.Units(shelf: shelf, quantity: line.open)
            }
        }
    }
}
