package import Ledger
import LedgerDatabase

/// Lists the purchase orders whose goods were expected before today at their location, oldest first.
package struct LatePurchaseOrderList: ListQuery {
    /// Returns the seconds by which a location's clock is ahead of UTC; this module knows no time zones.
    private let utcOffset: @Sendable (Location, LedgerSettings) -> Int32

    package init(utcOffset: @escaping @Sendable (Location, LedgerSettings) -> Int32) {
        self.utcOffset = utcOffset
    }

    package func page(in context: ListContext) throws -> ListPage<PurchaseOrderList.Row> {
        let reader = context.reader
        let settings = try reader.settings()
        let covered = Dictionary(
            uniqueKeysWithValues: context.locations.map { (UInt64($0.rawValue), $0) }
        )
        return try context.page(of: .openPurchaseOrder) { key, _ in
            guard let place = covered[key.sequence],
                let order = try reader.purchaseOrder(numbered: key.place)
            else { return [] }
            context.decodesLeft -= order.lines.count
            guard order.isExpected, let expected = order.expected else { return [] }
            let offset = utcOffset(try context.site(place).location, settings)
            guard expected < CalendarDate(context.now, utcOffset: offset) else { return [] }
            return try PurchaseOrderList(id: order.id).page(in: context).rows
        }
    }
}
