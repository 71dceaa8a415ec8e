import AgentCore
import Doubles
import Ledger
import Node
import NodeInterface

/// Simulates the node's work around the rules: lookups, recalls, heartbeats, and marking a silent store as offline.
extension ConnectedStore {
    private var limits: NodeLimits { NodeLimits() }

    /// Records whether the stock shown to a customer is accurate, and returns the units that they may order.
    @discardableResult
    func lookUp(_ sku: SKU) -> Quantity {
        var state = cluster.state
        guard let key = cluster.key(sku, at: Self.location), let item = state.item(key.item),
            let location = state.location(key.location),
            let (agent, allotment) = state.agentAllotment(key)
        else { preconditionFailure("the store and its items exist before it opens") }
        let level = state.level(key)
        guard cluster.usesStoreLinks else {
            let shown = min(max(level.availableOnline, 0), Availability.shownMax)
            shelves.judgeLookup(of: sku, shown: shown)
            return shown
        }
        let located = LocatedLevel(
            place: LocationInfo(location, agent: agent),
            level: level,
            allotment: allotment.open
        )
        let shown = Availability(ItemView(item: item, levels: [located]), at: Self.location)
        shelves.judgeLookup(of: sku, shown: shown.available, isMarkedOffline: !shown.isConnected)
        return shown.isConnected ? shown.available : shown.guaranteed
    }

    func place(_ order: Shelves.Order) {
        lastOrder += 1
        let name = "order-\(lastOrder)"
        let id = ReservationID(unchecked: name)
        let hold = Reserve(
            reservation: id,
            owner: Owner(kind: .customer, reference: Reference(unchecked: name)),
            lines: [Self.line(order.sku, order.quantity)],
            ttl: LedgerLimits.ttlMax,
            online: true
        )
        let online = OnlineOrder(id: id, order: order, request: cluster.request(.reserve(hold)))
        schedule(.reserve(online), after: Self.commitDelay)
    }

    func reserve(_ order: OnlineOrder) {
        var order = order
        order.request.skipsRecall = order.recallExpiry.map { $0 <= now } ?? false
        let answer = cluster.apply(order.request)
        if let level = answer.levelsToRecall.first {
            let timeout = Span.milliseconds(Int(limits.recallMilliseconds))
            if order.recallExpiry == nil {
                order.recallExpiry = now.advanced(by: timeout)
                schedule(.recallTimeout(order.request.id), after: timeout)
            }
            order.recalled = level
            recalling.append(order)
            let all = ItemLine(sku: level.sku, quantity: LedgerLimits.quantityMax)
            let recall = RecallAllotment(location: Self.location, lines: [all])
            schedule(.command(.recallAllotment(recall)), after: Self.commitDelay)
        } else if answer.outcome.isRefusal {
            shelves.refuse(order.order)
        } else {
            cluster.send(.confirm(Confirm(reservation: order.id, order: nil)))
            shelves.accept(order.order)
            confirmed.append((order, cluster.state.header.position))
        }
    }

    /// Resubmits the waiting orders whose levels have changed.
    func resumeRecalls() {
        for index in recalling.indices.reversed() {
            let order = recalling[index]
            let level = cluster.key(order.order.sku, at: Self.location).map(cluster.state.level)
            guard level?.version != order.recalled?.level.version else { continue }
            recalling.remove(at: index)
            schedule(.reserve(order), after: Self.commitDelay)
        }
    }

    func timeOutRecall(of id: RequestID) {
        guard let index = recalling.firstIndex(where: { $0.request.id == id }) else { return }
        disconnect()
        schedule(.reserve(recalling.remove(at: index)), after: Self.commitDelay)
    }

    /// Answers an agent's call, and like a node answers an idle agent's heartbeat without a log entry.
    func answer(_ payload: ClusterCall.Payload) -> ClusterAnswer {
        guard case .submit(let submission) = payload else {
            return cluster.answer(payload, to: Self.location)
        }
        lastHeartbeat = now
        let time = SimulatedCluster.logTime(at: now)
        guard submission.facts.isEmpty, let agent = cluster.agent(at: Self.location),
            agent.link.isConnected || !cluster.usesStoreLinks,
            time < agent.lastSeen.advanced(by: Milliseconds(limits.contactMilliseconds))
        else { return cluster.answer(payload, to: Self.location) }
        let request = Request(
            id: submission.request,
            actor: Actor(unchecked: Self.location.text),
            command: .submitFacts(submission.command(by: EntryFactCodec()))
        )
        var state = cluster.state
        var answer = LedgerRules.validate(request, on: &state)
        answer.validated = false
        answer.logTime = time
        return .applied(answer, credit: nil)
    }

    func checkSilence() {
        let timeout = Span.milliseconds(Int(limits.storeSilenceMilliseconds))
        let due = lastHeartbeat.advanced(by: timeout)
        if due <= now { disconnect() }
        // A node checks once a second, but the simulation skips the checks that can't find anything.
        let wait = due > now ? due.nanoseconds - now.nanoseconds : 0
        schedule(.silenceCheck, after: wait + Span.seconds(1))
    }

    private func disconnect() {
        guard let agent = cluster.agent(at: Self.location), agent.link.isConnected else { return }
        let command = DisconnectStore(
            location: Self.location,
            expectedVersion: agent.version,
            knownThrough: agent.knownThrough
        )
        schedule(.command(.disconnectStore(command)), after: Self.commitDelay)
    }
}
