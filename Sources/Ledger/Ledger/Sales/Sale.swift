/// The quantities of one item at one location within a sale.
public struct SaleLine: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    /// The number of units sold.
    public var sold: Quantity
    /// The number of units returned, which never exceeds `sold`.
    public var returned: Quantity
    public init(sku: SKU, location: LocationID, sold: Quantity, returned: Quantity = 0) {
        self.sku = sku
        self.location = location
        self.sold = sold
        self.returned = returned
    }
}

/// The prices and the payment that a till reported with a sale.
public struct SaleReceipt: Equatable, Sendable {
    /// The unit price of each line of the sale, or an empty list if the till reported none.
    public var prices: [Money]
    public var payment: Payment?
    /// The amount that was charged for each line, or an empty list if that is its price times its quantity.
    public var totals: [Int64]

    public init(prices: [Money], payment: Payment?, totals: [Int64] = []) {
        self.prices = prices
        self.payment = payment
        self.totals = totals
    }

    /// Returns the amount that was charged for the whole `quantity` of a line, or nil if the line has no price.
    ///
    /// It is also nil if the amount is too large, which a till can report for a sale without a payment.
    public func total(ofLine index: Int, quantity: Quantity) -> Money? {
        guard index < prices.count else { return nil }
        guard index < totals.count else {
            let total = Measure.piece.total(of: quantity, at: prices[index])
            return total.amount.isTooLarge ? nil : total
        }
        return Money(amount: totals[index], currency: prices[index].currency)
    }
}

/// The goods that were sold by one `Sell` command.
///
/// Until its first return, a sale has no record of its own and is rebuilt from the journal row that created it.
public struct Sale: Equatable, Sendable {
    /// The id that the client chose, or else the id of the sale's request.
    public var id: SaleID
    /// One line per SKU and location, in the order of their first appearance in the request.
    public var lines: [SaleLine]
    /// The version, which starts at 1 and increases with each return.
    public var version: UInt64
    /// The till's receipt, or nil if there was none, or if a return before ``FeatureVersion/thirdRelease`` dropped it.
    public var receipt: SaleReceipt?
    /// The returns that had an id or a refund, oldest first.
    public var refunds: [Refund] = []
    /// The costed units of each line that were not returned, or an empty list if there are none.
    var costs: [CostedUnits] = []
    public init(id: SaleID, lines: [SaleLine], version: UInt64) {
        self.id = id
        self.lines = lines
        self.version = version
    }
}
