import AgentCore
import Doubles
import Ledger
import LedgerModel

/// Generates till requests and checks their answers, and generates online orders and head office commands.
extension AgentWorld {
    func comeToTill() throws(Violation) {
        guard requestsLeft > 0, step < 1_500_000 else { return try healFaults() }
        requestsLeft -= 1
        schedule(.till, after: chance.span(about: plan.tillEvery))
        let open = agents.filter { $0.core != nil }
        guard !open.isEmpty else { return }
        let agent = chance.pick(open)
        lastRequest += 1
        if plan.exchanges, chance.once(in: 6) { return try raceExchange(at: agent) }
        let request = withAnyNames(
            generatedRequest(at: agent) ?? newItemRequest(at: agent) ?? orderRequest(at: agent)
                ?? addingPayment(to: request(at: agent))
        )
        try submit(request, at: agent)
        // An impatient till sends its request twice.
        if chance.once(in: 20) { try submit(request, at: agent) }
    }

    func submit(_ request: TillRequest, at agent: SimulatedAgent) throws(Violation) {
        agent.lastTicket += 1
        let ticket = agent.lastTicket
        agent.open[ticket] = request
        try handle([.till(ticket: ticket, request)], agent)
    }

    private func request(at agent: SimulatedAgent) -> TillRequest {
        let id = RequestID(unchecked: "till-\(lastRequest)")
        let sku = SimulatedCluster.sku(chance.below(plan.items))
        let quantity = Quantity(chance.number(in: 1...4))
        let line = StockLine(sku: sku, location: agent.location, quantity: quantity)
        if chance.once(in: 10), let delivery = delivery(at: agent, id: id) { return delivery }
        let command: Command
        switch chance.below(plan.corrects ? 14 : 10) {
        case 0: command = .receive(Receive(lines: [line]))
        case 1 where !agent.sales.isEmpty:
            let sale = chance.pick(agent.sales)
            command = .returnGoods(
                ReturnGoods(
                    origin: .sale(sale.id),
                    lines: [ReturnLine(sku: sale.sku, soldAt: agent.location, quantity: 1)],
                    disposition: chance.once(in: 2) ? .restock : .damaged
                )
            )
        case 2 where !orders.isEmpty:
            let order = chance.pick(orders)
            command = .fulfill(Fulfill(reservation: order, lines: [line]))
        case 3 where plan.weighs:
            // Random pick-ups rarely name an open line, and so would rarely use the tolerance.
            let waiting = orders.lazy.compactMap(cluster.state.reservation).last {
                $0.isOpen && $0.lines[0].location == agent.location
            }
            command =
                waiting.map { order in
                    let weight = StockLine(
                        sku: order.lines[0].sku,
                        location: agent.location,
                        quantity: quantity
                    )
                    return .fulfill(Fulfill(reservation: order.id, lines: [weight]))
                } ?? .sell(Sell(lines: [line]))
        case 10: return countRequest(of: sku, at: agent, id: id)
        case 11:
            command = .markUnavailable(
                MarkUnavailable(lines: [line], reason: Reference(unchecked: "BROKEN"))
            )
        case 12:
            let change = chance.once(in: 2) ? quantity : -quantity
            let found = StockLine(sku: sku, location: agent.location, quantity: change)
            command = .adjust(Adjust(lines: [found], reason: Reference(unchecked: "FOUND")))
        case 13:
            command = .setOffer(
                SetOffer(
                    sku: sku,
                    location: agent.location,
                    price: Money(amount: Int64(chance.below(500)), currency: "EUR"),
                    fields: .price
                )
            )
        default: command = .sell(Sell(lines: [line]))
        }
        return TillRequest(id: id, command: command)
    }

    /// Records the answer that a till received, which must stay true whatever happens to the agent later.
    func receive(_ answer: TillAnswer, _ ticket: UInt64, _ agent: SimulatedAgent) throws(Violation)
    {
        guard let request = agent.open.removeValue(forKey: ticket) else {
            throw Violation(.answers, "a till request was answered twice: \(answer)")
        }
        switch answer {
        case .refused(let refusal):
            statistics.refused += 1
            if refusal.reason == .exceedsPayment { statistics.refundsRefused += 1 }
        case .unavailable: statistics.unanswered += 1
        case .done(let receipt):
            statistics.done += 1
            try checkOverdraft(of: receipt, for: request, at: agent)
            try checkListCount(of: receipt, for: request)
            if case .exchange(for: let returned)? = receipt.detail {
                statistics.exchanges += 1
                try keep(returned, at: agent)
            }
            try keep(receipt, at: agent)
        }
    }

    private func keep(_ receipt: TillReceipt, at agent: SimulatedAgent) throws(Violation) {
        guard receipt.sequence > 0 else { return }
        let acknowledgedFacts = acknowledgedFact(behind: receipt, at: agent)
        if let before = agent.acknowledgedFacts[receipt.sequence],
            before.changes != acknowledgedFacts.changes
        {
            throw Violation(
                .answers,
                "\(agent.location)#\(agent.index) issued two different receipts for fact \(receipt.sequence)"
            )
        }
        if agent.acknowledgedFacts[receipt.sequence] == nil {
            agent.acknowledgedFacts[receipt.sequence] = acknowledgedFacts
        }
        if let sale = receipt.sale, let line = receipt.lines.first {
            agent.sales.append(
                (sale, agent.core?.renames.first(line.sku) ?? line.sku, line.quantity)
            )
        }
    }

    /// Returns the effect of the committed fact behind a receipt.
    private func acknowledgedFact(
        behind receipt: TillReceipt,
        at agent: SimulatedAgent
    ) -> SimulatedAgent.AcknowledgedFact {
        var known = SimulatedAgent.AcknowledgedFact(changes: [:])
        guard let row = agent.rows.fact(receipt.sequence),
            let fact = EntryFactCodec().decode(row.fact, at: agent.location)
        else { return known }
        for (index, line) in fact.command.movedOnHand.enumerated() {
            known.changes[line.sku, default: 0] += line.quantity
            known.decimals[line.sku] = fact.decimals.dropFirst(index).first.map(Int.init)
        }
        for sku in fact.command.movedOnHand.map(\.sku) + fact.command.damagedUnits.map(\.sku)
        where !fact.handlesMeasured {
            known.decimals[sku] = 0
        }
        for line in fact.command.damagedUnits where line.quantity > 0 {
            known.damaged[line.sku] = line.quantity
        }
        if case .returnGoods(let goods) = fact.command { known.returnID = goods.returnID }
        return known
    }

    // MARK: - Online orders and head office

    func orderOnline() throws(Violation) {
        guard !isHealing else { return }
        schedule(.online, after: chance.span(about: plan.onlineEvery))
        if chance.once(in: 3) { try changeOrder() }
        try submit(.reserve(cart()))
    }

    private func cart() -> Reserve {
        let sku = SimulatedCluster.sku(chance.below(plan.items))
        let location = Self.store(chance.below(plan.stores))
        var line = StockLine(
            sku: sku,
            location: location,
            quantity: Quantity(chance.number(in: 1...3))
        )
        let level = cluster.key(sku, at: location).map(cluster.state.level) ?? StockLevel()
        let shelf = level.available + level.allotted
        if shelf <= 0, chance.once(in: 4) {
            deliver(StockLine(sku: sku, location: location, quantity: 8 * line.quantity))
        } else if cluster.agent(at: location)?.link.isConnected == false, chance.once(in: 4) {
            // An order for most of a shelf is the one that an offline store's own sales leave short.
            line.quantity = max(1, shelf - line.quantity)
        }
        lastOrder += 1
        var hold = Reserve(
            reservation: ReservationID(unchecked: "order-\(lastOrder)"),
            owner: Owner(kind: .customer, reference: Reference(unchecked: "online")),
            lines: [line],
            ttl: Milliseconds(UInt64(chance.number(in: 1_000...3_600_000))),
            placement: .split,
            online: true,
            mayRequest: !chance.once(in: 4)
        )
        guard chance.once(in: 3) else { return hold }
        let other = ItemLine(sku: SimulatedCluster.sku(chance.below(plan.items)), quantity: 2)
        hold.unplaced = [other]
        if chance.once(in: 2) {
            (hold.lines, hold.unplaced) = (
                [], [ItemLine(sku: sku, quantity: line.quantity), other]
            )
        }
        return hold
    }

    /// Lets the customer confirm, release or abandon a hold, at random.
    func checkOut(_ id: ReservationID) throws(Violation) {
        if !chance.once(in: 3) {
            try confirm(id)
        } else if chance.once(in: 2) {
            cluster.send(.release(Release(reservation: id, lines: [], reason: nil)))
        }
    }

    func administer() throws(Violation) {
        guard !isHealing else { return }
        schedule(.admin, after: chance.span(about: plan.adminEvery))
        let sku = SimulatedCluster.sku(chance.below(plan.items))
        let location = Self.store(chance.below(plan.stores))
        let line = StockLine(
            sku: sku,
            location: location,
            quantity: Quantity(chance.number(in: 1...20))
        )
        try administerOrders(line)
        // Agents fetch each edited item, which is the query that most often meets a node that lags.
        if nodes != nil { edit(sku) }
        buy(line)
        switch chance.below(plan.corrects ? 10 : 6) {
        case 6:
            let lost = StockLine(sku: sku, location: location, quantity: -line.quantity)
            cluster.send(.adjust(Adjust(lines: [lost], reason: Reference(unchecked: "LOST"))))
        case 7...: countAtHeadOffice(sku, at: location)
        case 0, 1: deliver(line)
        case 2:
            cluster.send(
                .recallAllotment(
                    RecallAllotment(
                        location: location,
                        lines: [ItemLine(sku: sku, quantity: line.quantity)]
                    )
                )
            )
        case 3: edit(sku)
        case 4:
            cluster.send(
                .setOffer(
                    SetOffer(
                        sku: sku,
                        location: location,
                        price: Money(amount: Int64(chance.below(300)), currency: "EUR"),
                        fields: .price
                    )
                )
            )
        default:
            try submit(
                .sell(Sell(lines: [line], sale: SaleID(unchecked: "online-\(lastRequest)")))
            )
        }
        feedAll()
    }

    private func edit(_ sku: SKU) {
        let edit = UpsertItem(sku: sku, title: "Item \(lastRequest)", price: 100, currency: "EUR")
        cluster.send(edit.command)
    }
}

extension Command {
    /// The units that each line of a fact's command reports as damaged.
    fileprivate var damagedUnits: [(sku: SKU, quantity: Quantity)] {
        switch self {
        case .returnGoods(let command) where command.disposition == .damaged: movedOnHand
        case .markUnavailable(let command): command.lines.map { ($0.sku, $0.quantity) }
        case .receiveTransfer(let command): command.lines.map { ($0.sku, $0.rejected) }
        case .receivePurchase(let command): command.lines.map { ($0.sku, $0.rejected) }
        default: []
        }
    }

    /// The change in units on hand that each line of a fact's command makes.
    var movedOnHand: [(sku: SKU, quantity: Quantity)] {
        switch self {
        case .receive(let command): command.lines.map { ($0.sku, $0.quantity) }
        case .adjust(let command): command.lines.map { ($0.sku, $0.quantity) }
        case .sell(let command): command.lines.map { ($0.sku, -$0.quantity) }
        case .fulfill(let command): command.lines.map { ($0.sku, -$0.quantity) }
        case .writeOff(let command): command.lines.map { ($0.sku, -$0.quantity) }
        case .returnGoods(let command): command.lines.map { ($0.sku, $0.quantity) }
        case .count(let command): command.lines.map { ($0.sku, $0.counted - $0.book) }
        case .shipTransfer(let command): command.lines.map { ($0.sku, -$0.quantity) }
        case .receiveTransfer(let command): command.lines.map { ($0.sku, $0.ok + $0.rejected) }
        case .receivePurchase(let command): command.lines.map { ($0.sku, $0.ok + $0.rejected) }
        default: []
        }
    }
}
