import Ledger

/// Answers the requests, moves and cancellations that wait for this store.
///
/// The agent names such an order in a submission that completes its facts, and the ledger then decides. By that time:
/// 1. The wait is in the durable mirror, so no till hands over the units that it takes away, even after a crash.
/// 2. The allotments of the requested items are given back in earlier facts, and aren't refilled until the decision.
extension AgentCore {
    /// Rebuilds the list of waiting orders from the mirror, whose writes must be committed.
    mutating func loadWaits() throws(Rows.Failure) {
        orderWaits = OrderWaits()
        for order in try mirroredOrders(after: nil, limit: .max)
        where order.waits(for: head.location) {
            orderWaits.update(order, at: head.location)
        }
    }

    /// Whether the mirror and the allotments are those of the current ledger, and facts can be recorded.
    private var mayAnswerWaits: Bool {
        head.allotmentsUnknownThrough == nil && session == nil && trouble == nil
    }

    /// Gives back the allotments that the oldest waiting orders request, and makes a report due if any order is new.
    mutating func prepareWaits() throws(Rows.Failure) {
        let new = orderWaits.oldest.filter { $0.preparedAt == nil }
        guard !new.isEmpty, mayAnswerWaits else { return }
        let requested = Set(new.flatMap(\.requested)).sorted()
        // An open exchange keeps its units, which the request could still get if the ledger refuses the return.
        guard requested.allSatisfy({ returns.exchanged($0) == 0 }) else { return }
        if !settings.has(.keepsRequestedUnits) {
            try giveBack(upTo: requested.map { ($0, .max) })
        }
        orderWaits.markPrepared(at: head.lastSeenTime)
        link.reportSoon()
        if settings.has(.reviewsBeforeReporting), let unsent = try staged.fact(link.sentThrough + 1)
        {
            try submit([], after: link.sentThrough, unsent.previous, isComplete: true)
        }
    }

    /// Names the oldest waiting orders in a submission, if it completes the facts up to the time when they were seen.
    mutating func addReviewedOrders(to submission: inout OutboxSubmission) throws(Rows.Failure) {
        guard let through = submission.completeThrough, mayAnswerWaits else { return }
        // A source may have been read before the order was seen, and its times are whole milliseconds.
        let end = through.advanced(by: Milliseconds(1))
        let ready = orderWaits.oldest.prefix { $0.preparedAt.map { $0 < end } ?? false }
        guard !ready.isEmpty else { return }
        try flush()
        guard let durable = savedHead.mirror?.position else { return }
        (submission.reviewedOrders, submission.reviewedThrough) = (ready.map(\.order), durable)
    }
}
