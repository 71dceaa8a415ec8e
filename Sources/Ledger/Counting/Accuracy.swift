/// The share of stock records that are right, as a random sample of them estimates it.
package struct Accuracy: Equatable, Sendable {
    /// The normal quantile of a two-sided confidence of 95 %.
    private static let quantile = 1.959_964

    /// The number of random items that were counted.
    package private(set) var counts: Int64 = 0
    /// The number of those that agreed with the ledger.
    package private(set) var right: Int64 = 0

    package init() {}

    package mutating func add(isRight: Bool) {
        counts += 1
        if isRight { right += 1 }
    }

    package mutating func add(_ other: Accuracy) {
        counts += other.counts
        right += other.right
    }

    /// The share with its 95 % confidence interval, or nil without any count.
    ///
    /// The interval is Wilson's, which stays honest for few counts and for shares near 1.
    package var estimate: (share: Double, lower: Double, upper: Double)? {
        guard counts > 0 else { return nil }
        let size = Double(counts)
        let (share, pull) = (Double(right) / size, Self.quantile * Self.quantile / size)
        let middle = (share + pull / 2) / (1 + pull)
        let margin = (pull * (share * (1 - share) + pull / 4)).squareRoot() / (1 + pull)
        return (share, right == 0 ? 0 : middle - margin, right == counts ? 1 : middle + margin)
    }
}
