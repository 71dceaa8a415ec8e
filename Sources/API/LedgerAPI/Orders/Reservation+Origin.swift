import Foundation
import Ledger

extension Reservation {
    /// Whether the order came from ``BookPaidOrder``.
    package var isBookedElsewhere: Bool {
        booking != nil || owner.kind == .order && owner.reference.text == id.text && isPaid
    }

    /// Whether the id, unlike a cart's, can be guessed, which would show the owner and the payments to anyone.
    package var isHiddenFromVisitors: Bool { UUID(uuidString: id.text) == nil }
}
