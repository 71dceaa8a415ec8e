/// Something that a shop sells under a SKU of its own, such as a product or one of its variations.
package struct ShopProduct: Equatable, Sendable {
    package var sku: String
    /// The adapter's own short text for finding or writing the product, such as its id.
    package var handle: String
    /// The shop's stock number, or nil if the shop keeps none for this SKU; then none is written.
    package var stock: ShopQuantity?
    /// The regular price in minor units of the shop's currency, or nil if there is none; then none is written.
    package var price: Int64?

    package init(sku: String, handle: String = "", stock: ShopQuantity?, price: Int64?) {
        (self.sku, self.handle, self.stock, self.price) = (sku, handle, stock, price)
    }
}

/// One page of a shop's catalogue.
package struct ProductPage: Equatable, Sendable {
    package var products: [ShopProduct]
    /// The adapter's own text for the next page, or nil after the last.
    package var next: String?

    package init(products: [ShopProduct], next: String?) {
        (self.products, self.next) = (products, next)
    }
}

/// A change of one product, which is never sent twice: after any doubt, the product is read again.
package struct ProductWrite: Equatable, Sendable {
    package enum Result: Equatable, Sendable {
        case written
        /// Nothing was written, because the stock number is no longer the one that was read, or the product is gone.
        case outdated
        /// The shop refused this product's change, for the given reason.
        case refused(String)
    }

    /// The product as it was read a moment ago, whose `stock` is the value to compare with.
    package var product: ShopProduct
    /// The new stock number, or nil to leave it.
    package var stock: ShopQuantity?
    /// The new regular price, or nil to leave it.
    package var price: Int64?

    package init(product: ShopProduct, stock: ShopQuantity?, price: Int64?) {
        (self.product, self.stock, self.price) = (product, stock, price)
    }
}
