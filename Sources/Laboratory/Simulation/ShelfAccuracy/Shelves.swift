import Ledger
import NodeInterface

/// Counts how often online stock differed from the shelves, and the orders and sales that this cost.
package struct ShelfAccuracy: Equatable, Sendable {
    package var lookups = 0
    /// Lookups that showed stock when the shelf had no free unit.
    package var shownNotThere = 0
    /// Lookups that showed no stock when the shelf had a free unit.
    package var thereNotShown = 0
    /// The wrong lookups whose answer said that the store was offline.
    package var wrongMarkedOffline = 0
    /// Lookups whose number differed from the shelf's free units, with both capped at the most that is ever shown.
    package var numberDiffered = 0
    /// Online orders for which the shelf had a free unit.
    package var possibleOrders = 0
    /// Online orders that were not placed or were refused, although the shelf had a free unit.
    package var lostOrders = 0
    package var acceptedOrders = 0
    /// Accepted orders whose units weren't all on the shelf when the store went to pick them.
    package var unfilledOrders = 0
    /// Baskets at the till whose units didn't belong to any accepted online order.
    package var possibleTillSales = 0
    /// Baskets that the till refused, although their units didn't belong to any accepted online order.
    package var refusedTillSales = 0

    package var wrongLookups: Int { shownNotThere + thereNotShown }
}

/// A store's physical shelves: the ground truth for judging lookups and orders, independent of the ledger.
struct Shelves {
    struct Order: Sendable {
        let sku: SKU
        let quantity: Quantity
        /// Whether the shelf had a free unit when the customer looked.
        let isPossible: Bool
    }

    struct Basket {
        let sku: SKU
        let quantity: Quantity
        /// Whether none of the units belongs to an accepted order.
        let isPossible: Bool
    }

    private(set) var units: [SKU: Quantity]
    private(set) var accuracy: ShelfAccuracy
    /// The units of accepted orders that the store hasn't picked yet.
    private(set) var unpicked: [SKU: Quantity] = [:]

    init(units: [SKU: Quantity], accuracy: ShelfAccuracy) {
        self.units = units
        self.accuracy = accuracy
    }

    private func free(_ sku: SKU) -> Quantity {
        max(0, units[sku, default: 0] - unpicked[sku, default: 0])
    }

    mutating func judgeLookup(of sku: SKU, shown: Quantity, isMarkedOffline: Bool = false) {
        let there = min(free(sku), Availability.shownMax)
        accuracy.lookups += 1
        if shown != there { accuracy.numberDiffered += 1 }
        guard (shown > 0) != (there > 0) else { return }
        if shown > 0 { accuracy.shownNotThere += 1 } else { accuracy.thereNotShown += 1 }
        if isMarkedOffline { accuracy.wrongMarkedOffline += 1 }
    }

    /// Returns the order that an online customer places, or nil if nothing is offered.
    mutating func order(_ sku: SKU, wanted: Quantity, offered: Quantity) -> Order? {
        let order = Order(sku: sku, quantity: min(wanted, offered), isPossible: free(sku) > 0)
        if order.isPossible { accuracy.possibleOrders += 1 }
        if order.quantity > 0 { return order }
        refuse(order)
        return nil
    }

    mutating func refuse(_ order: Order) {
        if order.isPossible { accuracy.lostOrders += 1 }
    }

    mutating func accept(_ order: Order) {
        accuracy.acceptedOrders += 1
        unpicked[order.sku, default: 0] += order.quantity
    }

    /// Takes an accepted order's units from the shelf.
    ///
    /// Returns false, and takes none, if some are missing.
    mutating func pick(_ order: Order) -> Bool {
        let left = unpicked[order.sku, default: 0] - order.quantity
        unpicked[order.sku] = left == 0 ? nil : left
        guard units[order.sku, default: 0] >= order.quantity else {
            accuracy.unfilledOrders += 1
            return false
        }
        units[order.sku, default: 0] -= order.quantity
        return true
    }

    /// Returns what a customer in the store brings to the till, or nil if the shelf is empty.
    func basket(_ sku: SKU, wanted: Quantity) -> Basket? {
        let quantity = min(wanted, units[sku, default: 0])
        guard quantity > 0 else { return nil }
        return Basket(sku: sku, quantity: quantity, isPossible: quantity <= free(sku))
    }

    mutating func finish(_ basket: Basket, isSold: Bool) {
        if isSold { units[basket.sku, default: 0] -= basket.quantity }
        guard basket.isPossible else { return }
        accuracy.possibleTillSales += 1
        if !isSold { accuracy.refusedTillSales += 1 }
    }
}
