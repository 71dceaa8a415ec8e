import Ledger

/// What is known of one of the shop's products.
///
/// The shop lowers its number before the connector sees the order. So whatever the number lacks beyond the orders seen
/// so far is a gap, which every write keeps until the order appears, or until it is certain that there is none.
struct ProductState: Sendable {
    /// The product as it was last read or written.
    var product: ShopProduct
    /// The number that the shop would have with only the orders seen so far, or nil until that is known after a start.
    var expected: ShopQuantity?
    /// The time at which the shop was last seen to change the number, or an order of the product.
    var changed: LogTime
    /// Whether the shop's number may differ from the one in `product`.
    var needsRead = false
    /// Whether a fall to zero is never held back, because a sale caused it or an operator released it.
    var mayEmpty = false
    var isListed = true
    /// Whether the ledger has no item for the product, which is then left alone.
    var isUnmatched = false
    /// The writes since either side last changed, which reveal a shop that doesn't keep what is written.
    var attempts: UInt8 = 0

    mutating func note(_ read: ShopProduct, at now: LogTime) {
        if read.stock != product.stock { changed = now }
        if read.stock == nil { expected = nil }
        product = read
    }

    /// Returns the price to write, if any.
    ///
    /// A product without a price gets none, since that could put it on sale.
    func price(for target: Int64?) -> Int64? {
        product.price == nil || product.price == target ? nil : target
    }

    /// Returns the number that the shop should have now, and the gap that it keeps, or nil if the shop has no number.
    ///
    /// All orders that changed the shop's number until `settled` have been seen. While the gap is unknown, it is nil,
    /// and the number doesn't rise.
    func stock(
        for target: ShopQuantity,
        settled: LogTime
    ) -> (number: ShopQuantity, gap: ShopQuantity?)? {
        guard let stock = product.stock else { return nil }
        guard changed > settled else { return (target, .zero) }
        guard let expected else { return (min(stock, target), nil) }
        let gap = max(.zero, expected - stock)
        return (max(min(.zero, stock), target - gap), gap)
    }
}
