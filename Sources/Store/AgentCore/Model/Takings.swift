package import Ledger

/// The totals of a day's receipts, for closing the day.
package struct Takings: Equatable, Sendable {
    /// An amount in minor currency units, for one label and one currency.
    package struct Sum: Equatable, Sendable {
        package let label: Reference
        package let currency: String
        package var amount: Int64
    }

    /// The number of sales and paid hand-overs.
    package private(set) var sales: Int64 = 0
    package private(set) var returns: Int64 = 0
    /// The units that were sold beyond the agent's allotment, where a part of a kilogram counts as one.
    package private(set) var overdrawnUnits: Quantity = 0
    /// The money taken, by payment method, less the change given.
    package private(set) var taken: [Sum] = []
    package private(set) var refunded: [Sum] = []
    /// The discounts given, by reason.
    package private(set) var discounts: [Sum] = []

    package init() {}

    mutating func add(_ receipt: TillReceipt, _ measures: Measures) {
        if case .exchange(for: let returned)? = receipt.detail { add(returned, measures) }
        guard let payment = receipt.payment else { return }
        let net = payment.tenders + [Payment.Part(label: Payment.cash, amount: -payment.change)]
        guard receipt.origin != nil else {
            returns += 1
            return refunded.add(net, payment.currency)
        }
        sales += 1
        for line in receipt.lines {
            let units = measures[line.sku].unitsBegun(by: line.overdrawn)
            overdrawnUnits = overdrawnUnits.clampedSum(units)
        }
        taken.add(net, payment.currency)
        discounts.add(payment.discounts, payment.currency)
    }
}

extension [Takings.Sum] {
    fileprivate mutating func add(_ parts: [Payment.Part], _ currency: String) {
        for part in parts where part.amount != 0 {
            if let index = firstIndex(where: { $0.label == part.label && $0.currency == currency })
            {
                self[index].amount = self[index].amount.clampedSum(part.amount)
            } else {
                append(Takings.Sum(label: part.label, currency: currency, amount: part.amount))
            }
        }
    }
}
