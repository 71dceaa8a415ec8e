/// The money rules of feature versions below ``FeatureVersion/fourthRelease``, by which their log entries replay.
///
/// They round each line by itself, and record no amount for a payment that no till took.
extension Reservation {
    var thirdReleaseTotal: [Money] { value { $0.requested - $0.released }.amounts }

    /// The amounts that count as paid for the units handed over, or nil if they are unknown.
    var thirdReleasePaid: [Money]? {
        guard let terms else { return nil }
        var paid = MoneySums()
        for part in tillPayments { paid.add(part.amount) }
        guard isPaid else { return paid.amounts }
        if zip(lines, terms.prices).contains(where: { $0.fulfilled > 0 && $1 == nil }) {
            return nil
        }
        for amount in notPaidAtTills(\.fulfilled).amounts { paid.add(amount) }
        return paid.amounts
    }

    /// Records a till's payment as the full price of the units that it has handed over.
    mutating func recordByThirdRelease(_ payment: Payment, for handed: [StockLine]) {
        var listed = MoneySums()
        let names = lineNames
        var table = SlotTable<LineName>()
        for line in handed {
            let name = LineName(sku: line.sku, location: line.location)
            guard let index = table.slot(of: name, in: names, by: \.self),
                let rate = terms?.rate(ofLine: index)
            else { continue }
            // A line is rounded once, so a part of it is worth the amount by which it raised the line's value.
            let fulfilled = lines[index].fulfilled
            let part = rate.worth(of: fulfilled) - rate.worth(of: fulfilled - line.quantity)
            listed.add(part, in: rate.currency)
        }
        tillPayments.append(
            TillPayment(
                receipt: payment.receipt,
                amount: payment.amount,
                listAmount: Int64(clamping: listed[payment.currency])
            )
        )
    }

    /// Marks a closed order as paid if tills took payment for every unit that was handed over.
    mutating func settleByThirdRelease(at time: LogTime) {
        guard !isOpen, let last = tillPayments.last, payment == nil,
            notPaidAtTills({ $0.requested - $0.released }).amounts.allSatisfy({ $0.amount == 0 })
        else { return }
        payment = OrderPayment(reference: last.receipt, time: time)
    }

    private func value(of units: (ReservationLine) -> Quantity) -> MoneySums {
        var sums = MoneySums()
        guard let terms else { return sums }
        for (index, line) in lines.enumerated() {
            guard let rate = terms.rate(ofLine: index) else { continue }
            sums.add(rate.worth(of: units(line)), in: rate.currency)
        }
        return sums
    }

    private func notPaidAtTills(_ units: (ReservationLine) -> Quantity) -> MoneySums {
        var sums = value(of: units)
        for paid in tillPayments { sums.add(-Int128(paid.listAmount), in: paid.amount.currency) }
        return sums
    }
}
