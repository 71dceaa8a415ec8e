import Ledger
import SwiftProtobuf

/// Converts the prices, payments and refunds of an order to protobuf.
extension ProtoReservation {
    mutating func setAmounts(of order: Reservation) {
        if let paid = order.payment { payment = ProtoOrderPayment(paid) }
        tillPayments = order.tillPayments.map(ProtoTillPayment.init)
        refunds = order.refunds.map(ProtoRefund.init)
        payments = order.payments.map(ProtoOrderPayment.init)
        adjustments = order.adjustments.map(ProtoOrderAdjustment.init)
        takenBack = order.takenBack.map(ProtoTakenBackEntry.init)
        guard let agreed = order.terms else { return }
        balance = order.balance.map(ProtoOrderBalance.init)
        for (index, price) in zip(lines.indices, agreed.prices) {
            if let price { lines[index].price = ProtoMoney(price) }
            if let total = order.lineTotal(index) { lines[index].total = ProtoMoney(total) }
        }
        for (index, (total, quantity)) in zip(
            lines.indices,
            zip(agreed.lineTotals, agreed.lineQuantities)
        ) {
            if let total {
                (lines[index].agreedTotal, lines[index].agreedQuantity) = (total, quantity)
            }
        }
        if let shipping = agreed.shipping { terms.shipping = ProtoMoney(shipping) }
        if let discount = agreed.discount { terms.discount = ProtoMoney(discount) }
        for (index, places) in zip(lines.indices, agreed.decimals) {
            lines[index].decimals = Int32(places)
        }
        terms.total = agreed.total.map(ProtoMoney.init)
        terms.payByUs = agreed.payBy?.microseconds ?? 0
        terms.currentTotal = order.currentTotal.map(ProtoMoney.init)
        terms.amountDue = order.amountDue.map(ProtoMoney.init)
        terms.expired = agreed.isExpired
    }
}

extension Reservation {
    /// Returns the order with the message's prices, payments and refunds, or nil if one of them is invalid.
    func withAmounts(of proto: ProtoReservation) -> Reservation? {
        var order = self
        if proto.hasPayment {
            guard let payment = OrderPayment(proto.payment) else { return nil }
            order.payment = payment
        }
        if proto.hasTerms {
            order.terms = OrderTerms(
                prices: proto.lines.map { $0.hasPrice ? Money($0.price) : nil },
                total: proto.terms.total.map(Money.init),
                payBy: proto.terms.payByUs == 0 ? nil : LogTime(microseconds: proto.terms.payByUs),
                isExpired: proto.terms.expired
            )
            if proto.lines.contains(where: { $0.decimals != 0 }) {
                order.terms?.decimals = proto.lines.map { Int($0.decimals) }
            }
            if proto.lines.contains(where: \.hasAgreedTotal) {
                order.terms?.lineTotals = proto.lines.map {
                    $0.hasAgreedTotal ? $0.agreedTotal : nil
                }
                order.terms?.lineQuantities = proto.lines.map(\.agreedQuantity)
            }
            if proto.terms.hasShipping { order.terms?.shipping = Money(proto.terms.shipping) }
            if proto.terms.hasDiscount { order.terms?.discount = Money(proto.terms.discount) }
        }
        guard let atTills = proto.tillPayments.mapAll(TillPayment.init),
            let payments = proto.payments.mapAll(OrderPayment.init),
            let adjustments = proto.adjustments.mapAll(OrderAdjustment.init),
            let takenBack = proto.takenBack.mapAll(TakenBackEntry.init),
            let refunds = proto.refunds.mapAll(Refund.init)
        else { return nil }
        (order.tillPayments, order.payments) = (atTills, payments)
        (order.adjustments, order.takenBack) = (adjustments, takenBack)
        order.refunds = refunds
        return order
    }

    /// Whether the reservation has prices, payments or refunds, which a hold never has.
    var hasAmounts: Bool {
        terms != nil || payment != nil || !tillPayments.isEmpty || !refunds.isEmpty
            || !takenBack.isEmpty
    }
}

extension ProtoPriceChanged {
    init(_ lines: [LinePrice]) {
        self.init()
        prices = lines.map(ProtoLinePrice.init)
    }

    /// The lines whose SKU and location are valid.
    var values: [LinePrice] { prices.compactMap(LinePrice.init) }
}
