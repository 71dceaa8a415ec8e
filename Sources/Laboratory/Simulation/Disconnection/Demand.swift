package import Ledger

/// One customer's demand for a quantity of one item, at a given time.
package struct Demand: Equatable, Sendable {
    /// The sales channel through which the customer buys.
    package enum Channel: Sendable {
        /// At the store, with the goods in hand.
        case store
        /// Online, for the store to hand over or ship.
        case online
    }

    /// Seconds since the Unix epoch.
    package var time: Int64
    package var sku: SKU
    package var quantity: Quantity
    package var channel: Channel
    /// An id that is the same for all lines of one invoice.
    package var invoice: UInt64

    package init(time: Int64, sku: SKU, quantity: Quantity, channel: Channel, invoice: UInt64) {
        self.time = time
        self.sku = sku
        self.quantity = quantity
        self.channel = channel
        self.invoice = invoice
    }
}

/// How a retailer keeps a store and its digital channel from selling the same unit twice.
package enum DisconnectionStrategy: String, CaseIterable, Sendable {
    /// There is no protection: both channels sell from the stock that they believe is there.
    case sharedPool
    /// The online channel sells only the stock above a buffer of a fifth of the week's opening stock.
    case safetyStock
    /// While it is offline, the store sells only its allotment.
    case allotments
    /// The store has an allotment, but also sells beyond it to a customer with the goods in hand.
    case allotmentsOverdrawn
}

/// The sales, lost sales and oversold units of one or more simulated weeks.
package struct DisconnectionOutcome: Equatable, Sendable {
    /// Units that customers wanted.
    package var wanted: Quantity = 0
    /// Units that were sold at the store.
    package var soldAtStore: Quantity = 0
    /// Units that were sold online and handed over.
    package var soldOnline: Quantity = 0
    /// Units that were refused at the store.
    package var lostAtStore: Quantity = 0
    /// Units that were refused online.
    package var lostOnline: Quantity = 0
    /// Units that were promised online although the store had already sold them.
    package var oversold: Quantity = 0
    /// The number of accepted online orders.
    package var orders = 0
    /// The number of accepted online orders that had to be cancelled.
    package var cancelledOrders = 0

    package init() {}

    static func += (left: inout Self, units: Self) {
        left.wanted += units.wanted
        left.soldAtStore += units.soldAtStore
        left.soldOnline += units.soldOnline
        left.lostAtStore += units.lostAtStore
        left.lostOnline += units.lostOnline
        left.oversold += units.oversold
        left.orders += units.orders
        left.cancelledOrders += units.cancelledOrders
    }
}
