/// Counters of accepted and refused commands, expired holds and repeated facts.
///
/// The rules do the counting, so all nodes that apply the same entries get the same numbers.
public struct LedgerTally: Equatable, Sendable {
    /// The number of accepted commands by the raw value of their kind; a batch and each of its parts count.
    public private(set) var done = [UInt64](repeating: 0, count: Self.kinds)
    /// The number of refused commands by the raw value of the reason; a refused batch counts once.
    public private(set) var refused = [UInt64](repeating: 0, count: Refusal.Reason.allCases.count)
    /// The number of refused `Reserve` commands by the raw value of the reason.
    public private(set) var holdsRefused = [UInt64](
        repeating: 0,
        count: Refusal.Reason.allCases.count
    )
    /// The number of holds that expired.
    public private(set) var expired: UInt64 = 0
    /// The number of facts that an agent sent again after the ledger had accepted them.
    public private(set) var repeatedFacts: UInt64 = 0

    private static let kinds = JournalRow.Kind.allCases.count + 1

    public init() {}

    /// The number of accepted commands of this kind.
    public subscript(kind: JournalRow.Kind) -> UInt64 { done[Int(kind.rawValue)] }

    /// Counts one command as accepted or refused.
    mutating func count(_ kind: JournalRow.Kind, _ outcome: Outcome) {
        guard case .refused(let refusal) = outcome else {
            done[Int(kind.rawValue)] += 1
            return
        }
        let reason = refusal.reason.rawValue
        refused[reason] += 1
        if kind == .reserve { holdsRefused[reason] += 1 }
    }

    mutating func countExpiry() { expired += 1 }

    mutating func countRepeatedFact() { repeatedFacts += 1 }

    /// Adds another tally's counters to this one's.
    public mutating func add(_ other: LedgerTally) {
        for index in done.indices { done[index] += other.done[index] }
        for index in refused.indices { refused[index] += other.refused[index] }
        for index in holdsRefused.indices { holdsRefused[index] += other.holdsRefused[index] }
        expired += other.expired
        repeatedFacts += other.repeatedFacts
    }

    /// Resets all counters to zero without reallocating the arrays.
    public mutating func clear() {
        for index in done.indices { done[index] = 0 }
        for index in refused.indices { refused[index] = 0 }
        for index in holdsRefused.indices { holdsRefused[index] = 0 }
        expired = 0
        repeatedFacts = 0
    }
}

extension Refusal.Reason {
    /// The reason as a metric label, such as `insufficient_stock`.
    public var label: String {
        self == .maxTTLReached ? "max_ttl_reached" : snakeCase("\(self)")
    }
}

extension JournalRow.Kind {
    /// The kind as a metric label, such as `ship_transfer`.
    public var label: String {
        snakeCase("\(self)")
    }

    /// The kind's upper-case name, as used in the API and in output.
    package var word: String { Self.words[Int(rawValue) - 1] }

    private static let words = allCases.map {
        $0 == .returnGoods ? "RETURN" : $0.label.uppercased()
    }
}

private func snakeCase(_ text: String) -> String {
    text.reduce(into: "") { label, character in
        if character.isUppercase { label += "_" }
        label += character.lowercased()
    }
}
