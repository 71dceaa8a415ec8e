package import Ledger

/// A price that was changed here and isn't in the ledger yet.
package struct PriceEdit: Equatable, Sendable {
    /// The request id, which stays the same across retries.
    package var request: RequestID
    package var sku: SKU
    /// The new price, or nil to return to the catalogue's price.
    package var price: Money?
    /// The store's price before the edit, with which the ledger detects a concurrent change.
    package var base: Money?

    /// Returns the command that submits this edit to the ledger.
    func command(at location: LocationID) -> Command {
        .setOffer(
            SetOffer(
                sku: sku,
                location: location,
                price: price,
                fields: .price,
                basePrice: base.map { .price($0) } ?? .nothing
            )
        )
    }
}
