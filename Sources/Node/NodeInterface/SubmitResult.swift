package import Ledger

/// The result of submitting a request to a node.
package enum SubmitResult: Equatable, Sendable {
    /// The request was committed and applied; the answer may be a success or a refusal by a ledger rule.
    case answered(Answer)
    /// Nothing was written, because no leader is known or the leader couldn't be reached.
    case noLeader
    /// Nothing was written, because too many requests are in flight; retry after a pause.
    case overloaded
    /// Nothing was written, because a read that the request needs failed, such as finding the sale for a return.
    case unreadable(ReadFailure)
    /// The request may have been written, or may still be; retry with the same request id.
    case unknown

    /// Whether the request was applied, and no rule refused it.
    package var isAccepted: Bool {
        if case .answered(let answer) = self { !answer.outcome.isRefusal } else { false }
    }
}
