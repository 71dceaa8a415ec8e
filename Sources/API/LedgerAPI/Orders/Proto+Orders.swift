import Foundation
import Ledger
import SwiftProtobuf

/// Converts the commands of the OrderService to and from their protobuf messages.
extension ProtoBookPaidOrderRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> BookPaidOrder {
        let lines = self.lines.enumerated().map { index, line in
            if !line.hasPrice { reader.refuse("lines[\(index)].price", ViolationText.missing) }
            return OrderLine(
                sku: reader.identifier(line.sku, "lines[\(index)].sku"),
                location: reader.identifier(line.locationID, "lines[\(index)].location_id"),
                quantity: line.quantity,
                price: Money(line.price)
            )
        }
        return BookPaidOrder(
            source: reader.identifier(source, "source"),
            number: reader.identifier(number, "number"),
            lines: lines,
            payment: reader.identifier(paymentReference, "payment_reference"),
            recipient: hasRecipient ? recipient.value : nil
        )
    }

    init(_ command: BookPaidOrder) {
        self.init()
        source = command.source.text
        number = command.number.text
        lines = command.lines.map { line in
            var proto = ProtoOrderLine()
            proto.sku = line.sku.text
            proto.locationID = line.location.text
            proto.quantity = line.quantity
            proto.price = ProtoMoney(line.price)
            return proto
        }
        paymentReference = command.payment.text
        if let value = command.recipient { recipient = ProtoRecipient(value) }
    }
}

extension ProtoSetOrderPolicyRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> SetOrderPolicy {
        SetOrderPolicy(unpaidMinutes: unpaidMinutes, recipientDays: recipientDays)
    }

    init(_ command: SetOrderPolicy) {
        self.init()
        unpaidMinutes = command.unpaidMinutes
        recipientDays = command.recipientDays
    }
}

extension ProtoEraseRecipientsRequest: CommandMessage {
    func payload(_ reader: inout FieldReader) -> EraseRecipients {
        EraseRecipients(
            orders: orders.enumerated().map { reader.identifier($1, "orders[\($0)]") },
            reason: reader.optionalIdentifier(reason, "reason")
        )
    }

    init(_ command: EraseRecipients) {
        self.init()
        orders = command.orders.map(\.text)
        reason = command.reason?.text ?? ""
    }
}

extension Reservation {
    /// Whether the order came from ``BookPaidOrder``.
    package var isBookedElsewhere: Bool {
        owner.kind == .order && owner.reference.text == id.text && isPaid
    }

    /// Whether the id, unlike a cart's, can be guessed, which would show the owner and the payments to anyone.
    package var isHiddenFromVisitors: Bool { UUID(uuidString: id.text) == nil }
}
