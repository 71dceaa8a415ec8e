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

    /// Parses the payment in the request's field `path`.
    func value(_ reader: inout FieldReader, _ path: String) -> Payment {
        func parts(_ protos: [Part], _ name: String) -> [Payment.Part] {
            protos.enumerated().map { index, part in
                Payment.Part(
                    label: reader.identifier(part.label, "\(path).\(name)[\(index)].label"),
                    amount: part.amount
                )
            }
        }
        return Payment(
            receipt: reader.identifier(receipt, "\(path).receipt"),
            currency: currency,
            tenders: parts(tenders, "tenders"),
            change: change,
            discounts: parts(discounts, "discounts")
        )
    }
}

/// Converts a payment to the form that sales and orders carry.
///
/// `Receipt` has the content of `Payment`, which types.proto can't import.
extension ProtoReceipt {
    init(_ payment: Payment) {
        func part(_ part: Payment.Part) -> Part {
            .with { ($0.label, $0.amount) = (part.label.text, part.amount) }
        }
        self.init()
        number = payment.receipt.text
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
        guard !proto.receipt.isEmpty else { return nil }
        var reader = FieldReader()
        self = proto.value(&reader, "payment")
        guard reader.isClean else { return nil }
    }

    /// Returns nil if the receipt is invalid or absent.
    init?(_ proto: ProtoReceipt) {
        func part(_ part: ProtoReceipt.Part) -> Part? {
            Reference(part.label).map { Part(label: $0, amount: part.amount) }
        }
        guard let receipt = Reference(proto.number), let tenders = proto.tenders.mapAll(part),
            let discounts = proto.discounts.mapAll(part)
        else { return nil }
        self.init(
            receipt: receipt,
            currency: proto.currency,
            tenders: tenders,
            change: proto.change,
            discounts: discounts
        )
    }
}
