package import Ledger

/// The sum of all partial counts of one item in the store's open count.
package struct OpenCountLine: Equatable, Sendable {
    /// The units that were found damaged or set aside.
    package struct Damage: Equatable, Sendable {
        package var counted: Quantity
        /// The book quantity of unavailable units when the first damaged unit was entered.
        package var book: Quantity
    }

    /// All units, good and damaged.
    package var total: CountLine
    /// The damaged units, or nil if no partial count entered any number.
    ///
    /// If this is nil, booking the count leaves the unavailable units unchanged.
    package var damage: Damage?
}
