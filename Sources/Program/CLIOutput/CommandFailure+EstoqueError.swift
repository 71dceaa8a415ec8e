import Ledger
import LedgerAPI
package import LedgerClient
import ProcessSupport

extension CommandFailure {
    /// Converts a client error into a one-line failure that starts with `refused`, `failed` or `unavailable`.
    package init(_ error: EstoqueError) {
        guard error.refused == nil else {
            self.init("refused: \(error.reason): \(error.explanation)", json: error.json)
            return
        }
        guard error.isUnavailable else {
            self.init("failed: \(error.reason): \(error.explanation)", json: error.json)
            return
        }
        var text = "unavailable: \(error.reason): \(error.explanation)"
        if error.isOutcomeUnknown, let id = error.requestID {
            text +=
                "; the outcome is unknown: to find out safely, repeat the command with --request-id \(id)"
        }
        self.init(text, isUnavailable: true, json: error.json)
    }

    /// Returns whether the error means that the cluster was unreachable, overloaded or too slow.
    ///
    /// A later retry may then succeed.
    package static func isUnavailability(_ error: any Error) -> Bool {
        (error as? EstoqueError)?.isUnavailable ?? (error as? Self)?.isUnavailable ?? false
    }
}

extension EstoqueError {
    /// Whether the cluster was unreachable, overloaded or too slow, so that a later retry may succeed.
    package var isUnavailable: Bool {
        guard refused == nil else { return false }
        switch code {
        case .unavailable, .deadlineExceeded, .resourceExhausted, .cancelled: return true
        default: return false
        }
    }

    /// A description of each order line that is short of stock or, if there is none, the error's message.
    package var explanation: String {
        if case .exceedsPayment(let remaining)? = refusal {
            return "the refund exceeds what remains of the payment: \(remaining.text)"
        }
        if code == .unimplemented {
            return Printable.text(message)
                + "; use a node of this release, not an older one or a store's agent"
        }
        let left =
            switch reason {
            case .exceedsOpenQuantity: "open"
            case .exceedsUnavailable: "unavailable"
            case .exceedsSoldQuantity: "sold and not returned"
            case .exceedsRequested: "unshipped"
            case .exceedsInTransit: "in transit"
            default: "available"
            }
        guard !shortages.isEmpty else { return Printable.text(message) }
        return shortages.map { shortage in
            let suffix = shortage.location.map { " at \($0)" } ?? ""
            let measure = shortage.measure
            return "\(shortage.sku)\(suffix): asked \(measure.label(shortage.requested)), "
                + "\(left) \(measure.label(shortage.available))"
                + (shortage.unreachableNote.map { " (\($0))" } ?? "")
        }.joined(separator: "; ")
    }
}
