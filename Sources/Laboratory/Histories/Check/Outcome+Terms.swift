import Ledger

extension Outcome {
    /// The outcome without the agreed prices of its orders.
    var withoutTerms: Outcome {
        switch self {
        case .reservation(var order):
            order.terms = nil
            return .reservation(order)
        case .batch(let outcomes): return .batch(outcomes.map(\.withoutTerms))
        default: return self
        }
    }
}

extension ReadValue {
    /// The value without the agreed prices of its order.
    var withoutTerms: ReadValue {
        guard case .reservation(var order) = self else { return self }
        order?.terms = nil
        return .reservation(order)
    }
}
