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
    /// Online orders for which the shelf had a free unit, and any other requests that were declined.
    package var possibleOrders = 0
    /// Online orders that were not placed or were refused, although the shelf had a free unit.
    package var refusedOrders = 0
    /// Orders that were confirmed, or were requests with a backing.
    package var promisedOrders = 0
    /// Promised orders that were declined, or whose units weren't all on the shelf when staff went to pick them.
    package var unfilledOrders = 0
    /// The milliseconds from each request to its decision.
    package var decisionWaits: [Int] = []
    package var declinedRequests = 0
    /// Requests that got some of their units from another store.
    package var servedFromBacking = 0
    /// Baskets at the till whose units no online order was waiting for.
    package var possibleTillSales = 0
    /// Baskets that the till refused, although no online order was waiting for their units.
    package var refusedTillSales = 0

    package var wrongLookups: Int { shownNotThere + thereNotShown }
    package var lostOrders: Int { refusedOrders + declinedRequests }
    package var requests: Int { decisionWaits.count }
}
