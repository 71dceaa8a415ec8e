import AgentCore
import Ledger
import Node
import NodeInterface

/// A request that waits for stores to return allotments.
struct RecallingRequest {
    var request: Request
    var levels: [LevelView]
    /// Whether the request must succeed, because it asks for units that were shown online while the system was idle.
    ///
    /// Such a request has no timeout.
    let mustSucceed: Bool
}

/// Simulates the node's part in recalls, and checks that the stock shown online can be reserved.
extension AgentWorld {
    func submit(_ command: Command, mustSucceed: Bool = false) throws(Violation) {
        let request = cluster.request(command)
        try attempt(RecallingRequest(request: request, levels: [], mustSucceed: mustSucceed))
    }

    /// Retries the waiting requests whose recalled levels have all changed.
    func resumeRecalls() throws(Violation) {
        let isReady = { [cluster] (waiting: RecallingRequest) in
            waiting.levels.allSatisfy { view in
                cluster.key(view.sku, at: view.location).map(cluster.state.level)?.version
                    != view.level.version
            }
        }
        let ready = recalling.filter(isReady)
        recalling.removeAll(where: isReady)
        for waiting in ready { try attempt(waiting) }
    }

    func timeOutRecall(of id: RequestID) throws(Violation) {
        guard let index = recalling.firstIndex(where: { $0.request.id == id }) else { return }
        var waiting = recalling.remove(at: index)
        statistics.recallTimeouts += 1
        for view in waiting.levels {
            guard let agent = cluster.agent(at: view.location) else { continue }
            cluster.send(
                .disconnectStore(
                    DisconnectStore(
                        location: agent.location,
                        expectedVersion: agent.version,
                        knownThrough: agent.knownThrough
                    )
                )
            )
        }
        waiting.request.skipsRecall = true
        try attempt(waiting)
    }

    private func attempt(_ waiting: RecallingRequest) throws(Violation) {
        guard nodes != nil else {
            return try conclude(waiting, with: cluster.apply(waiting.request))
        }
        cluster.unsent?.append(waiting.request)
        undecided[waiting.request.id] = waiting
    }

    /// Acts on the ledger's answer, which either decides a request or asks for a recall.
    func conclude(_ waiting: RecallingRequest, with answer: Answer) throws(Violation) {
        defer { feedAll() }
        let isFirst = waiting.levels.isEmpty
        guard answer.levelsToRecall.isEmpty else {
            var waiting = waiting
            waiting.levels = answer.levelsToRecall
            recalling.append(waiting)
            for view in waiting.levels {
                statistics.recalls += 1
                note("RECALL of \(view.sku) at \(view.location) for \(waiting.request.id)")
                let all = ItemLine(sku: view.sku, quantity: LedgerLimits.quantityMax)
                cluster.send(
                    .recallAllotment(RecallAllotment(location: view.location, lines: [all]))
                )
            }
            // An earlier timeout has no effect if it passed while the nodes had the request.
            guard isFirst || nodes != nil, !waiting.mustSucceed else { return }
            let timeout = Span.milliseconds(Int(NodeLimits().recallMilliseconds))
            return schedule(.recallTimeout(waiting.request.id), after: timeout)
        }
        if answer.outcome.isRefusal {
            guard waiting.mustSucceed else { return }
            throw Violation(.shelf, "shown online, but refused: \(answer.outcome)")
        }
        if !isFirst { statistics.doneAfterRecall += 1 }
        if case .reservation(let hold) = answer.outcome, hold.state == .held, !waiting.mustSucceed {
            try checkOut(hold.id)
        }
    }

    /// Checks, once all stores are idle and connected, that online stock equals each shelf and can all be reserved.
    func reserveShelves() throws(Violation) {
        hasReservedShelves = true
        var lines: [StockLine] = []
        for agent in agents where !agent.isGone && !agent.isDuplicated {
            guard let head = agent.core?.head, head.frozen == nil, head.epoch > 0,
                head.mirror?.position ?? Position(0) >= cluster.lastPosition(at: agent.location)
            else { continue }
            for sku in skus {
                let shown = try checkShelf(sku, of: agent)
                if shown > 0 {
                    lines.append(StockLine(sku: sku, location: agent.location, quantity: shown))
                }
            }
        }
        for line in lines {
            lastOrder += 1
            let name = "order-\(lastOrder)"
            let hold = Reserve(
                reservation: ReservationID(unchecked: name),
                owner: Owner(kind: .customer, reference: Reference(unchecked: name)),
                lines: [line],
                ttl: LedgerLimits.ttlMax,
                online: true
            )
            try submit(.reserve(hold), mustSucceed: true)
        }
    }

    /// Compares the availability that a node would show with the store's own stock, and returns the units shown.
    private func checkShelf(_ sku: SKU, of agent: SimulatedAgent) throws(Violation) -> Quantity {
        var state = cluster.state
        guard let stock = agent.core?.stock(sku), let key = cluster.key(sku, at: agent.location),
            let location = state.location(key.location),
            location.state == .active, location.sellsOnline, stock.item.state == .active,
            let (known, allotment) = state.agentAllotment(key)
        else { return 0 }
        let level = LocatedLevel(
            place: LocationInfo(location, agent: known),
            level: state.level(key),
            allotment: allotment.open
        )
        let shown = Availability(ItemView(item: stock.item, levels: [level]), at: agent.location)
        // A lost database may have sold the frozen units, so they don't count as being on the shelf.
        let shelf = max(0, stock.onHand - stock.unavailable - stock.reserved - allotment.frozen)
        let online = max(0, shelf - level.level.safetyStock)
        let cap = stock.item.measure.steps(wholeUnits: Availability.shownMax)
        guard shown.isConnected, shown.available == min(online, cap), allotment.open <= shelf
        else {
            throw Violation(
                .shelf,
                "\(agent.location) has \(shelf) \(sku) on the shelf and \(allotment.open) allotted; online: \(shown)"
            )
        }
        return shown.available
    }
}
