import Bytes
import Ledger

/// A frame that shares store heartbeats with another node, encoded as a count followed by each heartbeat's fields.
struct StoreContactsFrame {
    /// The maximum number of heartbeats in one frame, which fit even with the longest store ids.
    static let countMax = 2_048

    var contacts: [(location: LocationID, contact: StoreContacts.Contact)]

    func encode(into bytes: inout [UInt8]) {
        bytes.appendNumber(UInt64(contacts.count))
        for (location, contact) in contacts {
            bytes.appendText(location.text)
            bytes.appendNumber(UInt64(contact.epoch))
            bytes.appendNumber(contact.position.rawValue)
            bytes.appendNumber(contact.seen.microseconds)
            bytes.appendNumber(contact.knownThrough.microseconds)
        }
    }

    init(_ contacts: [(location: LocationID, contact: StoreContacts.Contact)]) {
        self.contacts = contacts
    }

    init?(decoding bytes: RawSpan) {
        var reader = ByteReader(bytes)
        guard let count = reader.number(), count <= Self.countMax else { return nil }
        contacts = []
        for _ in 0..<count {
            guard let location = reader.text().flatMap({ LocationID($0) }),
                let epoch = reader.number().flatMap({ UInt32(exactly: $0) }),
                let position = reader.number(), let seen = reader.number(),
                let through = reader.number()
            else { return nil }
            let contact = StoreContacts.Contact(
                epoch: epoch,
                position: Position(position),
                seen: LogTime(microseconds: seen),
                knownThrough: LogTime(microseconds: through)
            )
            contacts.append((location, contact))
        }
        guard reader.isAtEnd else { return nil }
    }
}
