/// Decides when two numbers for one shelf are the same, and when a difference is too large to book unconfirmed.
package struct CountTolerance: Sendable {
    /// The quantity of one whole unit, or nil for an item that is sold by the piece.
    private let measuredUnit: Int64?

    package init(measuredUnit: Int64?) { self.measuredUnit = measuredUnit }

    /// Whether a difference from `quantity` is none; no two weighings are equal, so those may differ by 2 %.
    package func ignores(_ difference: Int64, in quantity: Int64) -> Bool {
        difference.magnitude <= (measuredUnit == nil ? 0 : quantity.magnitude / 50)
    }

    /// Whether a count can be booked: it differs little from the ledger, or as much as the count before it did.
    ///
    /// A difference is large if it exceeds a quarter of the ledger's number, or five whole units.
    package func accepts(_ counted: Int64, book: Int64, previousDifference: Int64?) -> Bool {
        let difference = counted - book
        let small = min(book.magnitude / 4, 5 * (measuredUnit ?? 1).magnitude)
        return difference.magnitude <= small || ignores(difference, in: book)
            || previousDifference.map { ignores(difference - $0, in: counted) } == true
    }
}
