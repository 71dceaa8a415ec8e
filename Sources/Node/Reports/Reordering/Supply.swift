import Ledger
import LedgerDatabase
import LedgerQueries
import SQLiteSupport

/// Where each item can be bought, and what is already drafted or ordered.
struct Supply {
    struct Source {
        let supplier: Supplier
        let item: SupplierItem

        /// Whether this source is cheaper by the unit, or else quicker; one without a cost, or with 0, comes last.
        func isBetter(than other: Source) -> Bool {
            func rank(_ source: Source) -> (Double, UInt32, String) {
                let exact = source.item.exactPackCost ?? 0
                let cost = exact > 0 ? Double(exact) / Double(source.item.packSize) : .infinity
                return (cost, source.supplier.leadDays, source.supplier.id.text)
            }
            return rank(self) < rank(other)
        }
    }

    /// The open units of a purchase order's line that are expected on a certain day.
    struct DatedLine {
        let quantity: Quantity
        let due: Day
        let isPlaced: Bool
    }

    /// What is planned for one level.
    struct Plans {
        /// The units that drafts and unshipped transfers will bring.
        var draftedIn: Quantity = 0
        /// The units that unshipped transfers will take away.
        var draftedOut: Quantity = 0
        var orders: [DatedLine] = []
    }

    /// The lead time of an item that no supplier has.
    static let leadDaysDefault = Int64(Supplier.leadDaysIfUnknown)

    private(set) var sources: [ItemKey: Source] = [:]
    private var plans: [SKU: [LocationID: Plans]] = [:]

    /// - Precondition: A read transaction is open.
    init(_ ledger: DatabaseReader) throws(DatabaseError) {
        do { try read(ledger) } catch {
            throw error as? DatabaseError ?? DatabaseError(.corrupt, "\(error)")
        }
    }

    /// Returns the plans for an item at a location, including those of documents from before it was renamed.
    func plans(for item: Item, at location: LocationID) -> Plans {
        var all = plans[item.sku]?[location] ?? Plans()
        for alias in item.aliases {
            guard let more = plans[alias]?[location] else { continue }
            all.draftedIn += more.draftedIn
            all.draftedOut += more.draftedOut
            all.orders += more.orders
        }
        return all
    }

    private mutating func read(_ ledger: DatabaseReader) throws {
        let currency = try ledger.costCurrency() ?? ledger.settings().currency
        try ledger.forEachSupplierItem { supplier, key, item in
            // The ledger would refuse an order in another currency.
            guard currency.isEmpty || supplier.currency == currency else { return }
            let source = Source(supplier: supplier, item: item)
            if sources[key].map(source.isBetter) ?? true { sources[key] = source }
        }
        try ledger.forEachOpenPurchaseOrder { order in
            for line in order.lines where line.open > 0 {
                edit(line.sku, at: order.location) { plans in
                    // The lines of a placed order count as incoming.
                    if !order.isExpected { plans.draftedIn += line.open }
                    guard let due = order.expected.map({ Day($0.days) }) else { return }
                    plans.orders.append(
                        DatedLine(quantity: line.open, due: due, isPlaced: order.isExpected)
                    )
                }
            }
        }
        try ledger.forEachOpenTransfer { transfer in
            for line in transfer.lines where line.unshipped > 0 {
                edit(line.sku, at: transfer.to) { $0.draftedIn += line.unshipped }
                edit(line.sku, at: transfer.from) { $0.draftedOut += line.unshipped }
            }
        }
    }

    private mutating func edit(_ sku: SKU, at location: LocationID, _ body: (inout Plans) -> Void) {
        body(&plans[sku, default: [:]][location, default: Plans()])
    }
}
