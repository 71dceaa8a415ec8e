import AgentCore
import Doubles
import Ledger
import Node
import NodeInterface

/// Simulates the node's work around the rules: lookups, recalls, heartbeats, feeds, and marking a store as offline.
extension ConnectedChain {
    private static let limits = NodeLimits()

    /// Records whether the stock shown to a customer is accurate, and returns the units that they may order.
    @discardableResult
    func lookUp(_ shelf: Shelves.Name) -> Quantity {
        var state = cluster.state
        let id = stores[shelf.store].location
        guard let key = cluster.key(shelf.sku, at: id), let item = state.item(key.item),
            let location = state.location(key.location),
            let (agent, allotment) = state.agentAllotment(key)
        else { preconditionFailure("the store and its items exist before it opens") }
        let located = LocatedLevel(
            place: LocationInfo(location, agent: agent),
            level: state.level(key),
            allotment: allotment.open
        )
        let shown = Availability(ItemView(item: item, levels: [located]), at: id)
        shelves.judgeLookup(of: shelf, shown: shown.available, isMarkedOffline: !shown.isConnected)
        return shown.isConnected || mayRequest ? shown.available : shown.guaranteed
    }

    /// Commits a step of an order, and starts the recalls that a provisional answer asks for.
    func submit(_ order: OnlineOrder) {
        var order = order
        order.request.skipsRecall = order.recallExpiry.map { $0 <= now } ?? false
        let answer = cluster.apply(order.request)
        guard !answer.levelsToRecall.isEmpty else {
            return proceed(with: order, after: answer.outcome)
        }
        let timeout = Span.milliseconds(Int(Self.limits.recallMilliseconds))
        if order.recallExpiry == nil {
            order.recallExpiry = now.advanced(by: timeout)
            schedule(.recallTimeout(order.request.id), after: timeout)
        }
        order.recalled = answer.levelsToRecall
        recalling.append(order)
        for level in answer.levelsToRecall {
            let all = ItemLine(sku: level.sku, quantity: LedgerLimits.quantityMax)
            let recall = RecallAllotment(location: level.location, lines: [all])
            schedule(.command(.recallAllotment(recall)), after: Self.commitDelay)
        }
    }

    /// Resubmits the waiting orders whose recalled levels have all changed.
    func resumeRecalls() {
        for index in recalling.indices {
            recalling[index].recalled.removeAll { view in
                let level = cluster.key(view.sku, at: view.location).map(cluster.state.level)
                return level?.version != view.level.version
            }
        }
        for order in recalling where order.recalled.isEmpty {
            schedule(.submit(order), after: Self.commitDelay)
        }
        recalling.removeAll { $0.recalled.isEmpty }
    }

    func timeOutRecall(of id: RequestID) {
        guard let index = recalling.firstIndex(where: { $0.request.id == id }) else { return }
        let order = recalling.remove(at: index)
        for level in order.recalled { disconnect(level.location) }
        schedule(.submit(order), after: Self.commitDelay)
    }

    /// Answers an agent's call, and like a node answers an idle agent's heartbeat without a log entry.
    func answer(_ payload: ClusterCall.Payload, from store: ConnectedStore) -> ClusterAnswer {
        guard case .submit(let submission) = payload else {
            return cluster.answer(payload, to: store.location)
        }
        store.lastHeartbeat = now
        let time = SimulatedCluster.logTime(at: now)
        guard submission.facts.isEmpty, submission.reviewedOrders.isEmpty,
            let agent = cluster.agent(at: store.location), agent.link.isConnected,
            time < agent.lastSeen.advanced(by: Milliseconds(Self.limits.contactMilliseconds))
        else { return cluster.answer(payload, to: store.location) }
        let request = Request(
            id: submission.request,
            actor: Actor(unchecked: store.location.text),
            command: .submitFacts(submission.command(by: EntryFactCodec()))
        )
        var state = cluster.state
        var answer = LedgerRules.validate(request, on: &state)
        answer.validated = false
        answer.logTime = time
        return .applied(answer, credit: nil)
    }

    /// Sends a store the new rows of its feed; a new feed starts with a message even if it has no rows.
    func sendChanges(to store: ConnectedStore, evenIfNone: Bool = false) {
        guard let (sent, read) = store.feed else { return }
        let (rows, through) = cluster.rows(after: read, at: store.location, entries: .max)
        store.feed?.read = through
        guard evenIfNone || !rows.isEmpty else { return }
        store.feed?.sent = through
        let changes = AgentInput.changes(rows, after: sent, through: through)
        schedule(.toAgent(changes), at: store, after: Self.linkDelay)
    }

    func checkSilence(of store: ConnectedStore) {
        let timeout = Span.milliseconds(Int(Self.limits.storeSilenceMilliseconds))
        let due = store.lastHeartbeat.advanced(by: timeout)
        if due <= now { disconnect(store.location) }
        // A node checks once a second, but the simulation skips the checks that can't find anything.
        let wait = due > now ? due.nanoseconds - now.nanoseconds : 0
        schedule(.silenceCheck, at: store, after: wait + Span.seconds(1))
    }

    private func disconnect(_ location: LocationID) {
        guard let agent = cluster.agent(at: location), agent.link.isConnected else { return }
        let command = DisconnectStore(
            location: location,
            expectedVersion: agent.version,
            knownThrough: agent.knownThrough
        )
        schedule(.command(.disconnectStore(command)), after: Self.commitDelay)
    }
}
