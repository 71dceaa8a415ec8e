import Ledger

/// The model's rules for taking back a payment, a refund or a waiver.
extension NaiveLedger {
    mutating func takeBack(_ command: TakeBackPayment) throws(Refused) -> Outcome {
        let old = try require(
            reservations[command.reservation],
            else: .reservationNotFound(command.reservation)
        )
        var order = old
        let mistake =
            switch command.entry {
            case .payment(let id): try takeBack(payment: id, of: &order)
            case .refund(let id): try takeBack(refund: id, of: &order)
            case .waiver: try takeBackWaiver(of: &order)
            }
        order.takenBack.append(
            TakenBackEntry(
                kind: command.entry.kind,
                reference: command.entry.reference,
                amounts: mistake.amounts,
                originalVersion: mistake.version,
                version: order.version + 1
            )
        )
        order = settled(order)
        if old.payment != nil { giveADayToPay(&order) }
        return change(order)
    }

    /// Leaves an unpaid order at least a day before it may be cancelled.
    func giveADayToPay(_ order: inout Reservation) {
        guard order.payment == nil, let payBy = order.terms?.payBy else { return }
        order.terms?.payBy = max(payBy, time.advanced(by: Milliseconds(86_400_000)))
    }

    private typealias Mistake = (amounts: [Money], version: UInt64)

    private mutating func takeBack(
        payment id: Reference,
        of order: inout Reservation
    ) throws(Refused) -> Mistake {
        let parts = order.payments.filter { $0.reference == id }
        let recorded = try require(parts.first, else: .anyMalformed).time
        order.payments = order.payments.filter { $0.reference != id }
        // The order may have counted as paid only because of this payment.
        if order.payment?.time ?? recorded >= recorded { order.payment = nil }
        for account in order.currencies.map({ order.account(in: $0) }) {
            try require(account.refunded <= account.paid, else: .anyMalformed)
        }
        events.append(.paymentTakenBack)
        return (parts.compactMap(\.amount), 0)
    }

    private mutating func takeBack(
        refund id: Reference,
        of order: inout Reservation
    ) throws(Refused) -> Mistake {
        func isNamed(_ refund: Refund) -> Bool {
            refund.payment.map { refund.id ?? $0.receipt } == id
        }
        let version = try require(order.refunds.last(where: isNamed), else: .anyMalformed).version
        var (amounts, rest) = ([Money](), [Refund]())
        for var refund in order.refunds {
            if isNamed(refund), refund.version == version, let payment = refund.payment {
                try require(
                    payment.tenders.allSatisfy { $0.label.text == "EXTERNAL" },
                    else: .anyMalformed
                )
                amounts.append(payment.net)
                refund.payment = nil
            }
            if refund.id != nil || refund.payment != nil { rest.append(refund) }
        }
        order.refunds = rest
        try undoAdjustments(at: version, of: &order, upTo: amounts)
        events.append(.refundTakenBack)
        return (amounts, version)
    }

    private mutating func takeBackWaiver(of order: inout Reservation) throws(Refused) -> Mistake {
        let version = try require(order.waivers.last, else: .anyMalformed)
        let changes = order.adjustments.filter { $0.version == version }.map(\.amount)
        try undoAdjustments(at: version, of: &order, upTo: nil)
        if order.payment?.reference.text == "WAIVED" { order.payment = nil }
        events.append(.waiverTakenBack)
        let amounts = changes.map(\.currency).distinct.map {
            Money(amount: changes.sum(in: $0), currency: $0)
        }
        return (amounts, version)
    }

    /// Adds the opposite of what a waiver did to the total, or of the goodwill within a refund's amounts.
    private func undoAdjustments(
        at version: UInt64,
        of order: inout Reservation,
        upTo refund: [Money]?
    ) throws(Refused) {
        let laterRefunds = order.refunds.filter { $0.payment != nil && $0.version > version }
        try require(
            order.waivers.allSatisfy { $0 <= version }
                && laterRefunds.allSatisfy { order.adjustments(leftOf: $0.version).isEmpty },
            else: .anyMalformed
        )
        var left = refund
        for adjustment in order.adjustments(leftOf: version).reversed() {
            let currency = adjustment.amount.currency
            let rise = min(-adjustment.amount.amount, left?.sum(in: currency) ?? .max)
            left?.append(Money(amount: -rise, currency: currency))
            let lapsed = order.adjustments.filter { $0.kind == .lapsed && $0.version > version }
                .map(\.amount).sum(in: currency)
            order.add(adjustment.kind, of: rise, in: currency)
            // The part of a reduction of the goods that has lapsed is back in the total already.
            guard [.goodwill, .waived].contains(adjustment.kind), min(rise, lapsed) > 0 else {
                continue
            }
            try require(
                order.tillPayments.allSatisfy { $0.listAmount == $0.amount.amount },
                else: .anyMalformed
            )
            order.add(.lapsed, of: -min(rise, lapsed), in: currency)
        }
    }
}

extension Reservation {
    func wasTakenBack(_ entry: TakeBackPayment.Entry) -> Bool {
        takenBack.contains { $0.kind == entry.kind && $0.reference == entry.reference }
    }

    /// The versions at which balances were waived, without those that were taken back.
    var waivers: [UInt64] {
        adjustments.filter { $0.kind == .waived }.map(\.version).distinct.filter { version in
            !takenBack.contains { $0.originalVersion == version || $0.version == version }
        }
    }

    /// Returns what is not taken back of the adjustments by a version's refunds or waiver, for each kind and currency.
    fileprivate func adjustments(leftOf version: UInt64) -> [OrderAdjustment] {
        let versions = [version] + takenBack.filter { $0.originalVersion == version }.map(\.version)
        let all = adjustments.filter {
            versions.contains($0.version) && $0.kind != .lapsed && $0.kind != .repriced
        }
        return all.map { one in
            let currency = one.amount.currency
            let sum = all.filter { $0.kind == one.kind }.map(\.amount).sum(in: currency)
            let amount = Money(amount: sum, currency: currency)
            return OrderAdjustment(kind: one.kind, amount: amount, version: version)
        }.distinct.filter { $0.amount.amount != 0 }
    }
}
