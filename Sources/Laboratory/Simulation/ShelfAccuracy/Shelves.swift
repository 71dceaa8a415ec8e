import Ledger
import NodeInterface

/// The stores' physical shelves: the ground truth for judging lookups and orders, independent of the ledger.
///
/// An order waits for units at the store that its customer chose, even as a request. A backing is only the ledger's
/// precaution, so its units stay free here, and every sale that it prevents counts against the ledger.
struct Shelves {
    /// One item at one store.
    struct Name: Hashable, Sendable {
        let store: Int
        let sku: SKU
    }

    struct Units: Sendable {
        let shelf: Name
        let quantity: Quantity
    }

    struct Order: Sendable {
        let units: Units
        /// Whether the shelf had a free unit when the customer looked.
        let isPossible: Bool
    }

    struct Basket {
        let units: Units
        /// Whether no order is waiting for any of the units.
        let isPossible: Bool
    }

    /// The units on each store's shelves.
    private(set) var units: [[SKU: Quantity]]
    private(set) var accuracy: ShelfAccuracy
    /// The units that orders are waiting for.
    private var unpicked: [Name: Quantity] = [:]

    init(units: [[SKU: Quantity]], accuracy: ShelfAccuracy) {
        self.units = units
        self.accuracy = accuracy
    }

    var areAllOrdersDone: Bool { unpicked.values.allSatisfy { $0 == 0 } }

    private subscript(shelf: Name) -> Quantity {
        get { units[shelf.store][shelf.sku, default: 0] }
        set { units[shelf.store][shelf.sku] = newValue }
    }

    private func free(_ shelf: Name) -> Quantity {
        max(0, self[shelf] - unpicked[shelf, default: 0])
    }

    mutating func judgeLookup(of shelf: Name, shown: Quantity, isMarkedOffline: Bool = false) {
        let there = min(free(shelf), Availability.shownMax)
        accuracy.lookups += 1
        if shown != there { accuracy.numberDiffered += 1 }
        guard (shown > 0) != (there > 0) else { return }
        if shown > 0 { accuracy.shownNotThere += 1 } else { accuracy.thereNotShown += 1 }
        if isMarkedOffline { accuracy.wrongMarkedOffline += 1 }
    }

    /// Returns the order that an online customer places, or nil if nothing is offered.
    mutating func order(_ shelf: Name, wanted: Quantity, offered: Quantity) -> Order? {
        let units = Units(shelf: shelf, quantity: min(wanted, offered))
        let order = Order(units: units, isPossible: free(shelf) > 0)
        if order.isPossible { accuracy.possibleOrders += 1 }
        if units.quantity > 0 { return order }
        refuse(order)
        return nil
    }

    mutating func refuse(_ order: Order) {
        if order.isPossible { accuracy.refusedOrders += 1 }
    }

    /// Accepts an order, which is promised unless it is a request without a backing.
    mutating func accept(_ order: Order, isPromised: Bool = true) {
        if isPromised { accuracy.promisedOrders += 1 }
        unpicked[order.units.shelf, default: 0] += order.units.quantity
    }

    /// Ends a request, which now waits for `parts`, or was declined if there are none.
    mutating func decide(_ order: Order, wasPromised: Bool, parts: [Units], milliseconds: Int) {
        accuracy.decisionWaits.append(milliseconds)
        unpicked[order.units.shelf, default: 0] -= order.units.quantity
        for part in parts { unpicked[part.shelf, default: 0] += part.quantity }
        if parts.isEmpty {
            accuracy.declinedRequests += 1
            if !order.isPossible { accuracy.possibleOrders += 1 }
            if wasPromised { accuracy.unfilledOrders += 1 }
        } else {
            if !wasPromised { accuracy.promisedOrders += 1 }
            if parts.contains(where: { $0.shelf != order.units.shelf }) {
                accuracy.servedFromBacking += 1
            }
        }
    }

    /// Takes an order's units from a shelf.
    ///
    /// Returns false, and takes none, if some are missing.
    mutating func pick(_ part: Units) -> Bool {
        unpicked[part.shelf, default: 0] -= part.quantity
        guard self[part.shelf] >= part.quantity else {
            accuracy.unfilledOrders += 1
            return false
        }
        self[part.shelf] -= part.quantity
        return true
    }

    /// Returns what a customer in the store brings to the till, or nil if the shelf is empty.
    func basket(_ shelf: Name, wanted: Quantity) -> Basket? {
        let quantity = min(wanted, self[shelf])
        guard quantity > 0 else { return nil }
        let units = Units(shelf: shelf, quantity: quantity)
        return Basket(units: units, isPossible: quantity <= free(shelf))
    }

    mutating func finish(_ basket: Basket, isSold: Bool) {
        if isSold { self[basket.units.shelf] -= basket.units.quantity }
        guard basket.isPossible else { return }
        accuracy.possibleTillSales += 1
        if !isSold { accuracy.refusedTillSales += 1 }
    }
}
