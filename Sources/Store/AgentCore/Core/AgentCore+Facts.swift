import Ledger

/// Records facts, with their changes to the store's stock and their receipts.
extension AgentCore {
    /// Turns a plan into a fact, and stages its outbox row and its changes for the current commit.
    mutating func recordFact(_ plan: FactPlan, for sale: WaitingSale?) throws(Rows.Failure) {
        let payment = try numbered(sale?.request.payment)
        let fact = fact(of: plan, paid: payment)
        let encoded = codec.encode(fact, occurredAt: plan.time ?? clock.wall)
        if let fault = fact.fault(at: head.location, size: encoded.bytes.count) {
            if let sale { try refuse(sale, .malformed(fault)) }
            return
        }
        if let sale, !isAvailable(for: sale) { return }
        let counted = try ownLevels(countedBy: sale?.request)
        try apply(plan, fact)
        if let day = sale?.request.payment?.receipt { try takeReceiptNumber(of: day.text) }
        let damage =
            try sale.map { sale throws(Rows.Failure) in try damageFound(by: sale.request) } ?? []
        if let request = sale?.request, request.countStep == .book { dropCounted(request) }
        let receipt = try receipt(plan, payment)
        try noteHandOver(receipt)
        append(
            encoded,
            sale.map {
                AnsweredTill(request: $0.request.id, digest: $0.digest, answer: .done(receipt))
            },
            at: plan.time
        )
        try correctUnavailable(by: damage)
        try followInOpenCount(ownCountOf: counted)
        answer(sale?.tickets ?? [], .done(receipt))
    }

    func fact(of plan: FactPlan, paid payment: Payment?) -> Fact {
        let used = plan.lines.map(\.allotmentUsed)
        var fact = Fact(
            command: plan.command,
            rightsEpoch: head.epoch,
            rights: used.allSatisfy { $0 == 0 } || plan.isReturnOfAllotment ? [] : used,
            prices: plan.prices,
            payment: payment
        )
        if needsMeasuredFlag(plan) {
            (fact.handlesMeasured, fact.totals) = (true, totals(of: plan))
            fact.decimals = statedDecimals(of: plan.command)
        }
        return fact
    }

    /// Applies the next fact to the store's stock, allotments and counters; the caller must append it.
    mutating func apply(_ plan: FactPlan, _ fact: Fact) throws(Rows.Failure) {
        let effect = try effect(of: fact)
        pending.add(effect)
        for line in effect.lines where line.onHand != 0 { versions.noteMove(of: line.sku) }
        if case .missing? = effect.document {
            for line in effect.lines { try adjustOpenCount(line.sku, unavailable: line.missing) }
        }
        for line in plan.lines where line.allotmentUsed != 0 {
            var allotment = try allotment(line.sku)
            allotment.used += line.allotmentUsed
            set(allotment, line.sku)
        }
        for line in plan.lines { review.add(line.sku) }
        counts.facts += 1
        guard plan.isSale else { return }
        counts.sales += 1
        for line in plan.lines {
            let overdrawn = line.quantity - line.allotmentUsed
            counts.overdrawnUnits &+= UInt64(measures[line.sku].unitsBegun(by: overdrawn))
            demand.note(line.quantity, of: line.sku)
        }
    }

    /// Adds a fact to the chain and the outbox, and makes its receipt findable by number.
    mutating func append(_ encoded: EncodedFact, _ till: AnsweredTill?, at time: LogTime? = nil) {
        if head.outboxDepth == 0 { link.progressAt = clock.steady }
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
            claimedTime: time ?? clock.wall,
            till: till
        )
        head.sequence = sequence
        head.hash = row.hash
        outbox.add(encoded.bytes.count)
        staged.append(row)
        if let number = till?.receipt?.payment?.receipt {
            staged.set(.number(Int64(sequence)), AgentKey(.receipt, number.text))
        }
    }

    /// Returns the receipt for the next fact.
    mutating func receipt(
        _ plan: FactPlan,
        _ payment: Payment?
    ) throws(Rows.Failure) -> TillReceipt {
        let totals = needsMeasuredFlag(plan) ? totals(of: plan) : []
        var lines: [TillReceipt.Line] = []
        for (index, line) in plan.lines.enumerated() {
            var total = line.worth ?? (totals.isEmpty ? nil : totals[index])
            if total == nil, plan.detail != nil, measures[line.sku].isMeasured {
                total = line.price.map {
                    measures[line.sku].total(of: line.quantity, at: $0.amount)
                }
            }
            lines.append(
                TillReceipt.Line(
                    sku: line.sku,
                    quantity: line.quantity,
                    price: plan.prices.isEmpty ? line.price : plan.prices[index],
                    overdrawn: plan.isSale ? line.quantity - line.allotmentUsed : 0,
                    onHand: try ownOnHand(line.sku),
                    total: total
                )
            )
        }
        return TillReceipt(
            epoch: head.epoch,
            sequence: head.sequence + 1,
            sale: plan.sale,
            time: clock.wall,
            lines: lines,
            payment: payment,
            detail: plan.detail
        )
    }

    mutating func number(_ key: AgentKey) throws(Rows.Failure) -> Int64 {
        guard case .number(let number)? = try staged.record(key) else { return 0 }
        return number
    }
}

extension Fact {
    /// Returns the violation that prevents this fact from being submitted, given the size of its payload.
    func fault(at location: LocationID, size: Int) -> FieldViolation? {
        if let fault = violations(at: location).first { return fault }
        guard size > LedgerLimits.factBytesMax else { return nil }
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
