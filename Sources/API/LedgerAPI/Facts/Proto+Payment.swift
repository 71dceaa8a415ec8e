import Ledger
import SwiftProtobuf

extension ProtoPayment {
    init(_ payment: Payment) {
        func part(_ part: Payment.Part) -> Part {
            .with { ($0.label, $0.amount) = (part.label.text, part.amount) }
        }
        self.init()
        receipt = payment.receipt.text
        currency = payment.currency
        tenders = payment.tenders.map(part)
        change = payment.change
        discounts = payment.discounts.map(part)
    }
}

extension Payment {
    /// Returns nil if the payment is invalid or absent.
    ///
    /// An absent message has an empty receipt.
    init?(_ proto: ProtoPayment) {
        guard let receipt = Reference(proto.receipt) else { return nil }
        var reader = FieldReader()
        func part(_ part: ProtoPayment.Part) -> Part {
            Part(label: reader.identifier(part.label, "label"), amount: part.amount)
        }
        self.init(
            receipt: receipt,
            currency: proto.currency,
            tenders: proto.tenders.map(part),
            change: proto.change,
            discounts: proto.discounts.map(part)
        )
        guard reader.isClean else { return nil }
    }
}
