import Ledger

extension Outcome {
    /// The item for whose lack of a price an order was refused.
    var unpricedItem: SKU? {
        if case .refused(.itemNotPriced(let sku)) = self { sku } else { nil }
    }

    /// The newest feature version whose rules can give this outcome to `command`, or nil if it has no prices.
    func pricedVersion(for command: Command) -> FeatureVersion? {
        if case .reservation(let order) = self, command.kind == .confirm,
            let terms = order.terms, terms.prices.contains(nil), !terms.total.isEmpty
        {
            return .thirdRelease
        }
        return unpricedItem != nil || self != withoutTerms ? .newest : nil
    }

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
