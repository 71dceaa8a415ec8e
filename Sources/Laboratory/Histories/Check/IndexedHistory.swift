import Ledger

/// A history arranged for the checks: each request with all of its calls, and each read that was answered.
///
/// Calls that never reached the log are left out, so an effect of such a call is reported as unexplained.
struct IndexedHistory: Sendable {
    /// All calls, indexed by id.
    let calls: [HistoryCall]
    /// The requests, in the order of their first calls.
    private(set) var requests: [ObservedRequest] = []
    /// The calls that were refused because their request id belongs to another command.
    private(set) var reuses: [ObservedReuse] = []
    /// The answered reads, in the order of their calls.
    private(set) var reads: [ObservedRead] = []

    init(_ history: HistoryRecorder, clockRateErrorPPM: UInt64) {
        calls = history.calls
        var known: [RequestID: [Int]] = [:]
        for call in calls {
            switch (call.operation, call.outcome) {
            case (_, .notApplied): continue
            case (.command(let request), .answered(let answer)) where answer.isReuse:
                guard let end = call.returnedAt else { continue }
                reuses.append(ObservedReuse(call: call, request: request, answer, end: end))
            case (.command(let request), _):
                let slot = known[request.id]?.first { requests[$0].command == request.command }
                if let slot {
                    requests[slot].add(call)
                } else {
                    known[request.id, default: []].append(requests.count)
                    requests.append(ObservedRequest(request, call))
                }
            case (.read(let subject, let promise), .read(let report)):
                guard let end = call.returnedAt else { continue }
                reads.append(
                    ObservedRead(
                        call: call,
                        subject: subject,
                        promise: promise,
                        report: report,
                        end: end,
                        stretchPPM: clockRateErrorPPM
                    )
                )
            case (.read, _): continue
            }
        }
    }
}

/// One request, with its id, its command and all calls that sent it.
///
/// The ledger applies a request at most once, so all its calls together are one operation. It takes effect after the
/// first call was invoked, and before the first answer arrived.
struct ObservedRequest: Sendable {
    /// The request as its first call sent it, with the actor replaced by a placeholder.
    let requested: Request
    /// All calls that may have reached the log.
    private(set) var calls: [CallID]
    /// The time at which the first call was invoked.
    private(set) var begin: HistoryInstant
    /// The time at which the first answer arrived, or nil if none did.
    private(set) var end: HistoryInstant?
    /// The first answer received, with its replay flag cleared.
    private(set) var answer: Answer?
    /// The calls whose answer wasn't marked as a replay.
    private(set) var firsts: [CallID] = []
    /// The calls whose answer differs from the first answer.
    private(set) var differing: [CallID] = []

    var id: RequestID { requested.id }
    var command: Command { requested.command }

    fileprivate init(_ request: Request, _ call: HistoryCall) {
        var requested = request
        requested.actor = .anyone
        self.requested = requested
        calls = []
        begin = call.invokedAt
        add(call)
    }

    /// Adds another call that sent this request.
    fileprivate mutating func add(_ call: HistoryCall) {
        calls.append(call.id)
        begin = min(begin, call.invokedAt)
        guard case .answered(var observed) = call.outcome, let returned = call.returnedAt else {
            return
        }
        if !observed.replayed { firsts.append(call.id) }
        observed.replayed = false
        if let answer {
            if observed != answer { differing.append(call.id) }
        } else {
            answer = observed
        }
        end = min(end ?? returned, returned)
    }
}

/// A call that was refused because its id had been used for another command.
struct ObservedReuse: Sendable {
    let call: CallID
    let id: RequestID
    let command: Command
    let answer: Answer
    let begin: HistoryInstant
    let end: HistoryInstant

    fileprivate init(call: HistoryCall, request: Request, _ answer: Answer, end: HistoryInstant) {
        self.call = call.id
        id = request.id
        command = request.command
        self.answer = answer
        begin = call.invokedAt
        self.end = end
    }
}

/// A read that was answered.
struct ObservedRead: Sendable {
    let call: CallID
    let subject: ReadSubject
    let promise: ReadPromise
    let report: ReadReport
    let begin: HistoryInstant
    let end: HistoryInstant
    /// The answer must include everything acknowledged before this instant, or is unconstrained if this is nil.
    let completeAsOf: HistoryInstant?

    fileprivate init(
        call: HistoryCall,
        subject: ReadSubject,
        promise: ReadPromise,
        report: ReadReport,
        end: HistoryInstant,
        stretchPPM: UInt64
    ) {
        self.call = call.id
        self.subject = subject
        self.promise = promise
        self.report = report
        begin = call.invokedAt
        self.end = end
        // The node computed the staleness bound during the call, so its state is complete at least as of the call's
        // start minus that bound.
        var staleness = report.claimedStaleness
        switch promise {
        case .linearizable: staleness = 0
        case .bounded(let maxStaleness): staleness = min(staleness ?? maxStaleness, maxStaleness)
        case .stale, .session: break
        }
        completeAsOf = staleness.map { [begin] staleness in
            begin.earlier(by: staleness.stretched(byPPM: stretchPPM))
        }
    }
}

extension Answer {
    /// Whether the id was refused because it belongs to another command.
    var isReuse: Bool {
        if case .refused(.idempotencyKeyReused) = outcome { true } else { false }
    }
}

extension UInt64 {
    /// Returns the true time that passes while a clock that runs `ppm` parts per million slow shows this duration.
    ///
    /// The result is rounded up, and saturates.
    fileprivate func stretched(byPPM ppm: UInt64) -> UInt64 {
        guard ppm < 1_000_000 else { return .max }
        let (high, low) = multipliedFullWidth(by: 1_000_000)
        let rate = 1_000_000 - ppm
        guard high < rate else { return .max }
        let (quotient, remainder) = rate.dividingFullWidth((high, low))
        return remainder == 0 || quotient == .max ? quotient : quotient + 1
    }
}

extension Ledger.Actor {
    /// A placeholder actor, since the actor makes no difference to an answer.
    static let anyone = Self(unchecked: "anyone")
}
