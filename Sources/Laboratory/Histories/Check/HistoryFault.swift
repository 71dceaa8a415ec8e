/// A violation in a history that no correct ledger could have produced, with a readable description.
package struct HistoryFault: Hashable, Sendable, CustomStringConvertible {
    /// The guarantee that was violated.
    package enum Kind: String, Sendable {
        /// No order of the operations explains the answers that clients received.
        case notLinearizable
        /// The search ran out of steps, or the history contains something that it can't check.
        case undecided
        /// Positions or log times contradict the real-time order of the calls.
        case positionOrder
        /// The answers to two different requests name the same log position.
        case positionShared
        /// One request got different answers, or more than one answer that wasn't marked as a replay.
        case answerChanged
        /// Replaying the commands in position order gives a different answer.
        case witnessDiffers
        /// A read is staler than the bound that it reported or was asked for.
        case staleness
        /// A session read doesn't include the position that it was asked to include.
        case sessionBehind
        /// Stock appeared or vanished.
        case stockNotConserved
    }

    package let kind: Kind
    /// A description of what was observed and what was expected.
    package let description: String
    /// The calls involved, in id order.
    package let calls: [CallID]

    init(_ kind: Kind, _ description: String, calls: [CallID]) {
        self.kind = kind
        self.description = "\(kind.rawValue): \(description)"
        self.calls = calls.sorted()
    }
}
