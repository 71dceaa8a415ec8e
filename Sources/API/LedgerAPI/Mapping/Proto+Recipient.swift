package import Ledger

extension ProtoRecipient {
    package init(_ recipient: Recipient) {
        self.init()
        name = recipient.name
        contact = recipient.contact
        address = recipient.address
        delivery = recipient.isDelivery
    }

    var value: Recipient {
        guard name.isEmpty, contact.isEmpty, address.isEmpty else {
            return Recipient(name: name, contact: contact, address: address)
        }
        return Recipient(redactedForDelivery: delivery)
    }
}

extension ProtoReservation {
    /// Converts a reservation including its recipient, which must already be limited to what the caller may see.
    package static func withRecipient(_ reservation: Reservation) -> Self {
        var proto = Self(reservation)
        if let recipient = reservation.recipient { proto.recipient = ProtoRecipient(recipient) }
        return proto
    }
}
