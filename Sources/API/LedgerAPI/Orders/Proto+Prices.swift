import Ledger
import SwiftProtobuf

/// Converts the prices, payments and refunds of an order to protobuf.
extension ProtoReservation {
    mutating func setAmounts(of order: Reservation) {
        if let paid = order.payment {
            payment.reference = paid.reference.text
            payment.timeUs = paid.time.microseconds
        }
        tillPayments = order.tillPayments.map(ProtoTillPayment.init)
        refunds = order.refunds.map(ProtoRefund.init)
        guard let agreed = order.terms else { return }
        for (index, price) in zip(lines.indices, agreed.prices) {
            if let price { lines[index].price = ProtoMoney(price) }
        }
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
            guard let reference = Reference(proto.payment.reference) else { return nil }
            let time = LogTime(microseconds: proto.payment.timeUs)
            order.payment = OrderPayment(reference: reference, time: time)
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
        }
        guard let payments = proto.tillPayments.mapAll(TillPayment.init),
            let refunds = proto.refunds.mapAll(Refund.init)
        else { return nil }
        order.tillPayments = payments
        order.refunds = refunds
        return order
    }

    /// Whether the reservation has prices, payments or refunds, which a hold never has.
    var hasAmounts: Bool {
        terms != nil || payment != nil || !tillPayments.isEmpty || !refunds.isEmpty
    }
}

extension ProtoTillPayment {
    init(_ payment: TillPayment) {
        self.init()
        receipt = payment.receipt.text
        amount = ProtoMoney(payment.amount)
        listAmount = payment.listAmount
    }
}

extension TillPayment {
    init?(_ proto: ProtoTillPayment) {
        guard let receipt = Reference(proto.receipt) else { return nil }
        self.init(receipt: receipt, amount: Money(proto.amount), listAmount: proto.listAmount)
    }
}

extension ProtoRefund {
    init(_ refund: Refund) {
        self.init()
        returnID = refund.id?.text ?? ""
        if let payment = refund.payment { receipt = ProtoReceipt(payment) }
        version = refund.version
    }
}

extension Refund {
    init?(_ proto: ProtoRefund) {
        let (id, payment) = (Reference(proto.returnID), Payment(proto.receipt))
        guard id != nil || proto.returnID.isEmpty, payment != nil || !proto.hasReceipt else {
            return nil
        }
        self.init(id: id, payment: payment, version: proto.version)
    }
}

extension ProtoLinePrice {
    init(_ line: LinePrice) {
        self.init()
        sku = line.sku.text
        locationID = line.location.text
        if let value = line.price { price = ProtoMoney(value) }
    }

    /// Parses the price in the request's field `path`.
    func value(_ reader: inout FieldReader, _ path: @autoclosure () -> String) -> LinePrice {
        LinePrice(
            sku: reader.identifier(sku, "\(path()).sku"),
            location: reader.identifier(locationID, "\(path()).location_id"),
            price: hasPrice ? Money(price) : nil
        )
    }
}

extension ProtoPriceChanged {
    init(_ lines: [LinePrice]) {
        self.init()
        prices = lines.map(ProtoLinePrice.init)
    }

    /// The lines whose SKU and location are valid.
    var values: [LinePrice] {
        prices.compactMap { proto in
            var reader = FieldReader()
            let line = proto.value(&reader, "prices")
            return reader.isClean ? line : nil
        }
    }
}
