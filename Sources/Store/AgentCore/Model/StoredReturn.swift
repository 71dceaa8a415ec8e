package import Ledger

/// A return that the agent has sent to the ledger, or is about to send, and whose answer it hasn't recorded yet.
///
/// The ledger may book the refund at any moment, so the agent must finish the return even after a crash.
package struct StoredReturn: Equatable, Sendable {
    package var request: RequestID
    /// A hash of the till's request.
    package var digest: UInt64
    /// The id by which the ledger recognizes the return, unless the till chose one.
    package var returnID: Reference
    /// The return with its refund.
    package var goods: EncodedFact
    /// Whether the refund has one of the agent's receipt numbers, and not a number that the caller chose.
    package var hasReceipt: Bool
    /// For an exchange, the sale with its prices and its numbered payment.
    package var sale: EncodedFact?
}

/// A return that the ledger booked as a command, so that the outbox has no row for it.
package struct CheckedReturn: Equatable, Sendable {
    /// The return as a fact, which is sent only if the ledger is restored from an older backup.
    package var fact: EncodedFact
    /// The sequence of the agent's last fact at that time, so a ledger with any later fact has the return too.
    package var afterSequence: UInt64
    /// The ledger's time when the return was recorded.
    package var time: LogTime
    /// The till's request and its answer, or nil for an exchange, whose sale has them.
    package var till: AnsweredTill?
    /// Whether a restore has already put the fact into the outbox.
    package var isRepeated = false
}
