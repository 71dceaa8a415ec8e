import AgentCore
import Ledger
import LedgerModel

/// Generates exchanges that race with sales, and checks that no unit is sold to both.
extension AgentWorld {
    /// Lets one till exchange goods for an item while another till sells that item.
    ///
    /// Both often need more than the allotment, so that they wait for the same grant. Some of the returned goods are
    /// damaged, and some have a receipt that nobody knows.
    func raceExchange(at agent: SimulatedAgent) throws(Violation) {
        let sku = SimulatedCluster.sku(chance.below(plan.items))
        let allotted = agent.core?.stock(sku)?.usableAllotment ?? 0
        let quantity = max(1, allotted + chance.pick([0, 1, 1]))
        let line = StockLine(sku: sku, location: agent.location, quantity: quantity)
        var bought = (id: SaleID(unchecked: "unknown-\(lastRequest)"), sku: sku, quantity: quantity)
        if !agent.sales.isEmpty, !chance.once(in: 3) { bought = chance.pick(agent.sales) }
        let goods = ReturnGoods(
            origin: .sale(bought.id),
            lines: [ReturnLine(sku: bought.sku, soldAt: agent.location, quantity: 1)],
            disposition: chance.once(in: 2) ? .restock : .damaged
        )
        let sale = Command.sell(Sell(lines: [line]))
        var exchange = TillRequest(
            id: RequestID(unchecked: "exchange-\(lastRequest)"),
            command: sale,
            prices: [ItemPrice(sku: sku, price: Self.price)]
        )
        exchange.payment = cash(total(of: quantity, sku, at: Self.price))
        exchange.exchanged = ExchangedGoods(
            goods: goods,
            refund: cash(total(of: 1, bought.sku, at: Self.price))
        )
        let rival = TillRequest(id: RequestID(unchecked: "till-\(lastRequest)"), command: sale)
        for request in chance.once(in: 4) ? [rival, exchange] : [exchange, rival] {
            try submit(request, at: agent)
        }
    }

    /// Checks that a store that blocks sales beyond its allotment has sold none.
    func checkOverdraft(
        of receipt: TillReceipt,
        for request: TillRequest,
        at agent: SimulatedAgent
    ) throws(Violation) {
        // A revocation or a restore takes the allotment away from an exchange that can't be refused any more.
        guard plan.settings.policy == .block, !request.isInHand,
            statistics.revocations + statistics.clusterRestores == 0,
            let line = receipt.lines.first(where: { $0.overdrawn > 0 })
        else { return }
        throw Violation(
            .ledger,
            "\(agent.location)#\(agent.index) sold \(line.overdrawn) \(line.sku) beyond its allotment for \(request.id)"
        )
    }
}
