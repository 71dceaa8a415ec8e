import Ledger
import LedgerAPI
package import LedgerClient
import ProcessSupport

extension CommandFailure {
    /// Why the cluster didn't do it, in a line.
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
                "; nobody knows whether it was done: ask again with --request-id \(id) to learn it"
        }
        self.init(text, isUnavailable: true, json: error.json)
    }

    /// Whether an error means that nothing answered, so that a later try may succeed.
    package static func isUnavailability(_ error: any Error) -> Bool {
        (error as? EstoqueError)?.isUnavailable ?? (error as? Self)?.isUnavailable ?? false
    }
}

extension EstoqueError {
    /// Nobody could be asked, or nobody answered: trying later may help.
    package var isUnavailable: Bool {
        guard refused == nil else { return false }
        switch code {
        case .unavailable, .deadlineExceeded, .resourceExhausted, .cancelled: return true
        default: return false
        }
    }

    /// Every line that fell short, or else the message.
    package var explanation: String {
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
            return "\(shortage.sku)\(suffix): asked \(shortage.requested), "
                + "\(left) \(shortage.available)"
                + (shortage.unreachableNote.map { " (\($0))" } ?? "")
        }.joined(separator: "; ")
    }
}
