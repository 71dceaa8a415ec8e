/// The name and contact details of the person who receives an order.
///
/// This is personal data, shown only to callers with the `AccessNeed.books` permission. It is a class so that the many
/// reservations without a recipient stay small.
public final class Recipient: Equatable, Sendable {
    public let name: String
    /// A telephone number or an e-mail address.
    public let contact: String
    /// The delivery address, or an empty string if the customer picks the order up.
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
