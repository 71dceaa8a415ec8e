package import Ledger

/// A difference between the ledger and its model.
package struct Disagreement: Error, CustomStringConvertible {
    package let description: String

    /// Throws unless the ledger's value is the one that the model expects.
    static func check<Value: Equatable>(
        _ subject: @autoclosure () -> String,
        _ actual: Value,
        _ expected: Value
    ) throws(Disagreement) {
        guard actual != expected else { return }
        throw Disagreement(
            description: "\(subject())\n  the ledger: \(actual)\n  the model:  \(expected)"
        )
    }
}

extension Prediction {
    /// Compares the ledger's answer to a request with this prediction.
    package func check(_ answer: Answer, to request: Request) throws(Disagreement) {
        var actual: Answer? = answer.levelsToRecall.isEmpty ? answer : nil
        actual?.outcome = answer.outcome.predictable
        var expected: Answer?
        if case .answer(let answer) = self { expected = answer }
        // A dry run goes on as if its recall had succeeded.
        guard expected != nil || !answer.validated else { return }
        try Disagreement.check("the answer to \(request.id), \(request.command)", actual, expected)
        guard case .reservation(let order) = answer.outcome else { return }
        try Disagreement.check("the balance of \(order)", order.balance, order.expectedBalance)
    }
}

extension Outcome {
    /// The outcome without the parts that the model leaves open.
    var predictable: Outcome {
        switch self {
        case .batch(let outcomes): .batch(outcomes.map(\.predictable))
        case .reservation(let reservation): .reservation(reservation.predictable)
        case .sale(let sale): .sale(sale.predictable)
        case .refused(.malformed): .refused(.anyMalformed)
        case .refused(.batchRefused(let index, .malformed)):
            .refused(.batchRefused(index: index, .anyMalformed))
        default: self
        }
    }
}

extension Reservation {
    /// The reservation without a generated number's digits, and without costs, which are compared as stock value.
    var predictable: Reservation {
        let isGenerated = orderReference?.text.first == "W"
        var plain = Reservation(
            id: id,
            owner: owner,
            state: state,
            lines: lines,
            expireTime: expireTime,
            maxExpireTime: maxExpireTime,
            orderReference: isGenerated ? NaiveLedger.generatedNumber : orderReference,
            version: version
        )
        (plain.recipient, plain.terms, plain.payment) = (recipient, terms, payment)
        (plain.tillPayments, plain.refunds, plain.routing) = (tillPayments, refunds, routing)
        (plain.payments, plain.adjustments, plain.unsettled) = (payments, adjustments, unsettled)
        (plain.booking, plain.takenBack) = (booking, takenBack)
        return plain
    }
}

extension Sale {
    /// The sale without its costs, which are compared as stock value.
    var predictable: Sale {
        var plain = Sale(id: id, lines: lines, version: version)
        (plain.receipt, plain.refunds) = (receipt, refunds)
        return plain
    }
}
