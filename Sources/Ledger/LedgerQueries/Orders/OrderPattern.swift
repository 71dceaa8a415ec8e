package import Ledger

/// Matches orders in memory as ``OrderSearch`` does in the database: by number in any spelling, name or contact.
package struct OrderPattern: Sendable {
    private let numbers: [Reference]
    private let recipient: RecipientPattern

    package init(_ typed: String) {
        let text = OrderNumber.trimmed(typed)
        numbers = Reference(text).map { [$0] + OrderNumber.alternatives(to: $0) } ?? []
        recipient = RecipientPattern(text)
    }

    package func matches(_ order: Reservation) -> Bool {
        numbers.contains { $0 == order.orderReference || $0.text == order.id.text }
            || order.recipient.map(recipient.matches) == true
    }
}
