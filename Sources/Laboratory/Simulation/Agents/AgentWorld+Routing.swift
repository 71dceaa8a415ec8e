import AgentCore
import Ledger
import LedgerModel

/// Lets customers and head office move and cancel orders, while tills hand them over or can't find their goods.
extension AgentWorld {
    /// Changes a recent order, whose customer often comes to the store at about the same time.
    func changeOrder() throws(Violation) {
        let open = orders.suffix(12).compactMap(cluster.state.reservation).filter(\.isOpen)
        guard !open.isEmpty else { return }
        let order = chance.pick(open)
        let line = chance.pick(order.lines.filter { $0.outstanding > 0 })
        let part = StockLine(sku: line.sku, location: line.location, quantity: 1)
        if chance.once(in: 2) {
            schedule(
                .collect(order.id, at: line.location),
                after: chance.span(in: 0...(3 * plan.delayMax))
            )
        }
        guard plan.corrects, chance.once(in: 4) else {
            return try submit(change(of: order.id, part))
        }
        overruled.insert(order.id)
        try submit(overruling(order.id, part))
    }

    /// Returns a change that waits for the order's stores.
    private func change(of id: ReservationID, _ part: StockLine) -> Command {
        var move = MoveOrder(reservation: id, destination: Self.store(chance.below(plan.stores)))
        switch chance.below(8) {
        case 0, 1: return .release(Release(reservation: id, reason: .cart))
        case 2: return .release(Release(reservation: id, lines: [part], waitsForStore: true))
        case 3: move.lines = [part]
        case 4: move.bringsGoods = true
        case 5: move.byCustomer = true
        default: break
        }
        return .moveOrder(move)
    }

    /// Returns a change that may take units away from a till that is handing them over.
    private func overruling(_ id: ReservationID, _ part: StockLine) -> Command {
        let destination = Self.store(chance.below(plan.stores))
        return chance.pick([
            .moveOrder(MoveOrder(reservation: id, destination: destination, force: true)),
            .release(Release(reservation: id, force: true)),
            .release(Release(reservation: id)),
            .decideOrder(DecideOrder(reservation: id)),
            .reportMissing(ReportMissing(reservation: id, lines: [part])),
        ])
    }

    /// Decides the requests whose deadline has passed, as the leader's sweeper does.
    func decideOverdueRequests() {
        let time = cluster.state.header.logTime
        for id in orders
        where cluster.state.reservation(id)?.wait?.decideBy.map({ $0 <= time }) == true {
            cluster.send(.decideOrder(DecideOrder(reservation: id, ifOverdue: true)))
        }
    }

    // MARK: - Tills

    func collect(_ order: ReservationID, at store: LocationID) throws(Violation) {
        guard !isHealing, let agent = agents.last(where: { $0.location == store && $0.core != nil })
        else { return }
        lastRequest += 1
        try submit(tillRequest(.fulfill(Fulfill(reservation: order))), at: agent)
    }

    /// Sometimes returns a hand-over or a report about an order that the till shows, or the count that follows a report.
    func orderRequest(at agent: SimulatedAgent) -> TillRequest? {
        guard chance.once(in: 3) else { return nil }
        let shown = (agent.core?.pickUps(limit: 1_000) ?? []).filter { order in
            order.state == .confirmed
                && order.lines.contains { $0.location == agent.location && $0.open > 0 }
        }
        guard !shown.isEmpty, !chance.once(in: 4) else { return recount(at: agent) }
        // Goods that one store lacked are often lacking at the next, so that deliveries use up their moves.
        let moved = shown.last { $0.routing?.automaticMoves ?? 0 > 0 }
        let order = moved ?? chance.pick(shown)
        let lines = order.lines.filter { $0.location == agent.location && $0.open > 0 }.map {
            StockLine(
                sku: $0.sku,
                location: $0.location,
                quantity: chance.pick([1, $0.open, $0.open, $0.open, $0.open + 1])
            )
        }
        guard chance.once(in: 4) == (moved == nil) else {
            return tillRequest(
                .fulfill(
                    Fulfill(reservation: order.id, lines: lines, releasesRest: chance.once(in: 5))
                )
            )
        }
        return tillRequest(.reportMissing(ReportMissing(reservation: order.id, lines: [lines[0]])))
    }

    /// Returns a count that finds all units of an item of which some are unavailable.
    private func recount(at agent: SimulatedAgent) -> TillRequest? {
        let stocks = (0..<plan.items).compactMap { agent.core?.stock(SimulatedCluster.sku($0)) }
            .filter { $0.unavailable > 0 && $0.onHand >= 0 }
        guard !stocks.isEmpty else { return nil }
        let stock = chance.pick(stocks)
        let line = CountLine(
            sku: stock.item.firstSKU,
            location: agent.location,
            counted: stock.onHand,
            book: stock.onHand
        )
        return tillRequest(.count(Count(lines: [line])))
    }

    private func tillRequest(_ command: Command) -> TillRequest {
        TillRequest(id: RequestID(unchecked: "till-\(lastRequest)"), command: command)
    }

    // MARK: - Checks

    func checkOrders() throws(Violation) {
        let hasSoundAgents =
            statistics.reprovisions == 0
            && plan.faults.allSatisfy { $0.keepsAgents || statistics.count(of: $0) == 0 }
        let premises = OrderTracker.Premises(
            hasSoundAgents: hasSoundAgents,
            keepsPromises: keepsPromises,
            // The generator overrules stores too, and keeps no list.
            overruled: generator == nil ? overruled : nil
        )
        try orderTracker.follow(cluster, given: premises)
    }

    /// An order that waits for a store whose agent is running and holds it.
    var unansweredOrder: Reservation? {
        let stores = agents.filter {
            !$0.isGone && $0.core?.head.frozen == nil && $0.head?.epoch ?? 0 > 0
        }
        .map(\.location)
        return orderTracker.waiting.compactMap(cluster.state.reservation).first {
            $0.wait?.stores.contains(where: stores.contains) == true
        }
    }

    func judgeRouting() throws(Violation) {
        try checkOrders()
        statistics.automaticMoves = orderTracker.automaticMoves.values.reduce(0, +)
        statistics.exhaustedMoves = orderTracker.exhaustedMoves
        statistics.lateHandOvers = orderTracker.lateHandOvers
    }
}
