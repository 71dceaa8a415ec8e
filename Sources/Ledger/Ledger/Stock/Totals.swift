extension LedgerLimits {
    /// The bound on totals of quantities or money: a total of this size or more, of either sign, is too large.
    public static let totalMax: Int64 = 1_000_000_000_000_000_000
}

/// Adds up any number of quantities or amounts, whose exact sum can exceed 64 bits.
///
/// A total is either exact or too large. Once it is too large it stays so, whatever is added or subtracted, so one
/// check at the end covers all steps. A total that is too large must be refused or left out, and never shown.
extension Int64 {
    package var isTooLarge: Bool { magnitude >= LedgerLimits.totalMax.magnitude }

    /// This total, or nil if it is too large.
    package var ifExact: Int64? { isTooLarge ? nil : self }

    package func plus(_ other: Int64) -> Int64 {
        guard !isTooLarge, !other.isTooLarge else { return LedgerLimits.totalMax }
        return (self + other).ifExact ?? LedgerLimits.totalMax
    }

    package func minus(_ other: Int64) -> Int64 { plus(0 &- other) }

    package mutating func add(_ other: Int64) { self = plus(other) }
}
