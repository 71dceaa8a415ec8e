package import Ledger

/// Goods that were received without a purchase order.
package struct Delivery: Equatable, Sendable {
    /// The sequence number of its journal entry.
    package let entry: UInt64
    package let time: LogTime
    /// The reference of its delivery note, if it has one.
    package let document: Reference?
    let units: [SKU: Quantity]

    package init(entry: UInt64, time: LogTime, document: Reference?, units: [(SKU, Quantity)]) {
        (self.entry, self.time, self.document) = (entry, time, document)
        self.units = Dictionary(units, uniquingKeysWith: +)
    }

    /// Returns the times at which the goods of an invoice may have arrived: from a week before its day to a month after.
    static func period(around issued: CalendarDate) -> Range<LogTime> {
        func start(_ day: UInt32) -> LogTime { LogTime(microseconds: UInt64(day) * 86_400_000_000) }
        return start(issued.days - 7)..<start(issued.days + 31)
    }
}

extension [Delivery] {
    /// Returns the deliveries that may have brought an invoice's goods.
    ///
    /// None has more than twice an item's invoiced quantity, and together they have at least half of it. That leaves
    /// out most opening stock and small corrections, which are received without an order too.
    func resembling(_ lines: [InvoiceLine]) -> [Delivery] {
        let invoiced = Dictionary(lines.map { ($0.sku, Int128($0.quantity)) }, uniquingKeysWith: +)
        var candidates: [SKU: [(entry: UInt64, units: Int128)]] = [:]
        for delivery in self {
            for (sku, units) in delivery.units where Int128(units) <= 2 * invoiced[sku, default: 0]
            {
                candidates[sku, default: []].append((delivery.entry, Int128(units)))
            }
        }
        var entries = Set<UInt64>()
        for (sku, found) in candidates
        where 2 * found.map(\.units).reduce(0, +) >= invoiced[sku, default: 0] {
            entries.formUnion(found.map(\.entry))
        }
        return filter { entries.contains($0.entry) }
    }
}
