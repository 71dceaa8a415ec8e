package import Ledger

extension ProtoRecipient {
    package init(_ recipient: Recipient) {
        self.init()
        name = recipient.name
        contact = recipient.contact
        address = recipient.address
    }

    var value: Recipient { Recipient(name: name, contact: contact, address: address) }
}

extension ProtoReservation {
    /// Converts a reservation including its recipient, which is personal data that anonymous callers must not see.
    package static func withRecipient(_ reservation: Reservation) -> Self {
        var proto = Self(reservation)
        if let recipient = reservation.recipient { proto.recipient = ProtoRecipient(recipient) }
        return proto
    }
}
