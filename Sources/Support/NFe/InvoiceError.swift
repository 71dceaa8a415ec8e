/// The reason why a file can't be booked as a supplier's invoice.
package struct InvoiceError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The kinds of refusal, by the names that JSON shows.
    package enum Reason: String, CaseIterable, Sendable {
        case tooLarge = "FILE_TOO_LARGE"
        case tooDeep = "FILE_TOO_DEEP"
        case notXML = "NOT_XML"
        case otherEncoding = "OTHER_ENCODING"
        case hasDoctype = "HAS_DTD"
        case notAnInvoice = "NOT_AN_INVOICE"
        case otherVersion = "OTHER_VERSION"
        case invalidField = "INVALID_FIELD"
        case test = "TEST_INVOICE"
        case unauthorized = "NOT_AUTHORIZED"
        case cancelled = "CANCELLED_INVOICE"
        case cancelledAfterBooking = "CANCELLED_AFTER_BOOKING"
        case consumerReceipt = "CONSUMER_RECEIPT"
        case returnOfGoods = "RETURN_INVOICE"
        case correction = "CORRECTION_INVOICE"
        case inbound = "INBOUND_INVOICE"
        case ownInvoice = "OWN_INVOICE"
        case choiceRefused = "CHOICE_REFUSED"
    }

    package let reason: Reason
    /// The cause and the remedy, in English.
    package let description: String
    /// The key of an invoice that was cancelled, and that may have been booked before.
    package let cancelledKey: String?

    package init(_ reason: Reason, _ description: String, cancelledKey: String? = nil) {
        self.reason = reason
        self.description = description
        self.cancelledKey = cancelledKey
    }
}
