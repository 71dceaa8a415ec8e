import Ledger

/// A disk without room: nothing is done that would have to be written, and what there is is shown.
///
/// A commit that finds no room leaves the rows as they were, so the agent goes on as after a death: from the
/// rows, with nothing under way. Nothing that was told is lost by that, and nothing is done twice.
extension AgentCore {
    /// Begins again with what the rows have, and tells everybody who waits what they say.
    ///
    /// One of several commits may have been made before the one that failed.
    mutating func handleFullDisk(
        at directory: String,
        _ before: TurnStart,
        _ inputs: [AgentInput]
    ) throws(Rows.Failure) {
        fullDisk = FullDisk(
            directory: directory,
            nextRetry: clock.steady + settings.fullDiskRetryInterval
        )
        try restart()
        counts = before.counts
        effects.removeAll(keepingCapacity: true)
        for sale in before.waiting {
            for ticket in sale.tickets { try take(.till(ticket: ticket, sale.request)) }
        }
        for input in inputs { try take(input) }
    }

    /// Tries whether there is room again, now and then, by writing what is written already.
    mutating func retryFullDisk() throws(Rows.Failure) {
        guard let full = fullDisk, full.nextRetry <= clock.steady else { return }
        var writes = AgentWrites()
        writes.records[.head] = .some(.head(savedHead))
        do throws(Rows.Failure) {
            try staged.rows.commit(writes)
            fullDisk = nil
        } catch {
            guard let directory = staged.rows.fullDisk(behind: error) else { throw error }
            fullDisk = FullDisk(
                directory: directory,
                nextRetry: clock.steady + settings.fullDiskRetryInterval
            )
        }
    }

    private mutating func restart() throws(Rows.Failure) {
        staged = StagedRows(staged.rows)
        guard case .head(let saved)? = try staged.record(.head) else {
            preconditionFailure("rows have a head from the beginning")
        }
        head = saved
        savedHead = saved
        if !link.isCutOff { cutOffSince = clock.wall }
        // What the cluster still answers means nothing any more: all of it is asked for again.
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
        outbox.restart()
        try load()
    }
}

/// Where there is no room, and when that is looked at again.
struct FullDisk: Sendable {
    let directory: String
    let nextRetry: Milliseconds
}

/// The state at the start of a turn, to which the agent returns if the turn's commit finds the disk full.
struct TurnStart: Sendable {
    let waiting: [WaitingSale]
    let counts: AgentCounts
}
