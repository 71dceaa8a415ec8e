import Ledger

/// Handles and answers the requests of tills.
extension AgentCore {
    mutating func take(_ request: TillRequest, _ ticket: UInt64) throws(Rows.Failure) {
        let digest = request.digest
        if let known = try remembered(request.id) {
            let isSame = known.digest == digest
            let answer =
                isSame ? known.answer : .refused(.idempotencyKeyReused(request.id))
            effects.append(.answer(ticket: ticket, answer))
            return
        }
        if let index = waiting.firstIndex(where: { $0.request.id == request.id }) {
            guard waiting[index].digest == digest else {
                let refusal = Refusal.idempotencyKeyReused(request.id)
                effects.append(.answer(ticket: ticket, .refused(refusal)))
                return
            }
            waiting[index].tickets.append(ticket)
            return
        }
        if let trouble {
            effects.append(.answer(ticket: ticket, .unavailable(trouble)))
            return
        }
        if case .setOffer(let offer) = request.command {
            return try edit(offer, request, digest, ticket)
        }
        let sale = WaitingSale(
            request: request,
            digest: digest,
            tickets: [ticket],
            deadline: clock.steady + settings.grantWait
        )
        try attempt(sale, link.isCutOff ? .cutOff : .first)
    }

    /// The reason why the agent can't accept requests at the moment, or nil if it can.
    var trouble: AgentUnavailability? {
        if let frozen = head.frozen { return .frozen(frozen) }
        if let fullDisk { return .diskFull(fullDisk.directory) }
        if head.mirror == nil { return .notReady }
        let isFull =
            head.outboxDepth >= settings.outboxRowsMax
            || outbox.bytes >= settings.outboxBytesMax
            || head.sequence >= AgentNames.sequenceMax
        return isFull ? .outboxFull : nil
    }

    /// Returns the stored answer to a request, or nil if the request is new.
    private mutating func remembered(
        _ request: RequestID
    ) throws(Rows.Failure) -> AnsweredTill? {
        if let till = try staged.fact(answering: request)?.till { return till }
        guard case .answer(let till)? = try staged.record(AgentKey(.answer, request.text))
        else { return nil }
        return till
    }

    /// The stage at which a till's request is attempted.
    enum Stage {
        /// The request may still wait for a grant.
        case first
        /// The grant has been answered, so the current allotment decides.
        case granted
        /// No grant can be had, so the offline policy decides.
        case cutOff
    }

    /// Records a till's request as a fact, refuses it, or makes it wait for a grant.
    mutating func attempt(_ sale: WaitingSale, _ stage: Stage) throws(Rows.Failure) {
        let plan: FactPlan
        switch try self.plan(sale.request) {
        case .refuse(let refusal): return try refuse(sale, refusal)
        case .accept(let made): plan = made
        }
        if sale.request.countStep == .part || sale.request.countStep == .discard {
            return try noteCount(sale)
        }
        guard !plan.shortages.isEmpty else { return try recordFact(plan, for: sale) }
        switch stage {
        case .first:
            guard waiting.count < settings.waitingMax else {
                for ticket in sale.tickets {
                    effects.append(.answer(ticket: ticket, .unavailable(.tooManyWaiting)))
                }
                return
            }
            waiting.append(sale)
        case _ where sale.request.isInHand: try recordFact(plan, for: sale)
        case _ where !plan.missing.isEmpty: try refuse(sale, .insufficientStock(plan.missing))
        case .cutOff where settings.policy == .overdraw || !plan.isSale:
            try recordFact(plan, for: sale)
        // The online share limits what tills sell, not what the store ships.
        case .granted where !plan.isSale && storeSettings.onlineShare > 0:
            try recordFact(plan, for: sale)
        case .granted, .cutOff: try refuse(sale, .insufficientStock(plan.shortages))
        }
    }

    /// Refuses a request, and stores the refusal for retries unless the request was malformed.
    mutating func refuse(_ sale: WaitingSale, _ refusal: Refusal) throws(Rows.Failure) {
        counts.refused += 1
        let answer = TillAnswer.refused(refusal)
        for ticket in sale.tickets { effects.append(.answer(ticket: ticket, answer)) }
        if case .malformed = refusal { return }
        try remember(
            AnsweredTill(request: sale.request.id, digest: sale.digest, answer: answer)
        )
    }

    /// Stores an answer that has no fact, and deletes the oldest such answer when there are too many.
    mutating func remember(_ till: AnsweredTill) throws(Rows.Failure) {
        head.lastAnswer += 1
        staged.set(.answer(till), AgentKey(.answer, till.request.text))
        staged.set(
            .name(till.request.text),
            AgentKey(.answerOrder, number: head.lastAnswer)
        )
        guard head.lastAnswer > settings.answersMax else { return }
        let oldest = AgentKey(.answerOrder, number: head.lastAnswer - settings.answersMax)
        guard case .name(let name)? = try staged.record(oldest) else { return }
        staged.set(nil, AgentKey(.answer, name))
        staged.set(nil, oldest)
    }

    /// Decides the sales that have waited too long for a grant as if the agent were offline.
    mutating func endWaits() throws(Rows.Failure) {
        let isOver = { [now = clock.steady] (sale: WaitingSale) in sale.deadline <= now }
        guard waiting.contains(where: isOver) else { return }
        let over = waiting.filter(isOver)
        waiting.removeAll(where: isOver)
        for sale in over { try attempt(sale, .cutOff) }
    }

    /// Decides all waiting sales immediately, as if the agent were offline.
    mutating func endAllWaits() throws(Rows.Failure) {
        let over = waiting
        waiting = []
        for sale in over { try attempt(sale, .cutOff) }
    }

    /// Turns a plan into a fact, and stages its outbox row and its changes for the current commit.
    mutating func recordFact(_ plan: FactPlan, for sale: WaitingSale?) throws(Rows.Failure) {
        let used = plan.lines.map(\.allotmentUsed)
        let fact = Fact(
            command: plan.command,
            rightsEpoch: head.epoch,
            rights: used.allSatisfy { $0 == 0 } || plan.isReturnOfAllotment ? [] : used,
            prices: plan.prices,
            payment: try numbered(sale?.request.payment)
        )
        let encoded = codec.encode(fact, occurredAt: clock.wall)
        if let fault = fact.fault(at: head.location, encoded) {
            if let sale { try refuse(sale, .malformed(fault)) }
            return
        }
        if let sale, let trouble {
            for ticket in sale.tickets {
                effects.append(.answer(ticket: ticket, .unavailable(trouble)))
            }
            return
        }
        if head.outboxDepth == 0 { link.progressAt = clock.steady }
        pending.add(FactEffect(fact))
        for line in plan.lines where line.allotmentUsed != 0 {
            var allotment = try allotment(line.sku)
            allotment.used += line.allotmentUsed
            set(allotment, line.sku)
        }
        for line in plan.lines { review.add(line.sku) }
        if let sale = plan.returnedSale { try noteReturn(plan, of: sale) }
        if let day = sale?.request.payment?.receipt { try takeReceiptNumber(of: day.text) }
        let damage =
            try sale.map { sale throws(Rows.Failure) in try damageFound(by: sale.request) } ?? []
        if let request = sale?.request, request.countStep == .book { dropCounted(request) }
        let receipt = try receipt(plan, fact.payment)
        let till = sale.map { sale in
            AnsweredTill(
                request: sale.request.id,
                digest: sale.digest,
                answer: .done(receipt)
            )
        }
        append(encoded, till)
        count(plan)
        try correctUnavailable(by: damage)
        for ticket in sale?.tickets ?? [] {
            effects.append(.answer(ticket: ticket, .done(receipt)))
        }
    }

    private mutating func append(_ encoded: EncodedFact, _ till: AnsweredTill?) {
        let sequence = head.sequence + 1
        let row = OutboxRow(
            sequence: sequence,
            epoch: head.epoch,
            previous: head.hash,
            hash: codec.link(
                after: head.hash,
                epoch: head.epoch,
                sequence: sequence,
                encoded
            ),
            fact: encoded,
            claimedTime: clock.wall,
            till: till
        )
        head.sequence = sequence
        head.hash = row.hash
        outbox.add(encoded.bytes.count)
        staged.append(row)
    }

    private mutating func receipt(
        _ plan: FactPlan,
        _ payment: Payment?
    ) throws(Rows.Failure) -> TillReceipt {
        var lines: [TillReceipt.Line] = []
        for (index, line) in plan.lines.enumerated() {
            lines.append(
                TillReceipt.Line(
                    sku: line.sku,
                    quantity: line.quantity,
                    price: plan.prices.isEmpty ? nil : plan.prices[index],
                    overdrawn: plan.isSale ? line.quantity - line.allotmentUsed : 0,
                    onHand: try ownOnHand(line.sku)
                )
            )
        }
        return TillReceipt(
            epoch: head.epoch,
            sequence: head.sequence + 1,
            sale: plan.sale,
            time: clock.wall,
            lines: lines,
            payment: payment
        )
    }

    private mutating func count(_ plan: FactPlan) {
        counts.facts += 1
        guard plan.isSale else { return }
        counts.sales += 1
        for line in plan.lines {
            counts.overdrawnUnits += UInt64(line.quantity - line.allotmentUsed)
            demand.note(line.quantity, of: line.sku)
        }
    }

    private mutating func noteReturn(
        _ plan: FactPlan,
        of sale: SaleID
    ) throws(Rows.Failure) {
        for line in plan.lines {
            let key = AgentKey.returned(sale, line.sku)
            let before = try number(key)
            staged.set(.number(before + line.quantity), key)
        }
    }

    mutating func number(_ key: AgentKey) throws(Rows.Failure) -> Int64 {
        guard case .number(let number)? = try staged.record(key) else { return 0 }
        return number
    }
}

extension AgentKey {
    /// Returns the key under which the returned units of one item of a sale are counted.
    static func returned(_ sale: SaleID, _ sku: SKU) -> AgentKey {
        AgentKey(.returned, "\(sale.text) \(sku.text)")
    }
}

extension Fact {
    /// Returns the violation that prevents this fact from being submitted, or nil if it is valid.
    fileprivate func fault(at location: LocationID, _ encoded: EncodedFact) -> FieldViolation? {
        if let fault = violations(at: location).first { return fault }
        guard encoded.bytes.count > LedgerLimits.factBytesMax else { return nil }
        return FieldViolation(
            field: "lines",
            description: "must fit into \(LedgerLimits.factBytesMax) bytes"
        )
    }
}

/// The ids that an agent generates.
enum AgentNames {
    /// The greatest sequence of a fact, which bounds the length of a generated sale id.
    static let sequenceMax: UInt64 = 999_999_999_999

    /// Returns a sale id that is unique across devices, even across two copies of one database.
    static func sale(_ head: AgentHead, _ run: String) -> SaleID {
        SaleID(
            unchecked: "\(head.instance.text)-\(head.epoch)-\(head.sequence + 1)-\(run)"
        )
    }
}
