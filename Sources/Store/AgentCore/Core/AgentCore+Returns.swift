import Ledger

/// Returns and exchanges, which the ledger decides while the agent is connected.
///
/// The agent stores the return, sends its earlier facts, finds the sale, and sends the return as a command. Without a
/// decision in time, the return becomes a fact, and its receipt says that it is unchecked. If a command may have
/// reached the ledger, that fact has the command's return id, so the ledger books only one of them.
extension AgentCore {
    /// Starts a return, or an exchange whose sale has been planned.
    mutating func openReturn(_ plan: FactPlan, for sale: WaitingSale) throws(Rows.Failure) {
        guard let open = try prepareReturn(plan, for: sale) else { return }
        guard !link.isCutOff else { return try finish(open, .offline) }
        store(open)
        returns.all.append(open)
    }

    private mutating func store(_ open: OpenReturn) {
        let stored = StoredReturn(
            request: open.request,
            digest: open.digest,
            returnID: open.returnID,
            goods: codec.encode(open.fact, occurredAt: clock.wall),
            hasReceipt: open.refund != nil,
            sale: open.sale.map { codec.encode($0, occurredAt: clock.wall) }
        )
        staged.set(.openReturn(stored), AgentKey(.openReturn, open.request.text))
    }

    /// Checks everything that could keep the facts from being recorded later, and takes the receipt number.
    ///
    /// Returns nil if it has answered the till instead.
    private mutating func prepareReturn(
        _ plan: FactPlan,
        for sale: WaitingSale
    ) throws(Rows.Failure) -> OpenReturn? {
        guard let goods = plan.returned else { preconditionFailure("the plan must have a return") }
        let request = sale.request
        let refund = request.exchanged?.refund ?? request.payment
        let own = try ownBasket(goods.origin)
        var open = OpenReturn(
            request: request.id,
            digest: sale.digest,
            returnID: Reference(unchecked: mintRequest().text),
            goods: goods,
            refund: try numbered(refund),
            callers: sale.tickets.map { TillCall(ticket: $0, request: request) },
            deadline: clock.steady + settings.returnWait,
            afterSequence: head.sequence,
            basket: own?.basket
        )
        if let number = own?.orderNumber, request.returnedGoods?.origin.id == number {
            open.orderNumber = number
        }
        if case .sell(var sell) = plan.command {
            // A generated sale id contains the next fact's sequence, which another sale may take first.
            if case .sell(let requested) = request.command, requested.sale == nil {
                sell.sale = SaleID(unchecked: open.returnID.text)
            }
            let payment = try numbered(request.payment)
            var sold = plan
            sold.command = .sell(sell)
            sold.lines = plan.lines.map { FactPlan.Line(sku: $0.sku, quantity: $0.quantity) }
            open.sale = fact(of: sold, paid: payment)
        }
        for var fact in [open.fact, open.sale].compactMap({ $0 }) {
            // The recorded fact may also have allotted units, a return id and a longer sale id.
            fact.rights = FactEffect(fact).lines.map { -$0.onHand }
            let size = codec.encode(fact, occurredAt: clock.wall).bytes.count + 2 * Self.idBytesMax
            guard let fault = fact.fault(at: head.location, size: size) else { continue }
            try refuse(sale, .malformed(fault))
            return nil
        }
        guard isAvailable(for: sale) else { return nil }
        if returns.all.count >= settings.waitingMax {
            answer(sale.tickets, .unavailable(.tooManyWaiting))
            return nil
        }
        if let day = refund?.receipt { try takeReceiptNumber(of: day.text) }
        return open
    }

    private static var idBytesMax: Int { 64 }

    /// Restores the returns that were open when the agent stopped.
    mutating func loadReturns() throws(Rows.Failure) {
        returns = OpenReturns()
        for entry in try staged.records(.openReturn, after: nil, limit: .max) {
            guard case .openReturn(let stored) = entry.record,
                let fact = codec.decode(stored.goods, at: head.location),
                case .returnGoods(var goods) = fact.command
            else { continue }
            if !stored.hasReceipt { goods.refund = fact.payment }
            returns.all.append(
                OpenReturn(
                    request: stored.request,
                    digest: stored.digest,
                    returnID: stored.returnID,
                    goods: goods,
                    refund: stored.hasReceipt ? fact.payment : nil,
                    sale: stored.sale.flatMap { codec.decode($0, at: head.location) },
                    deadline: clock.steady + settings.returnWait,
                    afterSequence: head.sequence,
                    unanswered: 1
                )
            )
        }
    }

    // MARK: Calls

    /// Sends the next call of each open return whose earlier facts the ledger has.
    mutating func pumpReturns() {
        for (index, open) in returns.all.enumerated() {
            guard open.afterSequence <= head.acknowledged,
                !link.has({ $0 == .returnGoods(open.request) })
            else { continue }
            switch open.stage {
            case .finding:
                call(.returnGoods(open.request), .find(open.orderNumber ?? open.goods.origin.id))
            case .deciding(let lines):
                var goods = open.goods
                goods.lines = lines
                goods.returnID = goods.returnID ?? open.returnID
                goods.refund = open.payment
                // Every attempt has one request id, so a delayed one can't be booked after a later one was refused.
                let id = RequestID(unchecked: open.returnID.text)
                returns.all[index].unanswered += 1
                call(.returnGoods(open.request), sending: .returnGoods(goods), id: id)
            case .booked: break
            }
        }
    }

    /// Handles the answer to a return's call.
    mutating func take(_ answer: ClusterAnswer, forReturn request: RequestID) throws(Rows.Failure) {
        guard let index = returns.index(of: request) else { return }
        switch answer {
        case .found(let document?): try identify(index, as: document)
        case .found(nil): try finish(returns.all.remove(at: index), .notFound)
        case .ambiguous(let violation):
            try drop(returns.all.remove(at: index), .refused(.malformed(violation)))
        case .applied(let answer, credit: _):
            note(logTime: answer.logTime)
            returns.all[index].unanswered -= 1
            try decide(index, by: answer)
        case .declined:
            if returns.all[index].stage != .finding { returns.all[index].unanswered -= 1 }
            try finish(returns.all.remove(at: index), .offline)
        case .failed, .page, .items: try finish(returns.all.remove(at: index), .offline)
        }
    }

    private mutating func identify(_ index: Int, as document: Document) throws(Rows.Failure) {
        let goods = returns.all[index].goods
        // Only an unknown sale id may stand for a number. Sales and orders can have the same ids.
        let isExact =
            if case .sale(let id) = goods.origin { try staged.fact(selling: id) != nil } else {
                true
            }
        guard let found = FoundBasket(document), !isExact || found.origin == goods.origin else {
            returns.all[index].stage = .deciding(goods.lines)
            return
        }
        returns.all[index].goods.origin = found.origin
        returns.all[index].basket = found.basket
        returns.all[index].stage = .deciding(found.basket.matching(goods.lines))
        // The ledger recognizes a repeated return only under its sale or order, so a restart must not lose that id.
        if found.origin != goods.origin { store(returns.all[index]) }
    }

    private mutating func decide(_ index: Int, by answer: Answer) throws(Rows.Failure) {
        let open = returns.all[index]
        guard case .refused(let refusal) = answer.outcome else {
            returns.all[index].stage = .booked(at: answer.position)
            return
        }
        switch refusal {
        case .returnExists where open.goods.returnID == nil || open.unanswered > 0:
            // An earlier command booked it. No later row may concern this store, so the mirror need not advance.
            returns.all[index].stage = .booked(at: Position(0))
        case .returnExists, .exceedsSoldQuantity, .exceedsPayment, .quantityOverflow:
            try drop(returns.all.remove(at: index), .refused(refusal))
        case .saleNotFound, .reservationNotFound:
            try finish(returns.all.remove(at: index), .notFound)
        // The goods are back in the store whatever else the ledger objects to, and a fact can't be refused.
        default: try finish(returns.all.remove(at: index), .offline)
        }
    }

    // MARK: Ending

    /// Ends the returns that are decided or overdue, or all of them, and admits the requests that waited for them.
    ///
    /// A booked return waits for the mirror, so that the till's next request sees the returned units.
    mutating func endReturns(all: Bool = false) throws(Rows.Failure) {
        guard fullDisk == nil else { return }
        let mirror = head.mirror?.position ?? Position(0)
        let isOver = { [now = clock.steady] (open: OpenReturn) in
            if case .booked(at: let position) = open.stage, position <= mirror { return true }
            return all || open.deadline <= now
        }
        while let index = returns.all.firstIndex(where: isOver) {
            let open = returns.all.remove(at: index)
            if case .booked = open.stage {
                try finish(open, .checked)
            } else if let frozen = head.frozen, open.unanswered == 0 {
                try drop(open, .unavailable(.frozen(frozen)))
            } else {
                try finish(open, .offline)
            }
        }
        while let call = returns.dequeue() { try take(call.request, call.ticket, mayQueue: false) }
    }

    /// Ends a return that was not booked.
    private mutating func drop(_ open: OpenReturn, _ result: TillAnswer) throws(Rows.Failure) {
        staged.set(nil, AgentKey(.openReturn, open.request.text))
        for sku in open.items { review.add(sku) }
        if let number = open.refund?.receipt { try giveBack(receiptNumber: number) }
        if case .refused = result {
            counts.refused += 1
            try remember(AnsweredTill(request: open.request, digest: open.digest, answer: result))
        }
        answer(open.callers.map(\.ticket), result)
    }
}

extension TillRequest {
    /// The goods of a return or an exchange, with their origin as the till named it.
    fileprivate var returnedGoods: ReturnGoods? {
        if case .returnGoods(let goods) = command { goods } else { exchanged?.goods }
    }
}
