package import Ledger

extension Problem {
    /// Converts the ledger's refusal, and states each quantity in the measure of its item.
    package init(_ refusal: Refusal, measure: (SKU) -> Measure) {
        self.init(refusal.measured(by: measure))
        var cause = refusal
        if case .batchRefused(_, let inner) = refusal { cause = inner }
        guard case .countOutdated(let views) = cause else { return }
        for view in views { measures[view.sku] = measure(view.sku) }
    }
}

extension Answer {
    /// Returns the error for this answer's refusal, with the measures that the answer has.
    package func problem(of refusal: Refusal) -> Problem {
        var problem = Problem(refusal)
        problem.measures = measures
        return problem
    }

    /// Returns the answer with the measures of its items.
    package func labelled(_ measure: @escaping (SKU) -> Measure) -> Answer {
        // An answer that an agent has forwarded has its measures already.
        guard measures.isEmpty, mayHaveMeasuredItem(measure) else { return self }
        var answer = self
        if case .refused(let refusal) = outcome {
            answer.outcome = .refused(refusal.measured(by: measure))
            answer.measures = Problem(refusal, measure: measure).measures
        } else {
            var message = ProtoAnswer(self)
            answer.measures = LineVisitor(.label(measure), in: &message).measures
        }
        return answer
    }

    /// Returns false for the frequent answers about pieces, which then need no conversion to a message.
    private func mayHaveMeasuredItem(_ measure: (SKU) -> Measure) -> Bool {
        switch outcome {
        case .version, .facts: false
        case .levels(let views): views.contains { measure($0.sku).isMeasured }
        case .reservation(let order): order.lines.contains { measure($0.sku).isMeasured }
        case .batch(let outcomes): outcomes.contains { part($0).mayHaveMeasuredItem(measure) }
        default: true
        }
    }
}
