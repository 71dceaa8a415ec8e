/// An order of a shop as it is now.
///
/// Amounts are in minor units of `currency`, with tax, and not negative.
package struct ShopOrder: Equatable, Sendable {
    package enum Status: String, Codable, CaseIterable, Sendable {
        /// The customer waits for the goods, whether or not the order is paid.
        case open
        case shipped
        case cancelled
    }

    package struct Line: Equatable, Sendable {
        /// The shop's SKU: nil for a line without goods, such as a fee or a download, and empty for goods that lack one.
        package var sku: String?
        /// The units that the customer gets, without those that were refunded before they were shipped.
        package var quantity: ShopQuantity
        /// The amount that these units cost together, after the line's own discounts.
        package var total: Int64
        /// Whether the shop has lowered its stock number by these units.
        ///
        /// If not, it holds them apart and does so later.
        package var isSubtracted: Bool
        /// The ids of the line and of its product, if the shop shows the product's present SKU and not the one it sold.
        ///
        /// The ids of a deleted product are left out.
        package var ids: [Int] = []

        package init(sku: String?, quantity: ShopQuantity, total: Int64, isSubtracted: Bool) {
            (self.sku, self.quantity) = (sku, quantity)
            (self.total, self.isSubtracted) = (total, isSubtracted)
        }
    }

    /// Money that the shop received or paid back.
    package struct Transaction: Equatable, Sendable {
        /// Any text that identifies the transaction within its order, and never changes.
        package var id: String
        package var amount: Int64

        package init(id: String, amount: Int64) { (self.id, self.amount) = (id, amount) }
    }

    /// The person who gets the goods.
    ///
    /// The core cleans and shortens the texts.
    package struct Customer: Equatable, Sendable {
        package var name: String
        package var contact: String
        /// The delivery address, or an empty string for a pick-up.
        package var address: String

        package init(name: String, contact: String, address: String) {
            (self.name, self.contact, self.address) = (name, contact, address)
        }
    }

    /// The key by which the adapter finds the order again.
    ///
    /// The ledger's order is `SHOP:NUMBER`.
    package var number: String
    /// A number that rises with the order's changes, such as the time of the last.
    ///
    /// Two states may share one.
    package var revision: UInt64
    package var status: Status
    package var currency: String
    package var lines: [Line]
    package var shipping: Int64 = 0
    /// The discount on the whole order that the lines' totals don't include.
    package var discount: Int64 = 0
    /// All that the shop has received, before refunds, or nil while the order is unpaid.
    package var payment: Transaction?
    /// Whether the shop doesn't store the amount that was paid, so that the payment's is the order's present total.
    package var assumesPaidAmount = false
    /// All refunds so far.
    package var refunds: [Transaction] = []
    package var customer: Customer?
    /// Whether the order was shipped at some time, as far as the shop tells.
    package var wasShipped = false
    /// Whether the order was placed before the first read.
    ///
    /// If it is first seen shipped or cancelled, it isn't booked.
    package var predatesFirstRead = false
    /// Whether the shop has put the order away, and may no longer show all of it.
    ///
    /// That changes no order that was finished.
    package var isArchived = false
    /// Why the adapter can't read the order, with the remedy.
    ///
    /// Only `number` and `predatesFirstRead` count then.
    package var defect: String?

    package init(number: String, revision: UInt64, status: Status, currency: String, lines: [Line])
    {
        (self.number, self.revision, self.status) = (number, revision, status)
        (self.currency, self.lines) = (currency, lines)
    }

    /// Creates an order that can't be read, so that it neither stops the others nor is dropped.
    package init(number: String, defect: String) {
        self.init(number: number, revision: 0, status: .open, currency: "", lines: [])
        self.defect = defect
    }
}

/// One page of a shop's orders.
package struct OrderPage: Equatable, Sendable {
    package var orders: [ShopOrder]
    /// The adapter's own text for the place after this page, which is stored and may be passed back days later.
    package var cursor: String
    /// Whether the next page can be read at once.
    ///
    /// Otherwise the read has reached the present.
    package var hasMore: Bool

    package init(orders: [ShopOrder], cursor: String, hasMore: Bool) {
        (self.orders, self.cursor, self.hasMore) = (orders, cursor, hasMore)
    }
}

/// The end that an order has had in the ledger, while it is still open in the shop.
package struct OrderReport: Equatable, Sendable {
    package enum End: Equatable, Sendable {
        /// Goods were handed over, and nothing is outstanding.
        case shipped
        /// Everything was cancelled. No money is paid back by this.
        case cancelled
    }

    package var number: String
    package var end: End

    package init(number: String, end: End) { (self.number, self.end) = (number, end) }
}
