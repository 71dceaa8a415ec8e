import Ledger

/// While the disk is full, the agent serves reads but accepts nothing that needs a write.
///
/// A commit that fails for lack of space leaves the rows unchanged, so the agent recovers as after a crash: from the
/// rows, with nothing in flight. No answered request is lost, and none is applied twice.
extension AgentCore {
    /// Reloads the agent from its rows, and answers every waiting till from them.
    ///
    /// The turn may have made an earlier commit before the one that failed, so some requests may have succeeded.
    mutating func handleFullDisk(
        at directory: String,
        _ before: TurnStart,
        _ inputs: [AgentInput]
    ) throws(Rows.Failure) {
        scheduleRetry(ofFull: directory)
        try restart()
        counts = before.counts
        effects.removeAll(keepingCapacity: true)
        for sale in before.waiting {
            for ticket in sale.tickets { try take(sale.untranslated ?? sale.request, ticket) }
        }
        for call in before.returns.callers { try take(call.request, call.ticket) }
        for input in inputs { try take(input) }
    }

    /// Periodically checks whether the disk has free space again, by rewriting the unchanged head row.
    mutating func retryFullDisk() throws(Rows.Failure) {
        guard let full = fullDisk, full.nextRetry <= clock.steady else { return }
        var writes = AgentWrites()
        writes.records[.head] = .some(.head(savedHead))
        do throws(Rows.Failure) {
            try staged.rows.commit(writes)
            fullDisk = nil
        } catch {
            guard let directory = staged.rows.fullDisk(behind: error) else { throw error }
            scheduleRetry(ofFull: directory)
        }
    }

    private mutating func scheduleRetry(ofFull directory: String) {
        let nextRetry = clock.steady + settings.fullDiskRetryInterval
        fullDisk = FullDisk(directory: directory, nextRetry: nextRetry)
    }

    private mutating func restart() throws(Rows.Failure) {
        staged = StagedRows(staged.rows)
        guard case .head(let saved)? = try staged.record(.head) else {
            preconditionFailure("the agent's rows must contain a head record")
        }
        head = saved
        savedHead = saved
        if !link.isCutOff { cutOffSince = clock.wall }
        // Late answers from the cluster are ignored, because every call is sent again.
        link.renew()
        link.isCutOff = true
        link.retryAt = nil
        session = nil
        needsResync = false
        disagrees = false
        waiting = []
        edits = [:]
        editCount = 0
        review = ReviewQueue()
        pending = PendingChanges(after: saved.mirror?.known ?? 0)
        outbox = OutboxSizes()
        try load()
    }
}

/// The directory that is out of space, and the time of the next attempt to write.
struct FullDisk: Sendable {
    let directory: String
    let nextRetry: Milliseconds
}

/// The state at the start of a turn, to which the agent returns if the turn's commit finds the disk full.
struct TurnStart: Sendable {
    let waiting: [WaitingSale]
    let returns: OpenReturns
    let counts: AgentCounts
}
