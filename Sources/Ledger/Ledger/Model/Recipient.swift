/// Who gets an order, and how: personal data, shown to those who may read the books, and nobody else.
///
/// A class, so that the many reservations without one stay small.
public final class Recipient: Equatable, Sendable {
    public let name: String
    /// A telephone number or an e-mail address.
    public let contact: String
    /// Where it is delivered; empty when it is picked up.
    public let address: String

    public init(name: String, contact: String, address: String = "") {
        self.name = name
        self.contact = contact
        self.address = address
    }

    public static func == (left: Recipient, right: Recipient) -> Bool {
        (left.name, left.contact, left.address) == (right.name, right.contact, right.address)
    }
}
