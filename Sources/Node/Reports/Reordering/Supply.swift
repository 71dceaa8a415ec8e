import Ledger
import LedgerDatabase
import LedgerQueries
import SQLiteSupport

/// Where each item can be bought, and what is already drafted.
struct Supply {
    struct Source {
        let supplier: Supplier
        let item: SupplierItem

        /// Whether this source is cheaper by the unit, or else quicker; one without a cost comes last.
        func isBetter(than other: Source) -> Bool {
            func rank(_ source: Source) -> (Double, UInt32, String) {
                let cost = source.item.packCost.map { Double($0) / Double(source.item.packSize) }
                return (cost ?? .infinity, source.supplier.leadDays, source.supplier.id.text)
            }
            return rank(self) < rank(other)
        }
    }

    /// The lead time of an item that no supplier has.
    static let leadDaysDefault = Int64(Supplier.leadDaysIfUnknown)

    private(set) var sources: [ItemKey: Source] = [:]
    /// The units that drafts and unshipped transfers will bring to each level, and those that they will take away.
    private(set) var drafted: [SKU: [LocationID: (in: Quantity, out: Quantity)]] = [:]

    /// - Precondition: A read transaction is open.
    init(_ ledger: DatabaseReader) throws(DatabaseError) {
        do { try read(ledger) } catch {
            throw error as? DatabaseError ?? DatabaseError(.corrupt, "\(error)")
        }
    }

    private mutating func read(_ ledger: DatabaseReader) throws {
        let currency = try ledger.costCurrency()
        try ledger.forEachSupplierItem { supplier, key, item in
            // The ledger would refuse an order in another currency.
            guard currency == nil || supplier.currency == currency else { return }
            let source = Source(supplier: supplier, item: item)
            if sources[key].map(source.isBetter) ?? true { sources[key] = source }
        }
        // The lines of a placed order count as incoming.
        try ledger.forEachOpenPurchaseOrder { order in
            guard order.state == .draft else { return }
            for line in order.lines {
                drafted[line.sku, default: [:]][order.location, default: (0, 0)].in += line.ordered
            }
        }
        try ledger.forEachOpenTransfer { transfer in
            for line in transfer.lines where line.unshipped > 0 {
                drafted[line.sku, default: [:]][transfer.to, default: (0, 0)].in += line.unshipped
                drafted[line.sku]?[transfer.from, default: (0, 0)].out += line.unshipped
            }
        }
    }
}
