import LedgerAPI

/// Whether and where to retry after a problem, always with the same request id.
enum RetryDecision: Equatable {
    /// Don't retry, because every node would give the same error.
    case final
    /// Retry at another node, after a pause.
    case elsewhere
    /// Retry at the same node after a pause, because another node would be no better.
    case later

    init(_ problem: Problem) {
        switch problem.code {
        case .unavailable, .deadlineExceeded: self = .elsewhere
        // This means overload. Quota refusals share the code, but they arrive as answers and never get here.
        case .resourceExhausted: self = .later
        default: self = .final
        }
    }
}

extension Problem {
    /// Whether the command may have been written in spite of the problem.
    var leavesOutcomeUnknown: Bool {
        switch reason {
        case .unreachable, .notLeader, .notReady, .overloaded, .malformed, .storeScope, .role,
            .termNotOpen, .leadershipMoving, .volumeMissing, .tooManyConnections:
            false
        default:
            switch code {
            case .unavailable, .deadlineExceeded, .internal, .unknown, .cancelled, .dataLoss: true
            default: false
            }
        }
    }
}
