package import Ledger

/// What the ledger has of one item, for one channel.
package struct LedgerItem: Equatable, Sendable {
    /// The item's present SKU.
    package var sku: SKU
    package var measure: Measure
    /// The price at the channel's price location, or else the item's own.
    package var price: Money?
    /// The stock at those of the channel's locations that have ever had the item.
    package var stock: [LocationID: OnlineStock]

    package init(sku: SKU, measure: Measure, price: Money?, stock: [LocationID: OnlineStock]) {
        (self.sku, self.measure, self.price, self.stock) = (sku, measure, price, stock)
    }
}

/// Some orders and items, which include every write that was acknowledged before they were asked for.
package struct LedgerView: Equatable, Sendable {
    package var orders: [ReservationID: Reservation] = [:]
    /// The items by the SKU that was asked for, which may be a former one.
    package var items: [SKU: LedgerItem] = [:]

    package init() {}

    func item(_ shopSKU: String) -> LedgerItem? { items[SKU(unchecked: shopSKU)] }
}

/// The parts of the ledger that have changed.
package struct LedgerNotice: Equatable, Sendable {
    /// The items whose stock or price may have changed.
    package var items: Set<SKU> = []
    /// Those of `items` that a customer has bought or reserved.
    package var sold: Set<SKU> = []
    package var orders: Set<ReservationID> = []
    /// The channel's orders that were seen to be open, which a voided hand-over makes a finished one again.
    package var openOrders: Set<ReservationID> = []
    /// Whether an item was created or edited, after which an unknown SKU may be known.
    package var editsCatalogue = false
    /// Whether any item may have changed, as when a store goes offline.
    package var concernsAllItems = false
    /// Whether changes may have been missed, of orders too.
    package var hasGap = false

    package init() {}
}
