package import Ledger

/// The demand that was lost or disturbed in one way and for one cause.
package struct LostSales: Equatable, Sendable {
    /// What happened to the demand; the raw values are stored, and are the API's words.
    package enum Outcome: String, CaseIterable, Sendable {
        /// A sale or a cart was refused, or a cart lost its hold.
        case refused = "REFUSED"
        /// A request to an offline store could not be served.
        case declined = "DECLINED"
        case cancelled = "CANCELLED"
        /// An order went to another location, so this one lost the sale, and the chain didn't.
        case moved = "MOVED"
    }

    package enum Cause: String, CaseIterable, Sendable {
        /// The units were at a store that was offline.
        case outage = "OUTAGE"
        /// The ledger had units that weren't found, counted or fit for sale.
        case missingUnit = "MISSING_UNIT"
        /// A store sold or shipped units that were promised to an order.
        case beyondAllotment = "BEYOND_ALLOTMENT"
        /// The units were there, but were taken by or kept for another sales channel.
        case anotherChannel = "ANOTHER_CHANNEL"
        case soldOut = "SOLD_OUT"
        /// The stock was in order, so it was somebody's choice, or a lack of payment.
        case other = "OTHER"
    }

    /// The number of orders and refused requests.
    package var count: Int64 = 0
    /// The units, as ``Measure/units(in:)`` counts them.
    package var units: Quantity = 0
    /// The units that have neither an agreed nor a present price, and that ``money`` lacks.
    package var unpricedUnits: Quantity = 0
    /// The amount in each currency, in alphabetical order.
    package private(set) var money: [Money] = []

    package init() {}

    package mutating func add(_ other: LostSales) {
        count.add(other.count)
        units.add(other.units)
        unpricedUnits.add(other.unpricedUnits)
        for amount in other.money { add(amount) }
    }

    mutating func add(_ amount: Money) {
        let index = money.firstIndex { $0.currency >= amount.currency } ?? money.count
        if index < money.count, money[index].currency == amount.currency {
            money[index].amount.add(amount.amount)
        } else {
            money.insert(amount, at: index)
        }
    }
}
