import Ledger

/// Sends the agent's facts to the ledger, in order, so that each is booked exactly once.
extension AgentCore {
    /// Sends unsent facts for as long as the ledger's credit allows.
    mutating func pumpFacts() throws(Rows.Failure) {
        while link.submissionCount < settings.submissionsMax, link.freeCredit > 0, shouldSubmit {
            try flush()
            let rows = try staged.facts(
                after: link.sentThrough,
                limit: min(settings.factsPerSubmission, LedgerLimits.factsMax, link.freeCredit)
            )
            let fitting = settings.sendable(
                rows.filter { $0.sequence <= sendableThrough },
                behind: link.inFlightBytes
            )
            guard let first = fitting.first else { return }
            let isComplete = fitting.last?.sequence == head.sequence
            try submit(fitting, after: link.sentThrough, first.previous, isComplete: isComplete)
        }
    }

    /// Whether to send now: while facts are in flight, further ones wait for the answer or until they fill a
    /// submission.
    ///
    /// A call costs the cluster as much as several facts, so a slower cluster should get fewer calls.
    private var shouldSubmit: Bool {
        let fewest = link.inFlightFacts == 0 ? 1 : settings.factsPerSubmission
        return link.sentThrough + UInt64(fewest) <= sendableThrough
    }

    /// Sends a heartbeat, an empty submission, if the agent has been idle for the heartbeat interval.
    mutating func pumpHead() throws(Rows.Failure) {
        guard hasReport else { return }
        if let last = link.lastSubmission, last + settings.heartbeatInterval > clock.steady {
            return
        }
        try submit([], after: head.sequence, head.hash, isComplete: true)
    }

    mutating func submit(
        _ rows: [OutboxRow],
        after: UInt64,
        _ previous: FactHash,
        isComplete: Bool
    ) throws(Rows.Failure) {
        let through = rows.last?.sequence ?? after
        var submission = OutboxSubmission(
            request: mintRequest(),
            location: head.location,
            epoch: head.epoch,
            firstSequence: after + 1,
            previousHash: previous,
            facts: rows,
            completeThrough: isComplete ? takeCompleteThrough() : nil
        )
        try addReviewedOrders(to: &submission)
        sourceHealth.sent = sourceHealth.current
        submission.sourceHealth = sourceHealth.current
        link.lastSubmission = clock.steady
        link.sentThrough = through
        let bytes = rows.reduce(0) { $0 + $1.fact.bytes.count }
        call(.submit(after: after, through: through, bytes: bytes), .submit(submission))
    }

    mutating func submitted(
        _ answer: Answer,
        after: UInt64,
        through: UInt64
    ) throws(Rows.Failure) {
        switch answer.outcome {
        case .facts(let receipt) where receipt.epoch == head.epoch:
            guard receipt.lastSequence <= head.sequence else { return try freeze(.oldCopy) }
            if receipt.lastSequence > head.acknowledged {
                let own = try staged.fact(receipt.lastSequence)?.hash
                guard own == receipt.lastHash else { return try freeze(.forked) }
            }
            if link.submissionCount == 0 { sourceHealth.acknowledged = sourceHealth.sent }
            note(receipt.fates, after: after)
            try acknowledge(through: receipt.lastSequence)
        case .refused(.forked): try freeze(.forked)
        case .refused(.storeFrozen): try freeze(.storeFrozen)
        case .refused(.malformed): try fail()
        // The epoch differs, there is a gap, or the ledger doesn't know the store. Registering again resolves each.
        default: renew()
        }
    }

    private mutating func note(_ fates: [FactFate], after: UInt64) {
        for (index, fate) in fates.enumerated() {
            guard after + UInt64(index) + 1 > head.acknowledged else { continue }
            if fate.isConflict { counts.conflicts += 1 }
            if fate.contains(.quarantined) { counts.quarantined += 1 }
        }
    }

    /// Records that the ledger has all facts up to `sequence`.
    mutating func acknowledge(through sequence: UInt64) throws(Rows.Failure) {
        link.backoff.reset()
        guard sequence > head.acknowledged else { return }
        guard let row = try staged.fact(sequence),
            let oldest = try staged.fact(head.acknowledged + 1)
        else { preconditionFailure("unacknowledged facts must be retained") }
        counts.delays.note(from: oldest.claimedTime, to: clock.wall)
        outbox.drop(sequence - head.acknowledged)
        head.acknowledged = sequence
        head.acknowledgedHash = row.hash
        link.progressAt = clock.steady
        try forget()
        guard let barrier = head.allotmentsUnknownThrough, sequence >= barrier, link.isUp else {
            return
        }
        // The restored ledger has all facts again, so the agent registers again to learn its allotments.
        link.renew()
        session = nil
    }

    /// Deletes acknowledged facts that are past their retention by the ledger's time, except the most recent ones.
    private mutating func forget() throws(Rows.Failure) {
        let hour = Milliseconds(3_600_000)
        let last = head.acknowledgements.last
        if last.map({ $0.time.advanced(by: hour) <= head.lastSeenTime }) ?? true {
            head.acknowledgements.append(
                AgentHead.Acknowledgement(sequence: head.acknowledged, time: head.lastSeenTime)
            )
            // Dropping the oldest entry is safe, because its facts are then only retained for longer.
            if head.acknowledgements.count > 400 { head.acknowledgements.removeFirst() }
        }
        let horizon = head.lastSeenTime.earlier(by: settings.factRetention)
        let old = head.acknowledgements.prefix { $0.time <= horizon }
        guard let oldest = old.last, head.sequence > settings.retainedFactsMin else { return }
        let through = min(oldest.sequence, head.sequence - settings.retainedFactsMin)
        guard through >= head.firstRetained else { return }
        // Delete a bounded number at a time. Later acknowledgements delete the rest.
        var end = min(through, head.firstRetained + UInt64(LedgerLimits.factsMax) * 2)
        for sequence in head.firstRetained...end {
            guard let till = try staged.fact(sequence)?.till, let receipt = till.receipt
            else { continue }
            if let payment = receipt.payment {
                // A receipt that a wrong clock has dated in the future must not block the deletion of later facts.
                if (head.lastSeenTime.earlier(by: settings.receiptRetention)...head.lastSeenTime)
                    .contains(
                        receipt.time
                    )
                {
                    guard sequence > head.firstRetained else { return }
                    end = sequence - 1
                    break
                }
                staged.set(nil, AgentKey(.receipt, payment.receipt.text))
            }
            forgetPurchase(receipt)
            keepRefusing(till)
        }
        staged.forgetFacts(through: end)
        head.firstRetained = end + 1
        if end == oldest.sequence { head.acknowledgements.removeFirst(old.count) }
    }
}

extension AgentSettings {
    /// Returns the leading rows that fit beside the bytes already in flight, and at least one if nothing is in flight.
    package func sendable(_ rows: [OutboxRow], behind inFlightBytes: Int = 0) -> [OutboxRow] {
        var bytes = inFlightBytes
        let fitting = rows.prefix { row in
            defer { bytes += row.fact.bytes.count }
            return bytes == 0 || bytes + row.fact.bytes.count <= inFlightBytesMax
        }
        return Array(fitting)
    }
}
