import Ledger

/// Handles and answers the requests of tills.
extension AgentCore {
    mutating func take(
        _ request: TillRequest,
        _ ticket: UInt64,
        mayQueue: Bool = true
    ) throws(Rows.Failure) {
        let digest = request.digest
        if let known = try remembered(request.id) {
            guard known.digest == digest else { return refuseReusedID(of: request, ticket) }
            return answer([ticket], known.answer)
        }
        if let index = waiting.firstIndex(where: { $0.request.id == request.id }) {
            guard waiting[index].digest == digest else {
                return refuseReusedID(of: request, ticket)
            }
            return waiting[index].tickets.append(ticket)
        }
        let call = TillCall(ticket: ticket, request: request)
        if let index = returns.index(of: request.id) {
            guard returns.all[index].digest == digest else {
                return refuseReusedID(of: request, ticket)
            }
            guard fullDisk == nil else { return answer([ticket], .unavailable(.returnUndecided)) }
            return returns.all[index].callers.append(call)
        }
        if let trouble { return answer([ticket], .unavailable(trouble)) }
        if mayQueue, returns.delays(request, renames) {
            guard returns.queue.count < settings.waitingMax else {
                return answer([ticket], .unavailable(.tooManyWaiting))
            }
            return returns.enqueue(call)
        }
        var sale = WaitingSale(
            request: request.withFirstSKUs(renames),
            digest: digest,
            tickets: [ticket],
            deadline: clock.steady + settings.grantWait
        )
        if !renames.isEmpty { sale.untranslated = request }
        if case .setOffer(let offer) = sale.request.command { return try edit(offer, for: sale) }
        try attempt(sale, link.isCutOff ? .cutOff : .first)
    }

    mutating func answer(_ tickets: [UInt64], _ answer: TillAnswer) {
        let answer = answer.withPresentSKUs(renames)
        for ticket in tickets { effects.append(.answer(ticket: ticket, answer)) }
    }

    private mutating func refuseReusedID(of request: TillRequest, _ ticket: UInt64) {
        answer([ticket], .refused(.idempotencyKeyReused(request.id)))
    }

    /// Returns whether a request that may have waited can still be accepted, and answers it if not.
    mutating func isAvailable(for sale: WaitingSale) -> Bool {
        guard let trouble else { return true }
        answer(sale.tickets, .unavailable(trouble))
        return false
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
        if case .answer(let till)? = try staged.record(AgentKey(.answer, request.text)) {
            return till
        }
        return try checkedReturn(number(AgentKey(.returnIndex, request.text)))?.till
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

    /// Accepts a till's request, refuses it, or makes it wait for a grant.
    mutating func attempt(_ sale: WaitingSale, _ stage: Stage) throws(Rows.Failure) {
        let plan: FactPlan
        switch try self.plan(sale.request) {
        case .refuse(let refusal): return try refuse(sale, refusal)
        case .accept(let made): plan = made
        }
        if sale.request.countStep == .part || sale.request.countStep == .discard {
            return try noteCount(sale)
        }
        if let refusal = try overflow(of: plan) { return try refuse(sale, refusal) }
        guard !plan.shortages.isEmpty else { return try accept(plan, for: sale) }
        switch stage {
        case .first:
            guard waiting.count < settings.waitingMax else {
                return answer(sale.tickets, .unavailable(.tooManyWaiting))
            }
            waiting.append(sale)
        case _ where sale.request.isInHand: try accept(plan, for: sale)
        case _ where !plan.missing.isEmpty: try refuse(sale, .insufficientStock(plan.missing))
        case .cutOff where settings.policy == .overdraw || !plan.isSale:
            try accept(plan, for: sale)
        // The online share limits what tills sell, not what the store ships.
        case .granted where !plan.isSale && storeSettings.onlineShare > 0:
            try accept(plan, for: sale)
        case .granted, .cutOff: try refuse(sale, .insufficientStock(plan.shortages))
        }
    }

    private mutating func accept(_ plan: FactPlan, for sale: WaitingSale) throws(Rows.Failure) {
        guard plan.returned == nil else { return try openReturn(plan, for: sale) }
        try recordFact(plan, for: sale)
    }

    /// Accepts a request that creates no fact, and stores its receipt for retries.
    mutating func acceptWithoutFact(
        _ sale: WaitingSale,
        lines: [TillReceipt.Line]
    ) throws(Rows.Failure) {
        let done = TillAnswer.done(
            TillReceipt(epoch: head.epoch, sequence: 0, time: clock.wall, lines: lines)
        )
        try remember(AnsweredTill(request: sale.request.id, digest: sale.digest, answer: done))
        answer(sale.tickets, done)
    }

    /// Refuses a request, and stores the refusal for retries unless the till must first correct the request.
    mutating func refuse(_ sale: WaitingSale, _ refusal: Refusal) throws(Rows.Failure) {
        counts.refused += 1
        let answer = TillAnswer.refused(refusal)
        self.answer(sale.tickets, answer)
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
        if case .answer(let old)? = try staged.record(AgentKey(.answer, name)), old.receipt != nil {
            keepRefusing(old)
        } else {
            staged.set(nil, AgentKey(.answer, name))
        }
        staged.set(nil, oldest)
    }

    /// Replaces the answer to an accepted request by a refusal that stays for ever, when the answer itself is deleted.
    ///
    /// The ledger doesn't know the ids of tills' requests, so only the agent can keep a late retry from being booked.
    mutating func keepRefusing(_ till: AnsweredTill) {
        let refusal = TillAnswer.refused(.idempotencyKeyReused(till.request))
        staged.set(
            .answer(AnsweredTill(request: till.request, digest: 0, answer: refusal)),
            AgentKey(.answer, till.request.text)
        )
    }

    /// Decides the sales that have waited too long for a grant as if the agent were offline.
    mutating func endWaits() throws(Rows.Failure) {
        let isOver = { [now = clock.steady] (sale: WaitingSale) in sale.deadline <= now }
        guard waiting.contains(where: isOver) else { return }
        let over = waiting.filter(isOver)
        waiting.removeAll(where: isOver)
        for sale in over { try attempt(sale, .cutOff) }
    }

    /// Decides the waiting sales of items whose unit is about to change, while their quantities still have the old one.
    mutating func endWaits(of isChanging: (SKU) -> Bool) throws(Rows.Failure) {
        func isOver(_ sale: WaitingSale) -> Bool {
            FactEffect(sale.request.command).lines.contains { isChanging($0.sku) }
        }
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
}
