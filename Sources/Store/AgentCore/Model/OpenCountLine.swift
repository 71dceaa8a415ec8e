package import Ledger

/// What the parts of the store's open count add up to for one item.
package struct OpenCountLine: Equatable, Sendable {
    /// The units that were found damaged or set aside.
    package struct Damage: Equatable, Sendable {
        package var counted: Quantity
        /// What the books had as unavailable when the first of them was entered.
        package var book: Quantity
    }

    /// All units, good and damaged.
    package var total: CountLine
    /// Nil if no part has given a number.
    ///
    /// Then booking leaves the unavailable units as they are.
    package var damage: Damage?
}
