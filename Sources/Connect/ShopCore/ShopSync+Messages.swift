package import Ledger

extension ShopSync {
    /// The next thing that the core needs done.
    ///
    /// Every effect but `wait` gets one ``Answer``.
    package enum Effect: Equatable, Sendable {
        /// Store these together, and answer `done`.
        case save(ShopProgress, [OrderRecord])
        /// Read the stored records of these orders, and answer `records`.
        case readRecords([ReservationID])
        /// Answered with `orders`.
        case readOrders(after: String?)
        case readOrdersByNumber([String])
        /// Answered with `products`.
        case listProducts(page: String?)
        case readProducts([ShopProduct])
        case write([ProductWrite])
        /// Answered with `done`.
        case report(OrderReport)
        case readLedger(orders: [ReservationID], items: [SKU])
        /// Send these commands, which are of different orders.
        case submit([Command])
        /// Nothing is to be done until this time, or until an ``Event``.
        case wait(until: LogTime)
    }

    package enum Answer: Sendable {
        case done
        case records([OrderRecord])
        /// Orders, with the stored records of those that have one.
        case orders(OrderPage, stored: [OrderRecord])
        case products(ProductPage)
        case written([ProductWrite.Result])
        case ledger(LedgerView)
        case submitted([CommandResult])
        /// The shop, the cluster or the disk failed, and the effect may or may not have happened.
        case failure(ShopFailure)
    }

    package enum CommandResult: Equatable, Sendable {
        case applied
        /// The refusal as a text for people, and as a value unless the command was invalid.
        case refused(String, Refusal?)
    }

    /// Something that happens without the core asking for it.
    package enum Event: Equatable, Sendable {
        case ledgerChanged(LedgerNotice)
        /// Compare all products, all open orders, and the orders that changed since the last comparison.
        case compare
        /// Send the falls to zero that are held back.
        case release
        /// Give up the order with this number, if it has a problem.
        case skip(String)
    }

    /// The core's state, for health checks and metrics.
    package struct Status: Equatable, Sendable {
        /// The causes for which some of the work is paused.
        package var failures: [String] = []
        /// The problems of single orders by their number, and of single products by their SKU.
        package var orderProblems: [String: String] = [:]
        package var productProblems: [String: String] = [:]
        package var followedOrders = 0
        package var products = 0
        package var unmatchedProducts = 0
        /// The comparisons and pushes that are waiting, without those that are held back.
        package var waitingProducts = 0
        package var heldProducts = 0
        /// The start of the last read that reached the shop's newest order.
        package var ordersReadAt: LogTime?
        package var bookings = 0
        package var writes = 0
        package var reports = 0
    }
}
