package import Ledger
import SQLiteSupport

// The parts that the rows of several lists share.

/// The properties of an item that a list shows beside its stock.
package struct ItemLabel: Equatable, Sendable {
    package var sku: SKU
    /// The item's ``Item/displayName``, which tells the variants of a product apart.
    package var title: String
    package var isArchived: Bool
    package var measure = Measure.piece
    /// The percentage by which a hand-over may differ from the order.
    package var tolerance: Int64 = 0
    /// The product of which the item is a variant, or an empty string.
    package var product = ""
    package var productTitle = ""
    var unitChanges: [UnitChange] = []
}

/// A location with its agent, if it has one.
package struct Site: Equatable, Sendable {
    package var location: Location
    package var agent: StoreAgent?

    /// The time up to which the ledger has the store's sales, or nil if it has no agent or has never reported.
    package var knownThrough: LogTime? {
        agent.flatMap { $0.knownThrough.microseconds > 0 ? $0.knownThrough : nil }
    }
}

/// The times at which an order or a transfer was created and last changed.
package struct DocumentTimes: Equatable, Sendable {
    package var created: LogTime?
    package var changed: LogTime?
}

/// An item's stock, added up over several locations.
package struct StockTotal: Equatable, Sendable {
    package var onHand: Quantity = 0
    package var reserved: Quantity = 0
    package var allotted: Quantity = 0
    package var unavailable: Quantity = 0
    package var incoming: Quantity = 0

    package var sellable: Quantity { onHand - reserved - unavailable }

    mutating func add(_ level: StockLevel) throws(DatabaseError) {
        onHand.add(level.onHand)
        reserved.add(level.reserved)
        allotted.add(level.allotted)
        unavailable.add(level.unavailable)
        incoming.add(level.incoming)
        guard !onHand.isTooLarge, !reserved.isTooLarge, !allotted.isTooLarge,
            !unavailable.isTooLarge, !incoming.isTooLarge
        else { throw .tooLarge }
    }
}

extension StockLevel {
    /// The units that are neither promised nor damaged, including those that are allotted to the store's tills.
    package var sellable: Quantity { available + allotted }
}
