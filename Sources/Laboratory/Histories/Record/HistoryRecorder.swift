/// Records clients' calls to a cluster and their outcomes, to be checked afterwards.
///
/// The history starts from an empty ledger, so it must include the commands that create the catalogue. This is a value
/// type, so a copy is a snapshot of the history.
package struct HistoryRecorder: Sendable {
    /// Every call, in the order of their ids.
    package private(set) var calls: [HistoryCall] = []

    package init() {}

    /// Records the start of a call, whose outcome is unknown until it is completed.
    package mutating func invoke(
        client: Int,
        _ operation: HistoryOperation,
        at instant: HistoryInstant
    ) -> CallID {
        let id = CallID(calls.count)
        calls.append(
            HistoryCall(
                id: id,
                client: client,
                operation: operation,
                invokedAt: instant,
                returnedAt: nil,
                outcome: .unknown
            )
        )
        return id
    }

    /// Records the outcome of a call, which may be done only once.
    /// - Precondition: The outcome suits the operation's kind, and `instant` is no earlier than the invocation.
    package mutating func complete(
        _ id: CallID,
        _ outcome: CallOutcome,
        at instant: HistoryInstant
    ) {
        let call = calls[id.rawValue]
        precondition(call.returnedAt == nil, "a call can be completed only once")
        precondition(call.invokedAt <= instant, "a call must end after it began")
        precondition(call.operation.fits(outcome), "the outcome must suit the kind of call")
        calls[id.rawValue].outcome = outcome
        calls[id.rawValue].returnedAt = instant
    }
}

extension HistoryOperation {
    fileprivate func fits(_ outcome: CallOutcome) -> Bool {
        switch (self, outcome) {
        case (_, .notApplied), (_, .unknown), (.command, .answered): true
        case (.command, .read), (.read, .answered): false
        case (.read(let subject, _), .read(let report)): subject.fits(report.value)
        }
    }
}

extension ReadSubject {
    fileprivate func fits(_ value: ReadValue) -> Bool {
        switch (self, value) {
        case (.level, .level), (.item, .item), (.location, .location),
            (.reservation, .reservation):
            true
        case (.availability(let skus, _), .availability(let reports)):
            skus == reports.map(\.sku)
        default: false
        }
    }
}
