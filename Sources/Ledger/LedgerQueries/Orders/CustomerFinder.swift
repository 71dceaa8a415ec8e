package import Ledger
package import LedgerDatabase
import SQLiteSupport

/// The way in which an erasure or an export names a customer.
package enum CustomerKey: Equatable, Sendable {
    /// One order, by its number or its reservation id.
    case order(String)
    /// All orders whose recipient has this telephone number or e-mail address.
    case contact(String)
}

/// Finds the orders that hold a customer's personal data.
package struct CustomerFinder {
    private let reader: DatabaseReader

    package init(_ reader: DatabaseReader) { self.reader = reader }

    /// Returns the ids of the customer's orders whose recipient has not been erased, and the position of the read.
    package func orderIDs(
        of customer: CustomerKey
    ) throws(LedgerQueryError) -> ([ReservationID], Position) {
        try reader.runQuery {
            let ids =
                switch customer {
                case .contact(let contact): try orderIDs(withContact: contact)
                case .order(let number):
                    try orders(named: number).filter { $0.recipient?.isRedacted == false }.map(\.id)
                }
            return (ids, try reader.header().ledger.position)
        }
    }

    /// Returns the customer's orders with their recipients, oldest first, and the position of the read.
    package func orders(
        of customer: CustomerKey
    ) throws(LedgerQueryError) -> ([Reservation], Position) {
        try reader.runQuery {
            let found =
                switch customer {
                case .contact(let contact): try orders(try orderIDs(withContact: contact))
                case .order(let number): try orders(named: number)
                }
            let sorted = found.sorted { ($0.takenAt, $0.id) < ($1.takenAt, $1.id) }
            return (sorted, try reader.header().ledger.position)
        }
    }

    private func orderIDs(withContact text: String) throws -> [ReservationID] {
        let contact = Self.comparable(contact: text)
        guard !contact.isEmpty, text.utf8.count <= LedgerLimits.titleBytesMax else {
            throw LedgerQueryError.malformed(
                field: "contact",
                reason:
                    "must be a telephone number or an e-mail address of at most \(LedgerLimits.titleBytesMax) bytes"
            )
        }
        let letters = Array(Self.lettersAndDigits(of: contact))
        return try reader.orders { recipient in
            // Unicode's rules take microseconds for each recipient, but an ASCII contact's bytes already rule most out.
            let mayMatch =
                Self.lettersAndDigits(of: recipient.contact).elementsEqual(letters)
                || !recipient.contact.utf8.allSatisfy(UTF8.isASCII)
            return mayMatch && Self.comparable(contact: recipient.contact) == contact
        }
    }

    /// Returns the ASCII letters, in lower case, and digits of a text.
    private static func lettersAndDigits(of text: String) -> some Sequence<UInt8> {
        text.utf8.lazy.filter(RecipientPattern.isLetterOrDigit).map { $0 | 0x20 }
    }

    /// Returns the orders with a number, which must all be one customer's, so that nobody else is erased or exported.
    private func orders(named text: String) throws -> [Reservation] {
        let number = try Reference(number: text, field: "order")
        let found = try reader.orders(named: number).map(reader.withRecipient)
        // An order whose recipient is unknown or erased may be anybody's.
        let contacts = Set(
            found.map { order in
                order.recipient.flatMap {
                    $0.isRedacted ? nil : Self.comparable(contact: $0.contact)
                }
            }
        )
        guard contacts.count <= 1 else {
            throw LedgerQueryError.ambiguous(
                field: "order",
                "orders of different customers",
                ids: found.map(\.id.text)
            )
        }
        return found
    }

    /// Returns the orders with these ids, except those whose journal rows were dropped.
    private func orders(_ ids: [ReservationID]) throws -> [Reservation] {
        let wanted = Set(ids)
        var found = try reader.openOrders { wanted.contains($0.id) }
        for id in wanted.subtracting(found.map(\.id)) {
            if case .reservation(let order)? = try reader.newestDocument(.reservation(id)) {
                found.append(order)
            }
        }
        return try found.map(reader.withRecipient)
    }

    /// Returns a contact without what people write differently: case, spaces, and a telephone number's punctuation.
    package static func comparable(contact: String) -> String {
        let text = contact.lowercased().filter { !$0.isWhitespace }
        let digits = text.filter { !"+-./()".contains($0) }
        return !digits.isEmpty && digits.allSatisfy(\.isNumber) ? digits : text
    }
}
