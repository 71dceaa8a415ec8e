import Ledger

/// Records accepted returns: unchecked ones as facts, and checked ones as numbered rows beside the outbox.
extension AgentCore {
    /// Records a return and the sale of an exchange in one commit, and answers the till.
    mutating func finish(_ open: OpenReturn, _ check: ReturnCheck) throws(Rows.Failure) {
        staged.set(nil, AgentKey(.openReturn, open.request.text))
        var goods = open.goods
        if check == .checked || open.unanswered > 0 {
            goods.returnID = goods.returnID ?? open.returnID
        }
        let plan = try returnPlan(goods, open)
        let fact = fact(of: plan, paid: open.payment)
        let encoded = codec.encode(fact, occurredAt: clock.wall)
        try noteReturn(goods, refund: open.payment)
        if check != .checked { try apply(plan, fact) }
        var receipt = try receipt(plan, open.refund)
        receipt.detail = .returned(check)
        if check == .checked { receipt.sequence = 0 }
        if case .booked(at: let position) = open.stage, head.mirror?.position ?? position < position
        {
            for index in receipt.lines.indices {
                receipt.lines[index].onHand += receipt.lines[index].quantity
            }
        }
        let till = open.sale == nil ? open.answered(with: receipt) : nil
        if check == .checked {
            try keep(
                CheckedReturn(
                    fact: encoded,
                    afterSequence: head.sequence,
                    time: head.lastSeenTime,
                    till: till
                )
            )
        } else {
            append(encoded, till)
            if check == .offline, open.stage == .finding, case .sale(let name) = goods.origin,
                try staged.fact(selling: name) == nil
            {
                markUnresolved(goods.origin.id)
            }
        }
        if let sale = open.sale { receipt = try sell(sale, for: receipt, open) }
        answer(open.callers.map(\.ticket), .done(receipt))
    }

    private mutating func returnPlan(
        _ goods: ReturnGoods,
        _ open: OpenReturn
    ) throws(Rows.Failure) -> FactPlan {
        var command = goods
        command.refund = nil
        var plan = FactPlan(command: .returnGoods(command), lines: [])
        let prices = Dictionary((open.basket?.lines ?? []).map { ($0.sku, $0.price) }) {
            $0 ?? $1
        }
        // If a command has booked the return, its units may be promised to somebody else already.
        let joinsAllotment = goods.disposition == .restock && goods.returnID == nil
        for line in goods.lines {
            var planned =
                joinsAllotment
                ? try coming(line.sku, line.quantity)
                : FactPlan.Line(sku: line.sku, quantity: line.quantity)
            planned.price = prices[line.sku] ?? nil
            plan.lines.append(planned)
        }
        return plan
    }

    /// Records the sale of an exchange, which was accepted before its return and so can't be refused now.
    private mutating func sell(
        _ sale: Fact,
        for returned: TillReceipt,
        _ open: OpenReturn
    ) throws(Rows.Failure) -> TillReceipt {
        guard case .sell(let sell) = sale.command else {
            preconditionFailure("an exchange must have a sale")
        }
        var plan = FactPlan(command: sale.command, lines: [], prices: sale.prices, sale: sell.sale)
        plan.totals = sale.totals
        for line in sell.lines {
            // The units were set aside for this sale, so it uses them whatever has become of the stock since.
            let allotment = try staged.record(AgentKey(.allotment, line.sku.text))
            let used = min(line.quantity, openAllotment(in: allotment))
            plan.lines.append(
                FactPlan.Line(sku: line.sku, quantity: line.quantity, allotmentUsed: used)
            )
        }
        let fact = fact(of: plan, paid: sale.payment)
        try apply(plan, fact)
        var receipt = try receipt(plan, sale.payment)
        receipt.detail = .exchange(for: returned)
        append(codec.encode(fact, occurredAt: clock.wall), open.answered(with: receipt))
        return receipt
    }

    // MARK: Checked returns

    private static var lastChecked: AgentKey { AgentKey(.returnIndex, "the last") }
    private static var lastForgotten: AgentKey { AgentKey(.returnIndex, "the last forgotten") }

    mutating func checkedReturn(_ number: Int64) throws(Rows.Failure) -> CheckedReturn? {
        guard number > 0,
            case .checkedReturn(let found)? = try staged.record(.checkedReturn(number))
        else { return nil }
        return found
    }

    /// Stores a checked return, and deletes up to two that are past the retention of receipts.
    private mutating func keep(_ checked: CheckedReturn) throws(Rows.Failure) {
        let last = try number(Self.lastChecked) + 1
        staged.set(.number(last), Self.lastChecked)
        staged.set(.checkedReturn(checked), .checkedReturn(last))
        index(checked, as: last)
        for _ in 1...2 {
            let oldest = try number(Self.lastForgotten) + 1
            guard let old = try checkedReturn(oldest),
                old.time < head.lastSeenTime.earlier(by: settings.receiptRetention)
            else { return }
            staged.set(.number(oldest), Self.lastForgotten)
            staged.set(nil, .checkedReturn(oldest))
            index(old, as: nil)
            if let till = old.till { keepRefusing(till) }
        }
    }

    /// Sets or deletes the rows that find a checked return by its request id and by its receipt number.
    private mutating func index(_ checked: CheckedReturn, as number: Int64?) {
        guard let till = checked.till else { return }
        staged.set(number.map { .number($0) }, AgentKey(.returnIndex, till.request.text))
        guard let receipt = till.receipt?.payment?.receipt else { return }
        staged.set(number.map { .number(-$0) }, AgentKey(.receipt, receipt.text))
    }

    /// Adds a fact for each checked return that a restored ledger may lack, because it ends at the fact `sequence`.
    ///
    /// The facts have their return ids, so the ledger ignores those that it has. Each is added only once: the
    /// outbox resends it after a later restore, and a ledger that lacks the sale or order would book a second copy too.
    mutating func repeatCheckedReturns(after sequence: UInt64) throws(Rows.Failure) {
        var lost: [EncodedFact] = []
        var next = try number(Self.lastChecked)
        while var checked = try checkedReturn(next), checked.afterSequence >= sequence {
            if !checked.isRepeated {
                lost.append(checked.fact)
                checked.isRepeated = true
                staged.set(.checkedReturn(checked), .checkedReturn(next))
            }
            next -= 1
        }
        for encoded in lost.reversed() {
            pending.add(codec.decode(encoded, at: head.location).map { FactEffect($0) })
            append(encoded, nil)
        }
    }
}

extension AgentKey {
    fileprivate static func checkedReturn(_ number: Int64) -> AgentKey {
        AgentKey(.checkedReturn, number: UInt64(number))
    }
}

extension OpenReturn {
    fileprivate func answered(with receipt: TillReceipt) -> AnsweredTill {
        AnsweredTill(request: request, digest: digest, answer: .done(receipt))
    }
}
