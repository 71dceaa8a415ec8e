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
    /// Whether the order is delivered rather than picked up, which is known even after redaction.
    public let isDelivery: Bool

    public init(name: String, contact: String, address: String = "") {
        self.name = name
        self.contact = contact
        self.address = address
        isDelivery = !address.isEmpty
    }

    /// Creates a redacted recipient.
    public init(redactedForDelivery isDelivery: Bool) {
        (name, contact, address) = ("", "", "")
        self.isDelivery = isDelivery
    }

    /// The recipient without any text, as reservations and journal rows hold it from ``FeatureVersion/thirdRelease`` on.
    public var redacted: Recipient {
        isRedacted ? self : Recipient(redactedForDelivery: isDelivery)
    }

    /// Whether the recipient has no text, because the text is stored elsewhere or was erased.
    public var isRedacted: Bool { name.isEmpty && contact.isEmpty && address.isEmpty }

    public static func == (left: Recipient, right: Recipient) -> Bool {
        (left.name, left.contact, left.address, left.isDelivery)
            == (right.name, right.contact, right.address, right.isDelivery)
    }
}

extension Validation {
    mutating func check(_ recipient: Recipient) {
        for (text, field) in [
            (recipient.name, "recipient.name"), (recipient.contact, "recipient.contact"),
        ] {
            require(text.utf8.contains { $0 != 0x20 }, field, "must not be empty")
            check(name: text, field)
        }
        check(name: recipient.address, "recipient.address")
    }
}
