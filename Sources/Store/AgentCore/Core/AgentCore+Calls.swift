import Ledger

/// Decides which call to send to the cluster next, and handles the answers.
extension AgentCore {
    /// Sends a call to the cluster, and records it as in flight.
    mutating func call(_ purpose: ClusterLink.Purpose, _ payload: ClusterCall.Payload) {
        let id = link.open(purpose, at: clock.steady)
        effects.append(.call(ClusterCall(id: id, payload: payload)))
    }

    /// Sends a command in the store's name, under a new request id unless one is given.
    mutating func call(
        _ purpose: ClusterLink.Purpose,
        sending command: Command,
        id: RequestID? = nil
    ) {
        let request = Request(id: id ?? mintRequest(), actor: actor, command: command)
        call(purpose, .command(request))
    }

    var actor: Actor { Actor(unchecked: head.location.text) }

    /// Sends every call that is due.
    mutating func pump() throws(Rows.Failure) {
        try watch()
        guard link.isConnected, head.frozen == nil else { return }
        if let retryAt = link.retryAt {
            guard clock.steady >= retryAt else { return }
            link.retryAt = nil
        }
        guard link.isUp else {
            if !link.has({ $0 == .register }) { register() }
            return
        }
        try pumpMirror()
        try answerRecalls()
        try prepareWaits()
        try rebalanceAllotments()
        try pumpUnresolved()
        try pumpFacts()
        pumpReturns()
        try pumpItems()
        try pumpEdits()
        try pumpHead()
    }

    /// Detects calls that have timed out, and an outbox that has stalled.
    private mutating func watch() throws(Rows.Failure) {
        let limit = settings.callTimeout
        if link.calls.contains(where: { $0.since + limit <= clock.steady }) { try fail() }
        guard link.isConnected, head.frozen == nil, head.outboxDepth > 0,
            link.progressAt + settings.stallAfter <= clock.steady
        else { return }
        link.progressAt = clock.steady
        counts.redials += 1
        effects.append(.redial)
        // A backoff that is already running is not restarted.
        if link.retryAt == nil { try fail() }
    }

    /// Abandons all calls in flight after one has failed, and schedules a retry after a backoff.
    mutating func fail() throws(Rows.Failure) {
        link.retryAt = clock.steady + link.backoff.next(settings, using: &random)
        try lose()
    }

    /// Goes offline: abandons the calls in flight, and decides all waiting sales and returns locally.
    mutating func lose() throws(Rows.Failure) {
        link.renew()
        if !link.isCutOff { cutOffSince = clock.wall }
        link.isCutOff = true
        try endAllWaits()
        try endReturns(all: true)
    }

    /// Registers again after a backoff, because the ledger and the agent disagree about the epoch or the chain.
    mutating func renew() {
        link.renew()
        for index in waiting.indices { waiting[index].grantCall = nil }
        link.retryAt = clock.steady + link.backoff.next(settings, using: &random)
    }

    mutating func take(
        _ answer: ClusterAnswer,
        to call: ClusterLink.OpenCall
    ) throws(Rows.Failure) {
        guard head.frozen == nil else { return }
        switch (call.purpose, answer) {
        case (.register, .applied(let answer, credit: _)): try registered(answer)
        case (.submit(let after, let through, _), .applied(let answer, let credit)):
            link.credit = credit ?? link.credit
            note(logTime: answer.logTime)
            try submitted(answer, after: after, through: through)
        case (.grant(let skus), .applied(let answer, credit: _)):
            note(logTime: answer.logTime)
            try granted(answer.outcome, skus, call.id)
        case (.edit(let number), .applied(let answer, credit: _)):
            note(logTime: answer.logTime)
            try finish(edit: number, answer.outcome)
        case (.returnGoods(let request), _): try take(answer, forReturn: request)
        case (.resolve(let sequence), _): try take(answer, resolving: sequence)
        case (.page, .page(let page)): try take(page)
        case (.items(let edited), .items(let items, ofFirst: let count)):
            try take(items, for: edited.prefix(count))
        default: try fail()
        }
    }

    mutating func note(logTime: LogTime) { head.lastSeenTime = max(head.lastSeenTime, logTime) }

    /// Whether an empty submission has something to report: that the facts are complete, or a change in the source's health.
    var hasReport: Bool {
        head.outboxDepth == 0 && link.submissionCount == 0
            && (!awaitsSource || sourceHealth.current != sourceHealth.acknowledged)
    }

    /// Whether the agent can compare allotments with their watermarks at the moment.
    package var mayReview: Bool {
        head.allotmentsUnknownThrough == nil && trouble == nil && !link.isGranting
    }

    /// Returns the time at which the next tick is due, if no other input arrives first.
    func nextWake() -> Milliseconds? {
        if let fullDisk { return fullDisk.nextRetry }
        var times = waiting.map(\.deadline) + returns.all.map(\.deadline)
        times += link.calls.map { $0.since + settings.callTimeout }
        if link.isConnected, head.frozen == nil {
            if let retryAt = link.retryAt { times.append(retryAt) }
            if head.outboxDepth > 0 { times.append(link.progressAt + settings.stallAfter) }
            // Wake only for work that a tick could do. Otherwise the agent would be woken in a busy loop.
            if link.isUp, hasReport {
                times.append((link.lastSubmission ?? clock.steady) + settings.heartbeatInterval)
            }
            if link.isUp, mayReview {
                let isDue = review.isReviewing || !review.isEmpty
                times.append(isDue ? clock.steady : review.nextReview)
                if let refill = review.nextRefill { times.append(refill) }
            }
        }
        return times.min()
    }
}
