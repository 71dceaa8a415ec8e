/// Checks an order's money to the cent, with arithmetic of its own rather than that of ``Reservation/balance``.
struct OrderMoneyAudit {
    private let order: Reservation

    init(_ order: Reservation) { self.order = order }

    /// Returns what is wrong with the money of the order that `row` contains.
    func faults(in row: JournalRow) -> [String] {
        guard let terms = order.terms, order.knowsAmounts, order.state != .held,
            order.state != .expired
        else { return [] }
        var faults = recordFaults(in: row)
        for balance in order.balance {
            let currency = balance.currency
            let worth = total(in: currency, terms) { $0.requested - $0.released }
            let kept = paid(in: currency) - refunded(in: currency)
            guard max(worth.magnitude, kept.magnitude) < LedgerLimits.totalMax else { continue }
            let shown = Int128(balance.paid) - Int128(balance.refunded)
            if shown != kept || balance.total != worth
                || shown - Int128(balance.owed) + Int128(balance.due) != worth
            {
                faults.append(
                    "its balance doesn't add up to \(worth) \(currency), the worth of what it delivered and holds"
                )
            }
            // A row of an older release has no stored amounts, and neither an amount for a payment nor an adjustment.
            guard
                let stored = order.unsettled ?? (order.isPaid || !order.payments.isEmpty ? [] : nil)
            else { continue }
            let left = max(0, total(in: currency, terms) { $0.fulfilled } - kept)
            let unsettled = kept > worth ? worth - kept : left
            if stored.amount(in: currency) != unsettled {
                faults.append(
                    "it has \(stored.amount(in: currency)) \(currency) to settle, but its lines and payments give \(unsettled)"
                )
            }
        }
        return faults
    }

    /// Compares the money that the row reports with the order's record of it.
    private func recordFaults(in row: JournalRow) -> [String] {
        switch row.kind {
        case .fulfill:
            guard let taken = row.trace?.payment else { return [] }
            let last = order.tillPayments.last
            return last?.receipt == taken.receipt && last?.amount == taken.amount
                ? [] : ["it lacks the payment of receipt \(taken.receipt)"]
        case .returnGoods:
            guard let paidBack = row.trace?.payment else { return [] }
            return row.refund?.amount == paidBack.amount
                ? [] : ["it lacks the refund of receipt \(paidBack.receipt)"]
        case .markPaid:
            return order.payments.last?.reference == row.document ? [] : ["it lacks its payment"]
        case .refundOrder:
            let own = order.refunds.filter { $0.version == order.version && $0.id == row.document }
            guard !own.isEmpty else { return ["it lacks its refund"] }
            return own.compactMap(\.amount?.currency).filter { refunded(in: $0) > paid(in: $0) }
                .map { "more \($0) was refunded than paid" }
        case .takeBackPayment:
            let last = order.takenBack.last
            return last?.version == order.version && last?.reference == row.document
                ? [] : ["it lacks the entry that was taken back"]
        default: return []
        }
    }

    private func paid(in currency: String) -> Int128 {
        sum(order.payments.compactMap(\.amount) + order.tillPayments.map(\.amount), in: currency)
    }

    private func refunded(in currency: String) -> Int128 {
        sum(order.refunds.compactMap(\.amount), in: currency)
    }

    private func sum(_ amounts: [Money], in currency: String) -> Int128 {
        amounts.reduce(0) { $1.currency == currency ? $0 + Int128($1.amount) : $0 }
    }

    /// Returns the total that the order has if it is for these units.
    private func total(
        in currency: String,
        _ terms: OrderTerms,
        _ units: (ReservationLine) -> Quantity
    ) -> Int128 {
        func adjusted(_ kinds: OrderAdjustment.Kind...) -> Int128 {
            sum(order.adjustments.filter { kinds.contains($0.kind) }.map(\.amount), in: currency)
        }
        let atTills = order.tillPayments.filter { $0.amount.currency == currency }
        let goods =
            worth(in: currency, terms, units) - worth(in: currency, terms) { $0.returned }
            - atTills.reduce(0) { $0 + $1.discount } + adjusted(.goodwill, .waived, .lapsed)
        let shipping = sum(terms.shipping.map { [$0] } ?? [], in: currency) + adjusted(.shipping)
        let isShipped = order.lines.contains { units($0) > 0 }
        return max(0, goods) + (isShipped ? max(0, shipping) : 0) + adjusted(.overpaid)
    }

    /// Returns the worth of units after the order's discount.
    private func worth(
        in currency: String,
        _ terms: OrderTerms,
        _ units: (ReservationLine) -> Quantity
    ) -> Int128 {
        var quantities: [SKU: [OrderTerms.Rate: Quantity]] = [:]
        for (index, line) in order.lines.enumerated() {
            guard let rate = terms.rate(ofLine: index), rate.currency == currency else { continue }
            quantities[line.sku, default: [:]][rate, default: 0] += units(line)
        }
        let gross = quantities.values.joined().reduce(Int128(0)) { sum, part in
            let whole = Int128(part.key.quantity)
            return sum + (Int128(part.key.amount) * Int128(part.value) + whole / 2) / whole
        }
        guard let discount = terms.discount, discount.currency == currency else { return gross }
        let agreed =
            sum(terms.total + [discount], in: currency)
            - sum(terms.shipping.map { [$0] } ?? [], in: currency)
        return agreed > 0 ? gross - Int128(discount.amount) * min(gross, agreed) / agreed : gross
    }
}
