package import Ledger

/// Goods that were received without a purchase order, or with negative units, a reversal of some.
package struct Delivery: Equatable, Sendable {
    /// The sequence number of its journal entry.
    package let entry: UInt64
    package let time: LogTime
    /// The reference of its delivery note, if it has one.
    package let document: Reference?
    let reason: Reference?
    let units: [SKU: Quantity]

    /// The kinds of the journal entries that bring such goods or take them out again.
    package static let kinds: [JournalRow.Kind] = [.receive, .reverseDelivery]

    package init(
        entry: UInt64,
        time: LogTime,
        document: Reference?,
        reason: Reference? = nil,
        units: [(SKU, Quantity)]
    ) {
        (self.entry, self.time, self.document, self.reason) = (entry, time, document, reason)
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
        let byReason = Dictionary(grouping: self, by: \.reason)
        for delivery in self {
            // Units that never came are on no invoice, but those that went back to the supplier are.
            let reversals = byReason[Reference.reversal.naming(delivery.entry)] ?? []
            for (sku, booked) in delivery.units {
                let units = Int128(reversals.reduce(booked) { $0 + $1.units[sku, default: 0] })
                guard units > 0, units <= 2 * invoiced[sku, default: 0] else { continue }
                candidates[sku, default: []].append((delivery.entry, units))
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
